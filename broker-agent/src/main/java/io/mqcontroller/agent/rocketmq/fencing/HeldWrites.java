package io.mqcontroller.agent.rocketmq.fencing;

import io.mqcontroller.agent.core.WriteAdmission;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Queues the writes that {@link WriteAdmission} holds, and releases them in their order of arrival. No request thread waits,
 * because RocketMQ rejects the requests that queue behind one for 200 ms. For any thread.
 */
@NullMarked
public final class HeldWrites {
    static final long MAX_BYTES = 32L << 20;

    /** For this long after a promotion, the JVM may still be compiling the code that serves clients. */
    static final long WARM_UP_MS = 30_000;

    /** The permit is a deadline that announces no change, so it is polled while writes are held. */
    private static final long POLL_NANOS = 1_000_000;

    private final BooleanSupplier writable;
    private final LongSupplier nowMs;
    private final Executor releaser;
    private final WriteAdmission admission = new WriteAdmission();

    /** A write stays here until its release has returned, so that no later one overtakes it. */
    private final Queue<Held> queue = new ArrayDeque<>();

    private long queuedBytes;
    private volatile boolean releasing;
    /** False once the last wait is over, so that sends then take no lock. */
    private volatile boolean mayHold;
    /** Whether the last write had a permit, and no reason for its end was announced since. */
    private volatile boolean expectsPermit;

    private volatile long warmAtMs = Long.MIN_VALUE;

    private record Held(long arrivedMs, long bytes, Runnable release) {}

    enum Outcome {
        HELD,
        NOT_HELD,
        FULL
    }

    /** @param releaser runs one task for as long as writes are held */
    public HeldWrites(BooleanSupplier writable, LongSupplier nowMs, Executor releaser) {
        this.writable = writable;
        this.nowMs = nowMs;
        this.releaser = releaser;
    }

    public synchronized void onPromotion() {
        admission.onPromotion(nowMs.getAsLong());
        warmAtMs = nowMs.getAsLong() + WARM_UP_MS;
        mayHold = true;
    }

    /** To be called before the set is effective: a write in between would be rejected. */
    public synchronized void onSyncStateSet(boolean hasMinimum) {
        admission.onSyncStateSet(hasMinimum, nowMs.getAsLong());
        if (!hasMinimum) {
            expectsPermit = false;
        }
        mayHold = true;
    }

    public synchronized void onDemotion() {
        admission.onDemotion();
        expectsPermit = false;
    }

    /** Whether writes pass without a wait. Takes a lock only when that has changed. */
    boolean isOpen() {
        boolean permitted = writable.getAsBoolean();
        if (permitted != expectsPermit) {
            followPermit();
        }
        return permitted && !releasing;
    }

    private synchronized void followPermit() {
        boolean permitted = writable.getAsBoolean();
        if (expectsPermit && !permitted) {
            admission.onLeaseExpiry(nowMs.getAsLong());
            mayHold = true;
        }
        expectsPermit = permitted;
    }

    boolean isWarmingUp() {
        return nowMs() < warmAtMs;
    }

    long nowMs() {
        return nowMs.getAsLong();
    }

    /** Whether a write that cannot pass now is queued. */
    boolean takesWrites() {
        return mayHold && isWaiting();
    }

    private synchronized boolean isWaiting() {
        long arrivedMs = nowMs.getAsLong();
        mayHold = admission.keepsOrder(arrivedMs);
        return releasing ? admission.keepsOrder(arrivedMs) : admission.holds(arrivedMs, arrivedMs);
    }

    /** @param release serves or rejects the write; must not throw */
    synchronized Outcome offer(long bytes, Runnable release) {
        if (!takesWrites()) {
            return Outcome.NOT_HELD;
        }
        if (queuedBytes + bytes > MAX_BYTES) {
            return Outcome.FULL;
        }
        queue.add(new Held(nowMs.getAsLong(), bytes, release));
        queuedBytes += bytes;
        if (!releasing) {
            releasing = true;
            releaser.execute(this::releaseAll);
        }
        return Outcome.HELD;
    }

    private void releaseAll() {
        for (Held next = first(); next != null; next = first()) {
            while (mustWait(next)) {
                LockSupport.parkNanos(POLL_NANOS);
            }
            next.release().run();
            removeFirst();
        }
    }

    private synchronized @Nullable Held first() {
        releasing = !queue.isEmpty();
        return queue.peek();
    }

    private synchronized boolean mustWait(Held write) {
        return !writable.getAsBoolean() && admission.holds(write.arrivedMs(), nowMs.getAsLong());
    }

    private synchronized void removeFirst() {
        queuedBytes -= queue.remove().bytes();
    }
}
