package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Keeps a former master in the routes until its successor has registered. If it unregistered or registered as a slave before that,
 * the routes would have no master for a moment. A proxy that fetches such a route fails all sends until its next refresh.
 *
 * @param listedAsMaster whether the name servers name this broker as master; may block
 */
public record RouteHandover(BooleanSupplier listedAsMaster, long timeoutMs) {
    /** As long as a send is held. A promotion on a busy machine can take over a second. */
    public static final long DEFAULT_TIMEOUT_MS = 2_500;

    /** Completes when this broker may change its registration, and at the timeout even if a name server hangs. */
    public CompletableFuture<Void> begin() {
        return beginAfter(0);
    }

    /** The same without a lookup during this part of the timeout. */
    public CompletableFuture<Void> beginAfter(long delayMs) {
        CompletableFuture<Void> done =
                new CompletableFuture<Void>().completeOnTimeout(null, timeoutMs, TimeUnit.MILLISECONDS);
        Job poll = new Job(JobKind.HAND_OVER_ROUTE).repeatAfter(delayMs, () -> {
            if (!listedAsMaster.getAsBoolean()) {
                done.complete(null);
            }
        });
        done.thenRun(poll::end);
        return done;
    }
}
