package io.mqcontroller.controller.api;

import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.core.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Overview of all groups, for the console; not linearizable. Liveness is gathered in parts, so that of later groups may
 * be some turns newer.
 *
 * @param metadata what is committed, as far as this member has applied it
 * @param leading whether this member leads, and so knows which replicas are alive
 * @param lives of each group's replicas; empty if this member does not lead
 */
public record GroupsOverview(
        ClusterMetadata metadata,
        boolean leading,
        long term,
        Optional<NodeId> leader,
        Map<GroupKey, SortedMap<BrokerId, Life>> lives) {
    public GroupsOverview {
        Objects.requireNonNull(metadata, "metadata");
        Objects.requireNonNull(leader, "leader");
        lives = Collections.unmodifiableMap(lives);
    }

    /** This overview with the liveness of these groups' replicas. */
    public GroupsOverview withLives(Map<GroupKey, SortedMap<BrokerId, Life>> known) {
        return new GroupsOverview(metadata, leading, term, leader, known);
    }

    /**
     * Liveness and lag of a replica as the leader knows them.
     *
     * @param lagMs time since the replica had everything that its master has; 0 also for a short lag that only
     *     heartbeats show; -1: not known
     * @param lagBytes that the replica lacks, or -1 if not known
     * @param zone rack, room or data centre of its machine, as its agent says; else empty
     */
    public record Life(boolean alive, long lagMs, long lagBytes, String zone, Takeover takeover) {
        /** Of a replica that is alive, has everything, and tells no zone. */
        public static final Life WELL = new Life(true, 0, 0, "");

        /** Shorter lags are normal for replication, and shown as none. */
        private static final long LEAST_LAG_MS = 1_000;

        /** Smaller lags are normal between two heartbeats, and shown as none. */
        private static final long LEAST_LAG_BYTES = 1 << 20;

        /** A replica whose takeover nothing restricts. */
        public Life(boolean alive, long lagMs, long lagBytes, String zone) {
            this(alive, lagMs, lagBytes, zone, Takeover.UNRESTRICTED);
        }

        public Life {
            Objects.requireNonNull(zone, "zone");
        }

        /** The same with rounded lags, so that it changes only when it means something else, and not every second. */
        public Life rounded() {
            return new Life(alive, rounded(lagMs, LEAST_LAG_MS), rounded(lagBytes, LEAST_LAG_BYTES), zone, takeover);
        }

        /** Rounds down to {@code least} times a power of two; smaller values to 0. Unknown values stay -1. */
        private static long rounded(long value, long least) {
            if (value < least) {
                return Math.min(value, 0);
            }
            return least * Long.highestOneBit(value / least);
        }
    }

    /** Holds the leader's assessment of a replica. The flags are set only for a live slave in the SyncStateSet. */
    public record Takeover(boolean noFailover, boolean noSwitchover, int minInSyncReplicas) {
        public static final Takeover UNRESTRICTED = new Takeover(false, false, 1);
    }

    /** Liveness of the group's replicas; empty if this member does not lead. */
    public SortedMap<BrokerId, Life> livesOf(BrokerGroup group) {
        return lives.getOrDefault(group.key(), Collections.emptySortedMap());
    }
}
