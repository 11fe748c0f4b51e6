package io.mqcontroller.mqctl.client;

import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Polls a longer task until it is done: prints its progress, and on Ctrl-C says what goes on without the command.
 */
public final class Waiting {
    private static final long INTERVAL_MS = 250;

    /** How often a line is repeated in which only an age or the progress of a long step has grown. */
    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final PrintStream err;
    private final boolean terminal;
    private final OnInterrupt onInterrupt;
    private String said = "";
    private long saidNanos;

    /** @param terminal whether a person sees what is written to {@code err} */
    Waiting(PrintStream err, boolean terminal, OnInterrupt onInterrupt) {
        this.err = err;
        this.terminal = terminal;
        this.onInterrupt = onInterrupt;
    }

    /** One poll of the task. */
    @FunctionalInterface
    public interface Step {
        /** Empty when it is done, else how far it is. */
        Optional<String> look() throws CallException;
    }

    /**
     * The same step, for which it is only how far it is that no controller leads or answers: one may be starting, or slow.
     */
    public static Step patiently(Step step) {
        return () -> {
            try {
                return step.look();
            } catch (CallException e) {
                if (e.exitCode() != ExitCode.UNAVAILABLE) {
                    throw e;
                }
                return Optional.of(e.getMessage());
            }
        };
    }

    /**
     * Looks again and again until it is done.
     *
     * @param otherwise what goes on if this is interrupted, or given up
     * @throws CallException when time is over
     */
    public void until(Step step, Duration atMost, String otherwise) throws CallException {
        onInterrupt.during(() -> otherwise, () -> {
            poll(step, atMost, otherwise);
            return true;
        });
    }

    /** Like {@link #until}, for a caller that handles Ctrl-C itself. */
    public void poll(Step step, Duration atMost, String otherwise) throws CallException {
        long deadlineNanos = System.nanoTime() + atMost.toNanos();
        for (Optional<String> left = step.look(); left.isPresent(); left = step.look()) {
            say(left.get());
            if (System.nanoTime() >= deadlineNanos) {
                throw new CallException(
                        ExitCode.FAILED,
                        "timed out after " + Units.duration(atMost.toMillis()) + ": " + left.get() + "; " + otherwise);
            }
            pause(otherwise);
        }
    }

    private static void pause(String otherwise) throws CallException {
        try {
            TimeUnit.MILLISECONDS.sleep(INTERVAL_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CallException(ExitCode.FAILED, "interrupted; " + otherwise);
        }
    }

    /** Shows progress if a person is watching. */
    public void say(String progress) {
        boolean onlyAges = progress.replaceAll("\\d+", "").equals(said.replaceAll("\\d+", ""))
                && (progress.contains(" ago") || progress.contains("% of ") || progress.contains(" so far"));
        if (terminal && !progress.equals(said) && !(onlyAges && System.nanoTime() - saidNanos < REPEAT_NANOS)) {
            said = progress;
            saidNanos = System.nanoTime();
            err.println(progress);
        }
    }
}
