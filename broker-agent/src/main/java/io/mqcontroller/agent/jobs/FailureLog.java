package io.mqcontroller.agent.jobs;

import io.mqcontroller.agent.spi.AgentListener;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;

/** Logs the failures of a repeated activity. Only those that last are warnings, because each role change causes some. For one thread. */
public final class FailureLog {
    private static final long FIRST_WARNING_MS = 5_000;
    private static final long WARNING_INTERVAL_MS = 60_000;

    private final String activity;
    private final AgentListener log;
    private boolean failing;
    private long nextWarningMs;

    public FailureLog(String activity, AgentListener log) {
        this.activity = activity;
        this.log = log;
    }

    public void onFailure(Throwable thrown, long nowMs) {
        Throwable failure =
                thrown instanceof ExecutionException ? Objects.requireNonNullElse(thrown.getCause(), thrown) : thrown;
        // Any other type is unexpected, so its name and its stack trace help.
        boolean expected = failure instanceof IOException;
        String cause = expected ? Objects.toString(failure.getMessage(), failure.toString()) : failure.toString();
        if (!failing) {
            failing = true;
            nextWarningMs = nowMs + FIRST_WARNING_MS;
            log.info(activity + " failed, and is retried: " + cause);
        } else if (nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_INTERVAL_MS;
            log.warn(activity + " keeps failing: " + cause, expected ? null : failure);
        }
    }

    public void onSuccess() {
        if (failing) {
            failing = false;
            log.info(activity + " works again");
        }
    }
}
