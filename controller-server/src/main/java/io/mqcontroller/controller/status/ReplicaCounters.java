package io.mqcontroller.controller.status;

import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.OverdueAges;
import io.mqcontroller.proto.controller.PullCounts;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SendCounts;
import io.mqcontroller.proto.controller.SlaveLag;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds the measurements of a replica that change every second. They are kept beside its status, so that the status can be reused.
 * A message that measures nothing is null, or each view would keep a heartbeat of every idle broker in memory.
 */
@NullMarked
record ReplicaCounters(
        SlaveLag lag,
        @Nullable ReplicaHealth health,
        @Nullable LogComparison log) {
    private static final ReplicaCounters NONE = new ReplicaCounters(SlaveLags.UNKNOWN, null, null);

    static ReplicaCounters of(SlaveLag lag, AgentStatus status) {
        ReplicaHealth health = status.getHealth();
        boolean measures = !health.getRecentSends().equals(SendCounts.getDefaultInstance())
                || !health.getRecentPulls().equals(PullCounts.getDefaultInstance())
                || !health.getOverdue().equals(OverdueAges.getDefaultInstance())
                || health.hasDropped()
                || health.hasRetentionHold();
        LogComparison log = status.getLogComparison();
        boolean differed = log.getState() == LogState.LOG_DAMAGED || log.hasDifferenceMsAgo();
        return measures || differed || !lag.equals(SlaveLags.UNKNOWN)
                ? new ReplicaCounters(lag, measures ? health : null, differed ? log : null)
                : NONE;
    }

    /** @param counters of each replica, or none */
    static GroupStatus addTo(GroupStatus status, List<ReplicaCounters> counters, Predicate<GroupStatus> wanted) {
        if (counters.isEmpty() || !(wanted.test(status) || anyIsUnusual(counters))) {
            return status;
        }
        GroupStatus.Builder group = status.toBuilder();
        for (int i = 0; i < counters.size(); i++) {
            if (!counters.get(i).equals(NONE)) {
                group.setReplicas(i, counters.get(i).addTo(status.getReplicas(i)));
            }
        }
        return group.build();
    }

    private static boolean anyIsUnusual(List<ReplicaCounters> counters) {
        for (ReplicaCounters replica : counters) {
            ReplicaHealth measured = replica.health;
            if (replica.log != null || (measured != null && (measured.hasDropped() || measured.hasRetentionHold()))) {
                return true;
            }
        }
        return false;
    }

    private ReplicaStatus.Builder addTo(ReplicaStatus status) {
        ReplicaStatus.Builder replica = status.toBuilder().setLag(lag);
        if (health != null) {
            replica.setHealth(health);
        }
        if (log != null) {
            replica.setLogComparison(log);
        }
        return replica;
    }
}
