package io.mqcontroller.agent.rocketmq.peers;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Logs the failures of a repeated activity. Only those that last are warnings, because each role change causes some. For one thread. */
@NullMarked
public final class FailureLog {
    private static final long FIRST_WARNING_MS = 5_000;
    private static final long WARNING_INTERVAL_MS = 60_000;

    private final String activity;
    private final Consumer<String> info;
    private final Consumer<String> warning;
    private boolean failing;
    private long nextWarningMs;

    public FailureLog(String activity, Consumer<String> info, Consumer<String> warning) {
        this.activity = activity;
        this.info = info;
        this.warning = warning;
    }

    public void onFailure(Throwable thrown, long nowMs) {
        Throwable failure =
                thrown instanceof ExecutionException ? Objects.requireNonNullElse(thrown.getCause(), thrown) : thrown;
        // Any other type is unexpected, so its name helps.
        String cause = failure instanceof IOException
                ? Objects.toString(failure.getMessage(), failure.toString())
                : failure.toString();
        if (!failing) {
            failing = true;
            nextWarningMs = nowMs + FIRST_WARNING_MS;
            info.accept(activity + " failed, and is retried: " + cause);
        } else if (nowMs >= nextWarningMs) {
            nextWarningMs = nowMs + WARNING_INTERVAL_MS;
            warning.accept(activity + " keeps failing: " + cause);
        }
    }

    public void onSuccess() {
        if (failing) {
            failing = false;
            info.accept(activity + " works again");
        }
    }
}
