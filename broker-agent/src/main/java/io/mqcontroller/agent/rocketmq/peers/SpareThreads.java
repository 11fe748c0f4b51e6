package io.mqcontroller.agent.rocketmq.peers;

import io.mqcontroller.agent.runtime.BrokerAgent;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Runs each task on a thread of its own, which was started in advance. A role change begins dozens of tasks, and the start of a thread
 * blocks its caller until the new thread has been given a core.
 */
@NullMarked
public final class SpareThreads {
    private static final String IDLE = "mqagent-spare";
    private static final ThreadPoolExecutor POOL = new ThreadPoolExecutor(
            0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), BrokerAgent.daemons(IDLE));

    private SpareThreads() {}

    /** Keeps this many threads, busy or idle. More are started on demand. */
    public static void keep(int threads) {
        POOL.setCorePoolSize(threads);
        POOL.prestartAllCoreThreads();
    }

    /** For a task that may also run on the caller's thread, which it does if no thread can be started. */
    public static void runHereIfNeeded(String threadName, Runnable task) {
        try {
            run(threadName, task);
        } catch (OutOfMemoryError noThread) {
            task.run();
        }
    }

    public static void run(String threadName, Runnable task) {
        POOL.execute(() -> {
            Thread.currentThread().setName(threadName);
            task.run();
            Thread.currentThread().setName(IDLE);
        });
    }
}
