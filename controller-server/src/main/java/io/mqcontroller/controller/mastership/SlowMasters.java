package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.ControllerService.AgentHeartbeat;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides that a master is unfit because its disk is much slower than its slaves'. A planned switchover would wait for that disk.
 *
 * <p>If the next master is slow too, the load is the likely cause. It therefore keeps its role until no master of the group has been slow
 * for a quiet period, which grows with each replacement. Soft state of the leader.
 */
@NullMarked
public final class SlowMasters {
    private static final Logger LOG = LoggerFactory.getLogger(SlowMasters.class);
    private static final long FIRST_QUIET_MS = 60_000;
    private static final int QUIET_GROWS_BY = 10;
    private static final long FORGOTTEN_AFTER_MS = 24 * 3_600_000L;

    private final LoopClock clock;
    private final GroupAssessor assessor;
    private final Map<GroupKey, Replacement> replacements = new HashMap<>();

    private record Replacement(int masterEpoch, long lastSlowMs, long quietMs) {}

    public SlowMasters(LoopClock clock, GroupAssessor assessor) {
        this.clock = clock;
        this.assessor = assessor;
    }

    /** Takes in a heartbeat, and returns whether its sender is to be replaced. */
    public boolean replaces(AgentHeartbeat heartbeat, BrokerGroup group) {
        if (!heartbeat.status().getHealth().getSlowDisk() || !group.isMaster(heartbeat.id())) {
            return false;
        }
        long nowMs = clock.nowMs();
        replacements.values().removeIf(old -> nowMs - old.lastSlowMs() > FORGOTTEN_AFTER_MS);
        Replacement last = replacements.get(group.key());
        if (last != null && nowMs - last.lastSlowMs() < last.quietMs()) {
            replacements.put(group.key(), new Replacement(last.masterEpoch(), nowMs, last.quietMs()));
            return last.masterEpoch() == group.masterEpoch() && fasterSlavesSuffice(group, heartbeat.id());
        }
        if (!fasterSlavesSuffice(group, heartbeat.id())) {
            return false;
        }
        replacements.put(
                group.key(),
                new Replacement(
                        group.masterEpoch(), nowMs, last == null ? FIRST_QUIET_MS : last.quietMs() * QUIET_GROWS_BY));
        LOG.atWarn()
                .addKeyValue("group", group.key())
                .addKeyValue("master", heartbeat.id())
                .addKeyValue("sync_wait_ms", heartbeat.status().getHealth().getSyncWaitMs())
                .log("event=slow_master_replaced");
        return true;
    }

    private boolean fasterSlavesSuffice(BrokerGroup group, BrokerId master) {
        GroupAssessment assessment = assessor.assess(group);
        List<BrokerId> successors = assessment.successors(GroupAssessment.Options.DEFAULT);
        Predicate<BrokerId> faster = id -> assessment.health().isMuchFaster(id, master);
        return successors.stream().anyMatch(faster)
                && assessment
                        .without(group.replicas().keySet().stream()
                                .filter(faster.negate())
                                .toList())
                        .acceptsWrites();
    }
}
