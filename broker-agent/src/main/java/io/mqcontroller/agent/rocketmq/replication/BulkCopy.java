package io.mqcontroller.agent.rocketmq.replication;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Paces the copy of a large backlog, which competes with consumers for the master's disk, and describes its progress. It covers only what
 * the master had when the connection began, so that the slave catches up at any rate of writes.
 */
@NullMarked
final class BulkCopy {
    /** A smaller backlog is probably in the master's page cache. */
    static final long MIN_BYTES = 1L << 30;

    /** Each change of the description is logged. */
    private static final int STEP_PERCENT = 5;

    /** A copy that has fallen behind its pace makes up for no more than this. */
    private static final long MAX_BURST_MS = 1_000;

    private final long from;
    private final long until;
    private final long beganMs;
    private long position;
    private double dueMs;
    private long percent;
    private volatile Optional<String> progress;

    private BulkCopy(long from, long until, long nowMs) {
        this.from = from;
        this.until = until;
        beganMs = nowMs;
        position = from;
        dueMs = (double) nowMs;
        progress = Optional.of(describe());
    }

    /** Empty if the backlog is small. */
    static Optional<BulkCopy> of(long from, long until, long nowMs) {
        return until - from >= MIN_BYTES ? Optional.of(new BulkCopy(from, until, nowMs)) : Optional.empty();
    }

    /** Returns how long to pause now that the log ends here. */
    long pauseMs(long end, long bytesPerSecond, long nowMs) {
        if (end >= until) {
            progress = Optional.empty();
            return 0;
        }
        dueMs = Math.max(dueMs, (double) (nowMs - MAX_BURST_MS))
                + 1_000.0 * (double) (end - position) / (double) Math.max(1, bytesPerSecond);
        position = end;
        long reached = (end - from) * 100 / (until - from);
        if (reached > percent && (percent == 0 || reached / STEP_PERCENT > percent / STEP_PERCENT)) {
            percent = reached;
            double remainingMs = (double) (nowMs - beganMs) * ((double) (until - end) / (double) (end - from));
            progress = Optional.of(describe() + ", about " + (long) Math.ceil(remainingMs / 60_000) + " min remain");
        }
        return Math.max(0, (long) dueMs - nowMs);
    }

    /** Empty when the backlog is copied. For any thread. */
    Optional<String> progress() {
        return progress;
    }

    private String describe() {
        return "it is copying its master's commit log: " + percent + "% of " + ((until - from) >> 20) + " MiB";
    }
}
