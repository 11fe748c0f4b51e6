package io.mqcontroller.agent.rocketmq.peers;

import io.mqcontroller.agent.runtime.AgentFailure;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the rounds in which a slave replicates or compares one kind of state. Each loop has a thread of its own, so one kind never delays
 * another. The thread is never interrupted, because that would close the store's file channels.
 */
@NullMarked
public final class FollowerLoop {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final FirstRetries retries = new FirstRetries();
    private final Semaphore wakeUps = new Semaphore(0);
    private final String threadName;
    private final FailureLog failures;
    private final long retryMs;
    private volatile boolean ended;

    /** Does the work that is due. */
    public interface Round {
        /** Returns the milliseconds until the next round. */
        long run() throws Exception;
    }

    /** @param activity names the work in the broker's log, as in "the comparison of queues" */
    public FollowerLoop(String threadName, String activity, long retryMs) {
        this.threadName = threadName;
        failures = new FailureLog("agent: " + activity, LOG::info, LOG::warn);
        this.retryMs = retryMs;
    }

    /** @param onFailure is called on the loop's thread after each failed round */
    public void start(Round round, Consumer<Throwable> onFailure) {
        startAfter(0, round, onFailure);
    }

    /** Begins with a pause, which {@link #wake} ends. */
    public void startAfter(long pauseMs, Round round, Consumer<Throwable> onFailure) {
        SpareThreads.run(threadName, AgentFailure.ifEnds(() -> run(pauseMs, round, onFailure)));
    }

    /** Ends the current pause, or the next one if a round is running. */
    public void wake() {
        wakeUps.release();
    }

    /** Does not wait for the current round, which has to check {@link #isEnded} before it changes anything. */
    public void end() {
        ended = true;
        wake();
    }

    public boolean isEnded() {
        return ended;
    }

    private void run(long firstPauseMs, Round round, Consumer<Throwable> onFailure) {
        try {
            pause(firstPauseMs);
            while (!ended) {
                pause(attempt(round, onFailure));
            }
        } catch (InterruptedException e) {
            ended = true;
        }
    }

    private void pause(long ms) throws InterruptedException {
        if (wakeUps.tryAcquire(ms, TimeUnit.MILLISECONDS)) {
            wakeUps.drainPermits();
        }
    }

    private long attempt(Round round, Consumer<Throwable> onFailure) throws InterruptedException {
        try {
            long pauseMs = round.run();
            failures.onSuccess();
            retries.onSuccess();
            return pauseMs;
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | LinkageError | InternalError | OutOfMemoryError e) {
            // A read of a mapped file that has been truncated throws InternalError, and a start of a thread
            // OutOfMemoryError.
            onFailure.accept(e);
            if (!ended) {
                failures.onFailure(e, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
            }
            return retries.nextPauseMs(retryMs);
        }
    }
}
