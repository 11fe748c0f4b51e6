package io.mqcontroller.agent.jobs;

import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Groups work by what it may wait for, and owns the threads for it. A lane that may block adds a thread whenever all of its own are busy, so
 * work that hangs delays no other. Its threads are never interrupted, because that would close the store's file channels.
 */
public enum Lane {
    /** Never blocks. */
    URGENT(2, false),
    /** Waits for other machines, the name service and outside programs, but never for the store's disk. */
    NETWORK(4, true),
    /** Waits for the store's disk, and for anything else. */
    DISK(5, true),
    /** Like {@link #DISK}, for long work that no client or role change waits for. */
    BULK(1, true);

    /** Far more than the jobs that exist. Each runs on one thread at a time. */
    private static final int MAX_THREADS = 256;

    private static final long SURPLUS_KEPT_MS = 10_000;
    private static final long NO_THREAD_RETRY_MS = 10;

    private final String idleName = "mqagent-lane-" + name().toLowerCase(Locale.ROOT);

    @SuppressWarnings("ImmutableEnumChecker") // Threads belong to the process.
    private final ThreadPoolExecutor threads;

    /** The rounds that the timer has found due at its present tick; null between ticks. For the timer's thread. */
    @SuppressWarnings("ImmutableEnumChecker")
    private @Nullable Queue<Runnable> due;

    Lane(int kept, boolean blocks) {
        threads = new ThreadPoolExecutor(
                kept,
                blocks ? MAX_THREADS : kept,
                SURPLUS_KEPT_MS,
                TimeUnit.MILLISECONDS,
                blocks ? new SynchronousQueue<>() : new LinkedBlockingQueue<>(),
                task -> OwnThread.daemon(idleName, task));
        // The start of a thread blocks its caller until the new thread has a core, and a role change begins many jobs.
        threads.prestartAllCoreThreads();
    }

    /** Does not block. If the process can start no further thread, the task waits for one that is free. */
    void run(String threadName, Runnable task) {
        try {
            threads.execute(() -> runAs(threadName, task));
        } catch (RejectedExecutionException | OutOfMemoryError noThread) {
            Scheduler.schedule(NO_THREAD_RETRY_MS, () -> run(threadName, task));
        }
    }

    /**
     * Runs the rounds of one tick on one thread, because waking a thread costs more than most rounds. Each round that has not begun by the
     * next tick gets a thread of its own. For the timer's thread.
     *
     * @param round must not throw
     */
    void runInTurn(String threadName, Runnable round) {
        if (due == null) {
            Queue<Runnable> rounds = new ConcurrentLinkedQueue<>();
            due = rounds;
            // Follows the timer's other tasks of this tick.
            Scheduler.schedule(0, () -> begin(rounds));
        }
        due.add(() -> runAs(threadName, round));
    }

    private void begin(Queue<Runnable> rounds) {
        due = null;
        if (rounds.size() > 1) {
            Scheduler.scheduleAtTick(1, () -> drain(rounds, late -> run(idleName, late)));
        }
        run(idleName, () -> drain(rounds, Runnable::run));
    }

    private static void drain(Queue<Runnable> rounds, Consumer<Runnable> runner) {
        for (Runnable round = rounds.poll(); round != null; round = rounds.poll()) {
            runner.accept(round);
        }
    }

    private void runAs(String threadName, Runnable task) {
        Thread.currentThread().setName(threadName);
        try {
            task.run();
        } finally {
            Thread.currentThread().setName(idleName);
        }
    }
}
