package io.mqcontroller.agent.replication;

import org.jspecify.annotations.NullMarked;

/**
 * Paces a slave that lags far behind, because it competes with consumers for the master's disk. The limit applies to the speed at which
 * the lag shrinks, so the slave catches up at any rate of writes. For one connection and one thread.
 */
@NullMarked
final class BulkCopy {
    /** A smaller lag is probably in the master's page cache. */
    static final long MIN_BYTES = 1L << 30;

    /** A copy that has fallen behind its pace makes up for no more than this. */
    private static final long MAX_BURST_MS = 1_000;

    /** The end of the master's log is heard of about once a second. */
    private static final long WRITE_RATE_PERIOD_MS = 5_000;

    private long position;
    private double dueMs;
    private long sampledMasterEnd;
    private long sampledMs;
    private double writtenPerMs;

    BulkCopy(long end, long masterEnd, long nowMs) {
        position = end;
        dueMs = (double) nowMs;
        sampledMasterEnd = masterEnd;
        sampledMs = nowMs;
    }

    /** Returns how long to pause now that the two logs end here. */
    long pauseMs(long end, long masterEnd, long bytesPerSecond, long nowMs) {
        if (nowMs - sampledMs >= WRITE_RATE_PERIOD_MS) {
            writtenPerMs = (double) Math.max(0, masterEnd - sampledMasterEnd) / (double) (nowMs - sampledMs);
            sampledMasterEnd = masterEnd;
            sampledMs = nowMs;
        }
        long copied = end - position;
        position = end;
        if (masterEnd - end < MIN_BYTES) {
            return 0;
        }
        double allowedPerMs = (double) Math.max(1, bytesPerSecond) / 1_000 + writtenPerMs;
        dueMs = Math.max(dueMs, (double) (nowMs - MAX_BURST_MS)) + (double) copied / allowedPerMs;
        return Math.max(0, (long) dueMs - nowMs);
    }
}
