package io.mqcontroller.controller.liveness;

import java.util.function.LongSupplier;

/**
 * Monotonic clock of the controller loop that leaves out the time in which the loop did not run: a controller that was
 * frozen did not hear its brokers, and must not count that as their silence.
 */
public final class LoopClock {
    private final long stallMs;
    private final LongSupplier wallMs;
    private long lastMs = Long.MIN_VALUE;
    private long lostMs;

    public LoopClock(long stallMs, LongSupplier wallMs) {
        this.wallMs = wallMs;
        this.stallMs = stallMs;
    }

    /** Sets the time at the begin of a turn; returns whether there was a stall before it. */
    public boolean advanceTo(long monotonicMs) {
        long gapMs = lastMs == Long.MIN_VALUE ? 0 : monotonicMs - lastMs;
        lastMs = monotonicMs;
        if (gapMs <= stallMs) {
            return false;
        }
        lostMs += gapMs - stallMs;
        return true;
    }

    /** The time of day, for what operators read and for the expiry of pauses. */
    public long wallMs() {
        return wallMs.getAsLong();
    }

    public long nowMs() {
        return lastMs - lostMs;
    }

    /** The monotonic time at which the loop's time will be {@code loopMs}. */
    public long toMonotonic(long loopMs) {
        return loopMs == Long.MAX_VALUE ? Long.MAX_VALUE : loopMs + lostMs;
    }
}
