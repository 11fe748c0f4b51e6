package io.mqcontroller.agent.core;

import org.jspecify.annotations.NullMarked;

/** Measures how long one slave has lacked what enough other members have, and the back-off that follows its eviction. */
@NullMarked
final class Straggling {
    private static final long MIN_BACKOFF_MS = 5_000;
    private static final long MAX_BACKOFF_MS = 60_000;
    private static final long FORGIVEN_AFTER_MS = 5 * MAX_BACKOFF_MS;

    private final long limitMs;
    private long lackedOffset = CommitRule.NOTHING;
    private long lackedSinceMs;
    private long metadataLagMs;
    private long graceMs;
    private long measuredSinceMs = SharedState.NEVER;
    private int evictions;
    private long rejoinMs = SharedState.NEVER;

    Straggling(long limitMs) {
        this.limitMs = limitMs;
    }

    /**
     * @param target what enough other members have confirmed
     * @param graceMs is added to the limit
     */
    void observeLog(long confirmed, long target, long graceMs, long nowMs) {
        this.graceMs = graceMs;
        if (confirmed >= target) {
            lackedOffset = CommitRule.NOTHING;
        } else if (confirmed >= lackedOffset) {
            lackedOffset = target;
            lackedSinceMs = nowMs;
        }
    }

    /**
     * Follows each {@link #observeLog}.
     *
     * @param lagMs how much longer than enough other members it has lacked a change that a client waits for
     */
    void observeMetadata(long lagMs, long nowMs) {
        metadataLagMs = lagMs;
        if (backsOff(nowMs) && isOverdue(nowMs)) {
            beginBackoff(nowMs);
        }
    }

    void restartMeasurement(long nowMs) {
        measuredSinceMs = nowMs;
        lackedOffset = CommitRule.NOTHING;
    }

    boolean lags() {
        return lackedOffset != CommitRule.NOTHING;
    }

    boolean isOverdueWithLog(long nowMs) {
        return lags() && nowMs - lackedSinceMs >= limitMs + graceMs;
    }

    boolean isOverdue(long nowMs) {
        return isOverdueWithLog(nowMs)
                || (metadataLagMs > 0 && metadataLagMs >= limitMs + graceMs && nowMs - limitMs >= measuredSinceMs);
    }

    /** A repeated request for the same eviction counts once. */
    void onEvicted(long nowMs) {
        if (!backsOff(nowMs)) {
            evictions = nowMs - FORGIVEN_AFTER_MS > rejoinMs ? 1 : evictions + 1;
            beginBackoff(nowMs);
        }
    }

    private void beginBackoff(long nowMs) {
        rejoinMs = nowMs + SwitchFailures.delayMs(evictions, MIN_BACKOFF_MS, MAX_BACKOFF_MS);
    }

    boolean backsOff(long nowMs) {
        return nowMs < rejoinMs;
    }
}
