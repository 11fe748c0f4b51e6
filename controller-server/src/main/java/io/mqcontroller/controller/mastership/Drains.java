package io.mqcontroller.controller.mastership;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.api.ControllerObserver;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.Drain;
import io.mqcontroller.controller.api.ControllerService.SwitchOver;
import io.mqcontroller.controller.api.Drained;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Switches over from drained masters, one after the other: a drained replica is master only where no other can be. Only
 * the flag is replicated, so each new leader goes on until no drained replica is master that could be replaced.
 */
public final class Drains implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(Drains.class);
    private static final long LOOK_MS = 500;

    private final LoopClock clock;
    private final DecisionLog log;
    private final SwitchOvers switchOvers;
    private final GroupAssessor assessor;
    private final ControllerObserver observer;

    /**
     * Groups with drained replicas, and what keeps their masters from being replaced; an empty text if no reason is
     * known.
     */
    private final SortedMap<GroupKey, String> hindrances = new TreeMap<>();

    private GroupKey lastTried = new GroupKey("", "");
    private long dueMs = Long.MIN_VALUE;

    public Drains(
            LoopClock clock,
            DecisionLog log,
            SwitchOvers switchOvers,
            GroupAssessor assessor,
            ControllerObserver observer) {
        this.clock = clock;
        this.log = log;
        this.switchOvers = switchOvers;
        this.assessor = assessor;
        this.observer = observer;
    }

    @Override
    public String name() {
        return "switch-overs";
    }

    @Override
    public void onLeading(long term) {
        hindrances.clear();
        log.committed().metadata().groups().forEach((key, group) -> noteGroup(group));
    }

    @Override
    public void onFollowing() {
        hindrances.clear();
    }

    /** Notes that the begin or end of a drain in this group is committed. */
    public void onChanged(GroupKey key) {
        log.committed().metadata().group(key).ifPresent(this::noteGroup);
        dueMs = clock.nowMs();
    }

    private void noteGroup(BrokerGroup group) {
        if (group.replicas().values().stream().anyMatch(Replica::drained)) {
            hindrances.putIfAbsent(group.key(), "");
        } else {
            hindrances.remove(group.key());
        }
    }

    /** Records the begin or end of a drain. The same request again changes nothing, and returns the progress. */
    public void request(Drain request, Consumer<Reply<Drained>> answer) {
        List<MetadataRecord> records = new ArrayList<>();
        long atWallMs = request.drained() ? clock.wallMs() : 0;
        List<Drained.One> meant = new ArrayList<>();
        log.speculative().groups().forEach((key, group) -> {
            for (Replica replica : group.replicas().values()) {
                if (request.means(key, replica)) {
                    meant.add(new Drained.One(
                            key,
                            replica.id(),
                            replica.address(),
                            request.drained(),
                            group.isMaster(replica.id()) || switchOvers.isLeaving(key, replica.id()),
                            group.isMaster(replica.id()) ? hindrances.getOrDefault(key, "") : ""));
                    if (replica.drained() != request.drained()) {
                        records.add(new MetadataRecord.ReplicaDrained(key, replica.id(), request.drained(), atWallMs));
                    }
                }
            }
        });
        if (meant.isEmpty()) {
            observer.onRefused("drain", Refusal.UNKNOWN_REPLICA);
            log.confirm(
                    answer,
                    new Reply.Refused<>(Refusal.UNKNOWN_REPLICA, "no registered replica is " + request.describe()));
        } else if (records.isEmpty()) {
            log.confirm(answer, new Reply.Done<>(new Drained(meant, false)));
        } else {
            LOG.atInfo()
                    .addKeyValue("drained", request.drained())
                    .addKeyValue("replicas", quoted(request.describe()))
                    .log("event=drain_asked");
            log.append(records, answer, new Reply.Done<>(new Drained(meant, true)));
        }
    }

    @Override
    public long dueMs() {
        return hindrances.isEmpty() ? Long.MAX_VALUE : dueMs;
    }

    /** Orders the next switch-over that is due, unless one is under way. */
    @Override
    public void advance() {
        if (hindrances.isEmpty() || clock.nowMs() < dueMs) {
            return;
        }
        dueMs = clock.nowMs() + LOOK_MS;
        if (!switchOvers.isIdle()) {
            return;
        }
        List<GroupKey> inTurn = new ArrayList<>(hindrances.tailMap(lastTried).keySet());
        inTurn.remove(lastTried);
        inTurn.addAll(hindrances.headMap(lastTried).keySet());
        if (hindrances.containsKey(lastTried)) {
            inTurn.add(lastTried);
        }
        for (GroupKey key : inTurn) {
            Optional<BrokerGroup> group = log.group(key);
            if (group.isEmpty()) {
                hindrances.remove(key);
            } else if (group.get().masterReplica().map(Replica::drained).orElse(false) && begin(group.get())) {
                lastTried = key;
                return;
            }
        }
    }

    private boolean begin(BrokerGroup group) {
        GroupAssessment assessment = assessor.assess(group);
        Optional<BrokerId> heir =
                assessment.successors(GroupAssessment.Options.DEFAULT).stream().findFirst();
        if (heir.isEmpty()) {
            hindrances.put(group.key(), hindranceOf(assessment));
            return false;
        }
        hindrances.put(group.key(), "");
        switchOvers.order(group, SwitchOver.byDefault(group.key(), heir.get()), reply -> {
            if (reply instanceof Reply.Refused<ControllerService.Elected> refused) {
                hindrances.replace(group.key(), refused.message());
            }
        });
        return true;
    }

    private static String hindranceOf(GroupAssessment assessment) {
        if (!assessment.masterHandsOver()) {
            return "NEEDS_AGENT: the master has no agent, so a switchover may lose messages; switch over"
                    + " manually with --may-lose";
        }
        BrokerGroup group = assessment.group();
        List<String> reasons = group.replicas().keySet().stream()
                .filter(id -> !group.isMaster(id))
                .flatMap(id -> assessment.whyNoSwitchover(id, GroupAssessment.Options.DEFAULT).stream())
                .toList();
        return reasons.isEmpty() ? "NO_OTHER: the group has no other replica" : String.join("; ", reasons);
    }
}
