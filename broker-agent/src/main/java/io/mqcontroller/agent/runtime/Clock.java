package io.mqcontroller.agent.runtime;

/** The clock of the core: milliseconds of the monotonic clock since the agent was made, rounded down. */
public final class Clock {
    private static final long NANOS_PER_MS = 1_000_000;

    private final long originNanos = System.nanoTime();

    /** The monotonic clock in milliseconds. Only the difference between two values has a meaning. */
    public static long monotonicMs() {
        return System.nanoTime() / NANOS_PER_MS;
    }

    /** Milliseconds since that moment of {@link System#nanoTime()}. */
    public static long msSince(long nanos) {
        return (System.nanoTime() - nanos) / NANOS_PER_MS;
    }

    public long nowMs() {
        return msSince(originNanos);
    }

    /** That moment on the clock of {@link System#nanoTime()}. */
    long nanosAt(long timeMs) {
        return originNanos + timeMs * NANOS_PER_MS;
    }
}
