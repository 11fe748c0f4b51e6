package io.mqcontroller.agent.jobs;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks of one kind in order, one at a time. It holds no thread while it is empty. Each task sees what the previous one wrote, so state
 * that only its tasks use needs no lock. A failed task is logged. For any thread.
 */
public final class TaskQueue extends AbstractExecutorService {
    private final JobKind kind;
    private final int capacity;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private boolean draining;
    private boolean shutdown;

    /** For tasks whose number their callers bound. */
    public TaskQueue(JobKind kind) {
        this(kind, Integer.MAX_VALUE);
    }

    /** @param capacity how many tasks may wait beside the running one */
    public TaskQueue(JobKind kind, int capacity) {
        this.kind = kind;
        this.capacity = capacity;
    }

    /** @throws RejectedExecutionException if the queue is full or shut down */
    @Override
    public void execute(Runnable task) {
        if (!offer(task)) {
            throw new RejectedExecutionException(kind.activity() + " is rejected: its queue is full or closed");
        }
    }

    /** Returns false if the queue is full or shut down. */
    public boolean offer(Runnable task) {
        synchronized (this) {
            if (shutdown || (draining && waiting.size() >= capacity)) {
                return false;
            } else if (draining) {
                return waiting.add(task);
            }
            draining = true;
        }
        kind.execute(() -> drain(task));
        return true;
    }

    /** For tasks of which the newest matter most. Does nothing after a shutdown. */
    public void replaceOldestIfFull(Runnable task) {
        while (!offer(task) && !isShutdown()) {
            synchronized (this) {
                if (waiting.size() >= capacity) {
                    waiting.poll();
                }
            }
        }
    }

    /** The task is dropped if the queue rejects it by then. */
    public void offerAfter(long delayMs, Runnable task) {
        Scheduler.schedule(delayMs, () -> offer(task));
    }

    private void drain(Runnable first) {
        for (Runnable task = first; task != null; task = next()) {
            kind.runLogged(task);
        }
    }

    private synchronized @Nullable Runnable next() {
        draining = !waiting.isEmpty();
        return waiting.poll();
    }

    @Override
    public synchronized void shutdown() {
        shutdown = true;
    }

    /** Does not interrupt the running task. */
    @Override
    public synchronized List<Runnable> shutdownNow() {
        shutdown();
        List<Runnable> dropped = List.copyOf(waiting);
        waiting.clear();
        return dropped;
    }

    @Override
    public synchronized boolean isShutdown() {
        return shutdown;
    }

    @Override
    public synchronized boolean isTerminated() {
        return shutdown && !draining;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return Wait.until(this::isTerminated, unit.toMillis(timeout));
    }
}
