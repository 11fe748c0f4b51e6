package io.mqcontroller.agent.jobs;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Repeats one piece of work in the lane of its kind, one round at a time. It holds no thread between rounds. Each round sees what the
 * previous one wrote, so state that only rounds use needs no lock. The methods are for any thread, and only {@link #endAndWait} blocks.
 *
 * <p>A pause of 100 ms or more ends at a {@linkplain Scheduler#TICK_MS tick}, so that the jobs of an idle broker share their wake-ups. A
 * {@link #wake} waits for no tick, and for no other job.
 *
 * <p>All jobs have one rule for failures: whatever a round throws is {@linkplain FailureLog logged}, and the round is repeated within the
 * kind's period. Errors count too, because a truncated mapped file and a lack of threads both throw one.
 */
public final class Job {
    private static final long MIN_SHARED_PAUSE_MS = 100;

    private final JobKind kind;
    private final FailureLog failures;
    private final String part;
    private final FirstRetries retries = new FirstRetries();
    private Consumer<Throwable> failureListener = failure -> {};
    private @Nullable AsyncRound round;
    private @Nullable Future<?> pause;

    /** Tells the timer of the present pause from one that was cancelled too late. */
    private long pauses;

    private boolean running;
    private boolean woken;
    private volatile boolean ended;

    /** Does the work of one period. */
    public interface Step {
        void run() throws Exception;
    }

    /** Does the work that is due. */
    public interface Round {
        /** Returns the milliseconds until the next round. */
        long run() throws Exception;
    }

    /** Begins work that waits without a thread, such as a long poll. */
    public interface AsyncRound {
        /** The result is the milliseconds until the next round. */
        CompletionStage<Long> begin() throws Exception;
    }

    public Job(JobKind kind) {
        this(kind, "");
    }

    /** @param subject continues the kind's activity in the log, as in "with 10.0.0.4:10911" */
    public Job(JobKind kind, String subject) {
        this(kind, new FailureLog((kind.activity() + " " + subject).strip(), Scheduler.log()), "");
    }

    /** @param part names this job among those that share the log */
    Job(JobKind kind, FailureLog failures, String part) {
        if (kind.periodMs() <= 0) {
            throw new IllegalArgumentException(kind + " has no period");
        }
        this.kind = kind;
        this.failures = failures;
        this.part = part;
    }

    /** @param listener is called after each failed round, before the next one; it must not block */
    public synchronized Job onFailure(Consumer<Throwable> listener) {
        failureListener = listener;
        return this;
    }

    /** Runs the step after each period of its kind. */
    public Job repeat(Step step) {
        return repeatAfter(kind.periodMs(), step);
    }

    public Job repeatAfter(long firstPauseMs, Step step) {
        return startAfter(firstPauseMs, () -> {
            step.run();
            return kind.periodMs();
        });
    }

    /** Runs the step between the other tasks of an executor, and ends when that is shut down. */
    public Job repeatOn(ExecutorService executor, long firstPauseMs, long periodMs, Runnable step) {
        return startAsync(firstPauseMs, () -> {
            if (executor.isShutdown()) {
                end();
            }
            return CompletableFuture.runAsync(step, executor).thenApply(done -> periodMs);
        });
    }

    public Job start(Round work) {
        return startAfter(0, work);
    }

    public Job startAfter(long firstPauseMs, Round work) {
        return startAsync(firstPauseMs, () -> CompletableFuture.completedFuture(work.run()));
    }

    public Job startAsync(long firstPauseMs, AsyncRound work) {
        synchronized (this) {
            round = work;
            pauseFor(firstPauseMs);
        }
        if (firstPauseMs == 0) {
            endPause(1, kind);
        }
        return this;
    }

    /** Ends the current pause, or the next one if a round is running. */
    public void wake() {
        long current;
        synchronized (this) {
            woken = true;
            current = pauses;
        }
        endPause(current, kind);
    }

    public void wakeAfter(long delayMs) {
        Scheduler.schedule(delayMs, this::wake);
    }

    /** Begins no further round. The current one has to check {@link #isEnded} before it changes anything. */
    public synchronized void end() {
        ended = true;
        if (pause != null) {
            pause.cancel(false);
            pause = null;
        }
    }

    /** Returns whether the last round has finished in time. */
    public boolean endAndWait(long timeoutMs) {
        end();
        return Wait.until(() -> !isRunning(), timeoutMs);
    }

    public boolean isEnded() {
        return ended;
    }

    private synchronized boolean isRunning() {
        return running;
    }

    private synchronized void pauseFor(long pauseMs) {
        running = false;
        if (!ended) {
            long number = ++pauses;
            pause = woken || pauseMs < MIN_SHARED_PAUSE_MS
                    ? Scheduler.schedule(woken ? 0 : pauseMs, () -> endPause(number, kind))
                    : Scheduler.scheduleAtTick(
                            pauseMs, () -> kind.executeInTurn(() -> endPause(number, Runnable::run)));
        }
    }

    private void endPause(long number, Executor thread) {
        AsyncRound work;
        synchronized (this) {
            if (pause == null || number != pauses || round == null) {
                return;
            }
            pause.cancel(false);
            pause = null;
            running = true;
            woken = false;
            work = round;
        }
        thread.execute(() -> run(work));
    }

    private void run(AsyncRound work) {
        long beganNanos = System.nanoTime();
        CompletionStage<Long> result;
        try {
            result = ended ? CompletableFuture.completedFuture(0L) : work.begin();
        } catch (Exception | Error e) {
            result = CompletableFuture.failedFuture(e);
        }
        result.whenComplete((pauseMs, failure) -> {
            long nextMs = kind.periodMs();
            try {
                nextMs = failure == null ? onSuccess(pauseMs, System.nanoTime() - beganNanos) : onFailed(failure);
            } finally {
                pauseFor(nextMs);
            }
        });
    }

    private long onSuccess(long pauseMs, long workNanos) {
        if (!ended) {
            failures.onSuccess(part);
        }
        retries.onSuccess();
        return Math.max(pauseMs, TimeUnit.NANOSECONDS.toMillis(kind.restPerWork() * workNanos));
    }

    private long onFailed(Throwable thrown) {
        Throwable failure =
                thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        failureListener.accept(failure);
        if (!ended) {
            failures.onFailure(part, failure, TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        }
        return retries.nextPauseMs(kind.periodMs());
    }
}
