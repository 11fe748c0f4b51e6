package io.mqcontroller.raft.core;

import java.util.List;
import java.util.Objects;

/**
 * Settings of a member.
 *
 * @param self this member
 * @param bootstrap the members of the cluster at its first boot; 1, 3 or 5 in practice. Of meaning only while the log
 *     holds no other configuration, and only to a member whose store was made then
 *     ({@link RecoveredState#incarnation}), which is then one of these
 */
public record RaftSettings(NodeId self, Configuration bootstrap, Timing timing, Limits limits, Snapshots snapshots) {
    /**
     * Intervals and timeouts, all on the monotonic clock.
     *
     * @param electionTimeoutMs a follower that hears nothing for this long, plus a random part of up to the same
     *     length, asks for an election; a leader that hears no majority for this long steps down (CheckQuorum, thesis
     *     §6.2)
     * @param heartbeatIntervalMs at most a third of the election timeout
     * @param tickMs longest time between two ticks
     * @param readLeaseMs 0: each read is confirmed by a round to the others (ReadIndex). Otherwise a leader that a
     *     majority has answered serves reads alone for this long after it asked (thesis §6.4.1), at most 0.8 of the
     *     election timeout, of one below 100 ms a little less ({@link #longestReadLeaseMs}): sound while monotonic
     *     clocks differ by less than a tenth from true time and never stand still, as those of suspended virtual
     *     machines do. On all members or on none
     */
    public record Timing(long electionTimeoutMs, long heartbeatIntervalMs, long tickMs, long readLeaseMs) {
        public Timing {
            if (heartbeatIntervalMs < 1 || heartbeatIntervalMs * 3 > electionTimeoutMs) {
                throw new IllegalArgumentException(
                        "the heartbeat interval is from 1 ms to a third of the election timeout: " + heartbeatIntervalMs
                                + " ms of " + electionTimeoutMs + " ms");
            }
            if (tickMs < 1 || tickMs > heartbeatIntervalMs) {
                throw new IllegalArgumentException(
                        "the tick is from 1 ms to the heartbeat interval: " + tickMs + " ms");
            }
            if (readLeaseMs < 0 || 10 * readLeaseMs > 8 * electionTimeoutMs) {
                throw new IllegalArgumentException("the lease of reads is at most 0.8 of the election timeout: "
                        + readLeaseMs + " ms of " + electionTimeoutMs + " ms");
            }
            // Clocks are read in whole milliseconds: one is lost at each end, which of a short timeout is more than
            // drift may take.
            if (readLeaseMs > 0 && 11 * (readLeaseMs + 1) > 9 * (electionTimeoutMs - 1)) {
                throw new IllegalArgumentException(
                        "with clocks that differ by a tenth from true time and are read in whole milliseconds, the"
                                + " lease of reads is at most " + longestReadLeaseMs(electionTimeoutMs)
                                + " ms where the election timeout is " + electionTimeoutMs + " ms, and not "
                                + readLeaseMs + " ms");
            }
        }
    }

    /**
     * Bounds of what a member sends and keeps in memory.
     *
     * @param maxEntriesPerAppend and {@code maxBytesPerAppend}: bounds of one AppendEntries message
     * @param maxInflightAppends window per follower: messages sent and not yet answered
     * @param maxUncommittedBytes proposals beyond this, not committed or not yet durable on the leader, are refused as
     *     {@link Rejection#OVERLOADED}
     * @param maxEntryBytes longest command
     * @param maxSessions clients remembered for exactly-once proposals; the longest silent one is forgotten first
     */
    public record Limits(
            int maxEntriesPerAppend,
            int maxBytesPerAppend,
            int maxInflightAppends,
            long maxUncommittedBytes,
            int maxEntryBytes,
            int maxSessions) {
        /** Sound values. */
        public static final Limits DEFAULT = new Limits(1024, 1 << 20, 64, 64L << 20, 8 << 20, 1024);
    }

    /**
     * When snapshots are taken, and how they are sent.
     *
     * @param thresholdEntries and {@code thresholdBytes}: a snapshot is taken when this much was applied since the last
     *     one
     * @param retainedEntries entries kept behind a snapshot, so that a follower that is a little behind needs no
     *     snapshot
     * @param chunkBytes size of a piece of a snapshot on its way
     */
    public record Snapshots(long thresholdEntries, long thresholdBytes, long retainedEntries, int chunkBytes) {
        /** Sound values. */
        public static final Snapshots DEFAULT = new Snapshots(50_000, 16L << 20, 5_000, 256 << 10);
    }

    public RaftSettings {
        Objects.requireNonNull(self, "self");
        Objects.requireNonNull(timing, "timing");
        Objects.requireNonNull(limits, "limits");
        Objects.requireNonNull(snapshots, "snapshots");
        if (bootstrap.isJoint() || !bootstrap.learners().isEmpty()) {
            throw new IllegalArgumentException("at first all members vote: " + bootstrap);
        }
    }

    /** The longest lease of reads that is sound with this election timeout; not positive if there is none. */
    public static long longestReadLeaseMs(long electionTimeoutMs) {
        return Math.min(8 * electionTimeoutMs / 10, 9 * (electionTimeoutMs - 1) / 11 - 1);
    }

    /** Sound values for {@code self} among {@code voters}, with this election timeout. */
    public static RaftSettings defaults(NodeId self, List<NodeId> voters, long electionTimeoutMs) {
        return defaults(self, Configuration.ofVoters(voters), electionTimeoutMs);
    }

    /**
     * Sound values for {@code self} in a cluster with these first members; {@link Configuration#NONE} for a member that
     * joins.
     */
    public static RaftSettings defaults(NodeId self, Configuration bootstrap, long electionTimeoutMs) {
        long heartbeatIntervalMs = Math.max(1, electionTimeoutMs / 10);
        Timing timing = new Timing(electionTimeoutMs, heartbeatIntervalMs, Math.max(1, heartbeatIntervalMs / 4), 0);
        return new RaftSettings(self, bootstrap, timing, Limits.DEFAULT, Snapshots.DEFAULT);
    }

    /** These settings with other intervals for heartbeats and ticks. */
    public RaftSettings withPace(long otherHeartbeatIntervalMs, long otherTickMs) {
        return with(new Timing(electionTimeoutMs(), otherHeartbeatIntervalMs, otherTickMs, readLeaseMs()));
    }

    /** These settings with another read lease; 0: none. */
    public RaftSettings withReadLease(long otherReadLeaseMs) {
        return with(new Timing(electionTimeoutMs(), heartbeatIntervalMs(), tickMs(), otherReadLeaseMs));
    }

    private RaftSettings with(Timing otherTiming) {
        return new RaftSettings(self, bootstrap, otherTiming, limits, snapshots);
    }

    /** These settings with other rules for snapshots, as {@link Snapshots} has them. */
    public RaftSettings withSnapshots(
            long thresholdEntries, long thresholdBytes, long otherRetainedEntries, int chunkBytes) {
        Snapshots other = new Snapshots(thresholdEntries, thresholdBytes, otherRetainedEntries, chunkBytes);
        return new RaftSettings(self, bootstrap, timing, limits, other);
    }

    /** See {@link Timing}. */
    public long electionTimeoutMs() {
        return timing.electionTimeoutMs();
    }

    /** See {@link Timing}. */
    public long heartbeatIntervalMs() {
        return timing.heartbeatIntervalMs();
    }

    /** See {@link Timing}. */
    public long tickMs() {
        return timing.tickMs();
    }

    /** See {@link Timing}. */
    public long readLeaseMs() {
        return timing.readLeaseMs();
    }

    /** See {@link Limits}. */
    public int maxEntriesPerAppend() {
        return limits.maxEntriesPerAppend();
    }

    /** See {@link Limits}. */
    public int maxBytesPerAppend() {
        return limits.maxBytesPerAppend();
    }

    /** See {@link Limits}. */
    public int maxInflightAppends() {
        return limits.maxInflightAppends();
    }

    /** See {@link Limits}. */
    public long maxUncommittedBytes() {
        return limits.maxUncommittedBytes();
    }

    /** See {@link Limits}. */
    public int maxEntryBytes() {
        return limits.maxEntryBytes();
    }

    /** See {@link Limits}. */
    public int maxSessions() {
        return limits.maxSessions();
    }

    /** See {@link Snapshots}. */
    public long snapshotThresholdEntries() {
        return snapshots.thresholdEntries();
    }

    /** See {@link Snapshots}. */
    public long snapshotThresholdBytes() {
        return snapshots.thresholdBytes();
    }

    /** See {@link Snapshots}. */
    public long retainedEntries() {
        return snapshots.retainedEntries();
    }

    /** See {@link Snapshots}. */
    public int snapshotChunkBytes() {
        return snapshots.chunkBytes();
    }
}
