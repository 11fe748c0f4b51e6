package io.mqcontroller.controller.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Queue of events for the controller loop, with many producers and one consumer. Requests and heartbeats are refused
 * when it is full. Events of Raft and closed connections must not be lost and are always accepted; Raft delivers no
 * further committed commands while {@link #isBehind} is true.
 */
final class Mailbox {
    /** Limit for {@link #isBehind}: as much as a leader may have uncommitted. */
    static final long MAX_COMMITTED_BYTES = 64L << 20;

    /** For how long events that are not urgent wait for others. */
    private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final int capacity;
    private final Queue<ControllerEvent> queue = new ConcurrentLinkedQueue<>();
    private final AtomicInteger depth = new AtomicInteger();
    private final AtomicLong committedBytes = new AtomicLong();
    private volatile Thread sleeper;
    /** Whether the sleeper wakes for urgent events only. */
    private volatile boolean gathering;
    /** Whether the sleeper does not wake for requests either. */
    private volatile boolean requestsWait;

    /** Whether an urgent event was added since events were last taken. */
    private volatile boolean urgent;

    Mailbox(int capacity) {
        this.capacity = capacity;
    }

    /** Adds an event, or returns false if the mailbox is full. */
    boolean offer(ControllerEvent event) {
        if (depth.get() >= capacity) {
            return false;
        }
        put(event);
        return true;
    }

    /** Adds an event even if the mailbox is full. */
    void put(ControllerEvent event) {
        depth.incrementAndGet();
        if (event instanceof ControllerEvent.Committed committed) {
            committedBytes.addAndGet(committed.roughBytes());
            // Whatever needs these entries is an urgent event behind them. A follower otherwise replays them in its
            // next regular turn,
            // and leaves the processor to the disk thread, which the leader waits for.
            queue.add(event);
            return;
        }
        queue.add(event);
        if (event.isUrgent() && !(requestsWait && event instanceof ControllerEvent.Ask)) {
            wake();
        } else if (!gathering) {
            unpark();
        }
    }

    void wake() {
        urgent = true;
        unpark();
    }

    private void unpark() {
        Thread waiting = sleeper;
        if (waiting != null) {
            LockSupport.unpark(waiting);
        }
    }

    /** Whether so many committed commands wait that Raft should deliver no more. */
    boolean isBehind() {
        return committedBytes.get() > MAX_COMMITTED_BYTES;
    }

    int depth() {
        return depth.get();
    }

    /**
     * As {@link #take}, while a proposal or read is under way. Requests wait for its end, which is urgent, or for a moment: nothing would
     * be sent for them before, and one turn takes them all.
     */
    List<ControllerEvent> takeAfterRound(int atMost, long maxWaitMs) {
        requestsWait = true;
        sleep(System.nanoTime() + Math.min(TimeUnit.MILLISECONDS.toNanos(maxWaitMs), GATHER_NANOS), true);
        requestsWait = false;
        return take(atMost, 0);
    }

    /**
     * Takes the waiting events, and waits up to {@code maxWaitMs} for the first. If none is urgent, it waits a moment for
     * more: a turn costs as much as many heartbeats. Called by the loop only.
     */
    List<ControllerEvent> take(int atMost, long maxWaitMs) {
        if (maxWaitMs > 0) {
            long untilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(maxWaitMs);
            if (queue.isEmpty()) {
                sleep(untilNanos, false);
            }
            if (!urgent && !queue.isEmpty()) {
                sleep(Math.min(untilNanos, System.nanoTime() + GATHER_NANOS), true);
            }
        }
        urgent = false;
        List<ControllerEvent> taken = new ArrayList<>();
        while (taken.size() < atMost) {
            ControllerEvent event = queue.poll();
            if (event == null) {
                break;
            }
            if (event instanceof ControllerEvent.Committed committed) {
                committedBytes.addAndGet(-committed.roughBytes());
            }
            taken.add(event);
        }
        depth.addAndGet(-taken.size());
        // There may be urgent events among those that are left.
        if (taken.size() == atMost) {
            urgent = true;
        }
        return taken;
    }

    private void sleep(long untilNanos, boolean forUrgentOnly) {
        gathering = forUrgentOnly;
        sleeper = Thread.currentThread();
        // Checked again after setting {@code sleeper}: an event added before that did not unpark this thread.
        long leftNanos = untilNanos - System.nanoTime();
        if (leftNanos > 0 && !urgent && (forUrgentOnly || queue.isEmpty())) {
            LockSupport.parkNanos(this, leftNanos);
        }
        sleeper = null;
        gathering = false;
    }
}
