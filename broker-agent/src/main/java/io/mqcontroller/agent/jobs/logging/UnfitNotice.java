package io.mqcontroller.agent.jobs.logging;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Prints why a replica is unfit, once for each cause that lasts. Every slave is unfit for a moment after a role change. For one thread. */
public final class UnfitNotice {
    private static final long LASTS_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Consumer<String> console;
    private Optional<String> cause = Optional.empty();
    private Optional<String> printed = Optional.empty();
    private long sinceNanos;

    public UnfitNotice(Consumer<String> console) {
        this.console = console;
    }

    /** @param now empty: the replica is fit */
    public void update(Optional<String> now, long nowNanos) {
        if (!now.equals(cause)) {
            cause = now;
            sinceNanos = nowNanos;
        } else if (!now.equals(printed) && nowNanos - sinceNanos >= LASTS_NANOS) {
            printed = now;
            // A cause may quote another broker's response.
            console.accept(now.map(text -> "mqbroker: not fit to be master: " + text.replaceAll("\\p{Cntrl}", " "))
                    .orElse("mqbroker: fit to be master again"));
        }
    }
}
