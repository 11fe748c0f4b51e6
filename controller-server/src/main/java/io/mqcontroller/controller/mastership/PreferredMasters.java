package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ControllerService.SwitchOver;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LivenessView;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Switches over to the replica with the best {@code brokerElectionPriority} (lower is better) when it has been able to
 * take over for some time without a break. Planned switch-overs lose nothing; they go one group after the other. Soft
 * state of the leader: a new leader begins to wait anew.
 */
public final class PreferredMasters implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(PreferredMasters.class);
    private static final long LOOK_MS = 1_000;

    private final long holdMs;
    private final LoopClock clock;
    private final DecisionLog log;

    private final SwitchOvers switchOvers;
    private final GroupAssessor assessor;
    private SortedMap<GroupKey, Waiting> waiting = new TreeMap<>();
    private long dueMs = Long.MIN_VALUE;

    /** A replica that could take over from the master of that epoch since {@code sinceMs}. */
    private record Waiting(BrokerId preferred, int masterEpoch, long sinceMs) {}

    /** @param holdMs for how long a preferred replica must be able to take over; 0: masters stay */
    public PreferredMasters(
            long holdMs, LoopClock clock, DecisionLog log, SwitchOvers switchOvers, GroupAssessor assessor) {
        this.holdMs = holdMs;
        this.clock = clock;
        this.log = log;

        this.switchOvers = switchOvers;
        this.assessor = assessor;
    }

    @Override
    public String name() {
        return "switch-overs";
    }

    @Override
    public void onFollowing() {
        waiting.clear();
    }

    @Override
    public long dueMs() {
        return holdMs == 0 ? Long.MAX_VALUE : dueMs;
    }

    /** Looks for replicas that could take over, and orders the next due switch-over, unless one is under way. */
    @Override
    public void advance() {
        if (holdMs == 0 || clock.nowMs() < dueMs) {
            return;
        }
        dueMs = clock.nowMs() + LOOK_MS;
        look();
        if (switchOvers.isIdle()) {
            waiting.entrySet().stream()
                    .min(Comparator.comparingLong(one -> one.getValue().sinceMs()))
                    .filter(one -> clock.nowMs() - one.getValue().sinceMs() >= holdMs)
                    .ifPresent(this::begin);
        }
    }

    /** A replica that could not take over in between waits anew. */
    private void look() {
        SortedMap<GroupKey, Waiting> now = new TreeMap<>();
        log.speculative()
                .groups()
                .forEach((key, group) -> preferred(group).ifPresent(id -> {
                    Waiting before = waiting.get(key);
                    boolean same = before != null
                            && before.preferred().equals(id)
                            && before.masterEpoch() == group.masterEpoch();
                    now.put(key, same ? before : new Waiting(id, group.masterEpoch(), clock.nowMs()));
                }));
        waiting = now;
    }

    /** The best replica of those that are preferred to the master, and could take over now. */
    private Optional<BrokerId> preferred(BrokerGroup group) {
        GroupAssessment assessment = assessor.assess(group);
        if (!assessment.masterHandsOver() || assessment.paused()) {
            return Optional.empty();
        }
        LivenessView live = assessment.live();
        int mastersPriority = live.of(group.master().get()).priority();
        return assessment.successors(GroupAssessment.Options.DEFAULT).stream()
                .filter(id -> live.of(id).priority() < mastersPriority)
                .min(Comparator.comparingInt(id -> live.of(id).priority()));
    }

    private void begin(Map.Entry<GroupKey, Waiting> due) {
        waiting.remove(due.getKey());
        log.group(due.getKey()).ifPresent(group -> {
            LOG.atInfo()
                    .addKeyValue("group", group.key())
                    .addKeyValue("preferred", due.getValue().preferred())
                    .addKeyValue("master", group.master().orElseThrow())
                    .log("event=preferred_master");
            // After a failure the preferred replica waits once more.
            switchOvers.order(
                    group, SwitchOver.byDefault(group.key(), due.getValue().preferred()), outcome -> {});
        });
    }
}
