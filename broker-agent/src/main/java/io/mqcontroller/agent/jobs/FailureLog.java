package io.mqcontroller.agent.jobs;

import io.mqcontroller.agent.core.replica.AgentListener;
import java.io.IOException;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;

/**
 * Logs the failures of a repeated activity. Only those that last are warnings, because each role change causes some. An activity may
 * have parts that fail together; it fails from the first failure of any part until all work again. For any thread.
 */
public final class FailureLog {
    private static final long FIRST_WARNING_MS = 5_000;
    private static final long WARNING_INTERVAL_MS = 60_000;

    private final String activity;
    private final AgentListener log;
    private final SortedSet<String> failing = new TreeSet<>();
    private long nextWarningMs;

    public FailureLog(String activity, AgentListener log) {
        this.activity = activity;
        this.log = log;
    }

    public void onFailure(Throwable thrown, long nowMs) {
        onFailure("", thrown, nowMs);
    }

    synchronized void onFailure(String part, Throwable thrown, long nowMs) {
        Throwable failure =
                thrown instanceof ExecutionException ? Objects.requireNonNullElse(thrown.getCause(), thrown) : thrown;
        // Any other type is unexpected, so its name and its stack trace help.
        boolean expected = failure instanceof IOException;
        String cause = expected ? Objects.toString(failure.getMessage(), failure.toString()) : failure.toString();
        boolean first = failing.isEmpty();
        failing.add(part);
        if (first) {
            nextWarningMs = nowMs + FIRST_WARNING_MS;
            log.info(activity + " failed, and is retried: " + cause);
        } else if (nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_INTERVAL_MS;
            String parts = part.isEmpty() ? "" : " for " + String.join(", ", failing);
            log.warn(activity + " keeps failing" + parts + ": " + cause, expected ? null : failure);
        }
    }

    public void onSuccess() {
        onSuccess("");
    }

    synchronized void onSuccess(String part) {
        if (failing.remove(part) && failing.isEmpty()) {
            log.info(activity + " works again");
        }
    }
}
