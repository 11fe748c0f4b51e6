package io.mqcontroller.raft.core;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The status of a member at one moment, for metrics, status answers and tests. {@code applied <= commit},
 * {@code applied <= durable}, {@code snapshot.index <= applied}.
 *
 * @param ready a leader whose first own entry is committed and applied
 * @param last end of the log in memory
 * @param durableIndex end of the log on disk
 * @param followers of a leader: how far each of the other members is; empty on others
 * @param health state of this member's store
 * @param configuration the configuration in force: the newest in the log, committed or not
 * @param configurationIndex where it stands in the log, or the end of the snapshot that it came with; 0 for the first
 *     boot's
 * @param caughtUp a leader that is ready, or a follower that has applied the log up to the first commit index that its
 *     leader has reported. A follower's own {@code commitIndex} cannot show this: it covers only the entries received.
 */
public record RaftStatus(
        NodeId self,
        RoleName role,
        boolean ready,
        long term,
        Optional<NodeId> leader,
        long commitIndex,
        long appliedIndex,
        LogPosition last,
        long durableIndex,
        LogPosition snapshot,
        long uncommittedBytes,
        List<FollowerStatus> followers,
        StoreHealth health,
        Configuration configuration,
        long configurationIndex,
        boolean caughtUp) {
    /** The status of a member that has not started. */
    public static RaftStatus notStarted(NodeId self) {
        return new RaftStatus(
                self,
                RoleName.FOLLOWER,
                false,
                0,
                Optional.empty(),
                0,
                0,
                LogPosition.ZERO,
                0,
                LogPosition.ZERO,
                0,
                List.of(),
                StoreHealth.SOUND,
                Configuration.NONE,
                0,
                false);
    }

    public RaftStatus {
        Objects.requireNonNull(self, "self");
        Objects.requireNonNull(configuration, "configuration");
        followers = List.copyOf(followers);
    }

    /**
     * The members on which a leader can count for a majority: itself, and the followers that have responded and had its whole log within
     * two election timeouts. A follower with a stalled disk still responds. Empty on a member that does not lead.
     */
    public List<NodeId> available(long nowMs, RaftSettings.Timing timing) {
        if (role != RoleName.LEADER) {
            return List.of();
        }
        long limitMs = 2 * timing.electionTimeoutMs();
        return Stream.concat(
                        Stream.of(self),
                        followers.stream()
                                .filter(follower ->
                                        follower.lastHeardMs() >= nowMs - limitMs && follower.lagMs() <= limitMs)
                                .map(FollowerStatus::id))
                .toList();
    }

    /** The same status with another configuration. */
    public RaftStatus with(Configuration other) {
        return new RaftStatus(
                self,
                role,
                ready,
                term,
                leader,
                commitIndex,
                appliedIndex,
                last,
                durableIndex,
                snapshot,
                uncommittedBytes,
                followers,
                health,
                other,
                configurationIndex,
                caughtUp);
    }

    /**
     * The status of one follower, as its leader sees it.
     *
     * @param matchIndex the follower holds the log durably up to here
     * @param lastHeardMs monotonic time of its last answer, or {@code Long.MIN_VALUE} if it never answered this leader
     * @param lagMs time since what it holds was the leader's whole log, or since the leader took over; 0 if it still is
     * @param receivingSnapshot it is too far behind for entries
     */
    public record FollowerStatus(
            NodeId id,
            long matchIndex,
            long nextIndex,
            int inflight,
            long lastHeardMs,
            long lagMs,
            boolean receivingSnapshot) {}
}
