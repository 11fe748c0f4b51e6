package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.jobs.OwnThread;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs a slave's replication, for one role after the other on the same thread. A role switch waits for a stop while the group has no
 * master, so a stop ends every wait immediately. It interrupts only {@link #interruptibly}, because an interrupt closes files.
 */
@NullMarked
final class ClientThread {
    /** Waits for the network, and touches no file. */
    @FunctionalInterface
    interface Attempt {
        boolean run() throws IOException;
    }

    private final ExecutorService thread = OwnThread.REPLICATION.newPool(1);
    private final Semaphore wakeUps = new Semaphore(0);
    private final Object interrupts = new Object();
    private @Nullable Thread interruptible;
    private volatile CompletableFuture<?> running = CompletableFuture.completedFuture(null);
    private volatile boolean stopped = true;

    /** Only after a stop. The replication must not throw. */
    synchronized void start(Runnable replication) {
        stopped = false;
        running = CompletableFuture.runAsync(replication, thread);
    }

    /**
     * Returns when the replication has ended.
     *
     * @param disconnect runs once the replication can see the stop
     */
    synchronized void stop(Runnable disconnect) {
        stopped = true;
        wakeUp();
        synchronized (interrupts) {
            if (interruptible != null) {
                interruptible.interrupt();
            }
        }
        disconnect.run();
        running.join();
    }

    /** After the last stop. */
    void close() {
        thread.shutdown();
    }

    boolean isStopped() {
        return stopped;
    }

    /** Ends the present or the next {@link #pause}. */
    void wakeUp() {
        if (wakeUps.availablePermits() == 0) {
            wakeUps.release();
        }
    }

    void pause(long ms) {
        try {
            if (!stopped && wakeUps.tryAcquire(ms, TimeUnit.MILLISECONDS)) {
                wakeUps.drainPermits();
            }
        } catch (InterruptedException e) {
            // An interrupt only ends the pause: the flag would close the next file that is touched.
        }
    }

    /** Makes the attempt so that a stop interrupts it, and nothing after it. */
    boolean interruptibly(Attempt attempt) throws IOException {
        synchronized (interrupts) {
            if (stopped) {
                return false;
            }
            interruptible = Thread.currentThread();
        }
        try {
            return attempt.run();
        } finally {
            synchronized (interrupts) {
                interruptible = null;
                Thread.interrupted();
            }
        }
    }
}
