package io.mqcontroller.agent.core;

import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a master holds a write that it cannot commit now. A promotion leaves it without a lease and without slaves for a
 * moment, and a producer would use up its retries in that time.
 *
 * <p>The limit counts from the start of the wait, not from each write. In a longer outage producers are therefore rejected
 * immediately, and try other groups.
 */
@NullMarked
public final class WriteAdmission {
    /** Leaves a second of a producer's default timeout for the write, or for another group. */
    public static final long HOLD_MS = 2_000;

    private long holdUntilMs = SharedState.NEVER;
    private boolean hadMinimum;

    public void onPromotion(long nowMs) {
        holdUntilMs = nowMs + HOLD_MS;
        // The wait for slaves begins with the first set, when the promotion has finished.
        hadMinimum = true;
    }

    public void onSyncStateSet(boolean hasMinimum, long nowMs) {
        if (hadMinimum && !hasMinimum) {
            holdUntilMs = nowMs + HOLD_MS;
        }
        hadMinimum = hasMinimum;
    }

    /** A lease that has just expired is often renewed, or the broker learns of a successor and forwards the writes. */
    public void onLeaseExpiry(long nowMs) {
        holdUntilMs = nowMs + HOLD_MS;
    }

    /** The broker is giving up the master's role, so a wait here is useless. */
    public void onDemotion() {
        holdUntilMs = SharedState.NEVER;
    }

    public boolean holds(long arrivedMs, long nowMs) {
        return nowMs < Math.min(holdUntilMs, arrivedMs + HOLD_MS);
    }
}
