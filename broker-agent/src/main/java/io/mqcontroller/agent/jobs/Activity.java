package io.mqcontroller.agent.jobs;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the threads of a polling service rest while it has no work. For a second after each {@link #note}, they keep their own pace. A note
 * may therefore precede the work that it announces, as when a queue's entry is still on its way into RocksDB.
 *
 * <p>A resting thread also checks for work every {@link #CHECK_MS}, which bounds the delay of work that nothing has announced. For any
 * thread; only a rest blocks.
 */
@NullMarked
public final class Activity {
    public static final long CHECK_MS = 1_000;

    private static final long ACTIVE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final List<Thread> resting = new CopyOnWriteArrayList<>();
    private final long checkMs;
    private volatile long notedNanos = System.nanoTime() - ACTIVE_NANOS;
    private volatile boolean ended;

    public Activity() {
        this(CHECK_MS);
    }

    Activity(long checkMs) {
        this.checkMs = checkMs;
    }

    /** Announces work that exists or is about to. */
    public void note() {
        notedNanos = System.nanoTime();
        wake();
    }

    /** Makes the resting threads check their conditions, which the caller must have changed before. */
    public void wake() {
        resting.forEach(LockSupport::unpark);
    }

    /** Ends all rests, now and later, so that the service notices its stop. */
    public void end() {
        ended = true;
        wake();
    }

    /**
     * Blocks until work is announced or found. Returns false if there was some already; the caller then pauses as it would without a rest.
     *
     * @param hasWork a failure counts as work, so that the service meets it in its own round, and reports it
     */
    public boolean rest(BooleanSupplier hasWork) {
        return rest(hasWork, Wait.UNLIMITED);
    }

    /** Also ends when this time has passed. */
    public boolean rest(BooleanSupplier hasWork, long maxMs) {
        if (isActive()) {
            return false;
        }
        long beganNanos = System.nanoTime();
        long maxNanos = TimeUnit.MILLISECONDS.toNanos(maxMs);
        boolean rested = false;
        // Added before the conditions are read, so that either this thread or the announcer sees the other.
        resting.add(Thread.currentThread());
        try {
            while (!isActive() && !Thread.currentThread().isInterrupted() && !holds(hasWork)) {
                long leftNanos = maxNanos - (System.nanoTime() - beganNanos);
                if (leftNanos <= 0) {
                    return true;
                }
                LockSupport.parkNanos(this, Math.min(leftNanos, TimeUnit.MILLISECONDS.toNanos(checkMs)));
                rested = true;
            }
            return rested;
        } finally {
            resting.remove(Thread.currentThread());
        }
    }

    private boolean isActive() {
        return ended || System.nanoTime() - notedNanos < ACTIVE_NANOS;
    }

    private static boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (RuntimeException | InternalError e) {
            return true;
        }
    }
}
