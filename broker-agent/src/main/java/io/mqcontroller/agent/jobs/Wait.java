package io.mqcontroller.agent.jobs;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Blocks the calling thread, for state of RocketMQ or of another process that signals no change. Not for the lane {@link Lane#URGENT}. */
public final class Wait {
    /** For a condition that has a bound of its own. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    private static final long MIN_POLL_NANOS = 100_000;
    private static final long MAX_POLL_NANOS = 10_000_000;

    /** The pause between two checks is this fraction of the wait so far, so a wait is hardly prolonged, and a long one is cheap. */
    private static final int WAIT_PER_POLL = 16;

    /** Tells whether the wait is over. */
    public interface Condition<E extends Exception> {
        boolean holds() throws E;
    }

    private Wait() {}

    /** Returns whether the condition has held in time. It is checked at least once. An interrupt ends the wait, and stays set. */
    public static <E extends Exception> boolean until(Condition<E> condition, long timeoutMs) throws E {
        return poll(condition, timeoutMs, true);
    }

    /** For a caller that must not continue early. An interrupt stays set. */
    public static <E extends Exception> boolean despiteInterrupts(Condition<E> condition, long timeoutMs) throws E {
        return poll(condition, timeoutMs, false);
    }

    private static <E extends Exception> boolean poll(Condition<E> condition, long timeoutMs, boolean interruptible)
            throws E {
        long beganNanos = System.nanoTime();
        boolean interrupted = false;
        try {
            while (!condition.holds()) {
                long waitedNanos = System.nanoTime() - beganNanos;
                interrupted |= Thread.interrupted();
                if (waitedNanos >= TimeUnit.MILLISECONDS.toNanos(timeoutMs) || (interrupted && interruptible)) {
                    return false;
                }
                LockSupport.parkNanos(Math.min(MAX_POLL_NANOS, Math.max(MIN_POLL_NANOS, waitedNanos / WAIT_PER_POLL)));
            }
            return true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** For a step that needs time to pass, and has no condition. */
    public static void pause(long ms) throws InterruptedException {
        Thread.sleep(ms);
    }

    /** Delays the next attempt of a thread that RocketMQ owns. It returns early when that thread is woken or interrupted. */
    public static void backOff(long ms) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
    }
}
