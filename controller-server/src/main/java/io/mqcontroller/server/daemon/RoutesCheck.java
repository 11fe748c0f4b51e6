package io.mqcontroller.server.daemon;

import io.mqcontroller.controller.loop.ControllerLoop;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.server.http.HealthCheck;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Keeps a name server with an embedded controller unready until every master has registered with it. A name server starts without
 * routes, so a rolling restart that does not wait for them can leave clients without any. Once passed, the check stays passed.
 */
final class RoutesCheck {
    /** Brokers register at least every 60 s. A master that has not done so by then uses other name servers, or cannot reach this one. */
    static final long MAX_WAIT_MS = 65_000;

    private final Supplier<Optional<Set<String>>> withMaster;
    private final Supplier<Set<String>> routed;
    private final LongSupplier monotonicMs;
    private final long deadlineMs;
    private volatile boolean passed;

    /**
     * @param withMaster the broker names of the groups that have a master; empty while this controller has not caught up
     * @param routed the broker names for which the name server knows a master
     */
    RoutesCheck(Supplier<Optional<Set<String>>> withMaster, Supplier<Set<String>> routed, LongSupplier monotonicMs) {
        this.withMaster = withMaster;
        this.routed = routed;
        this.monotonicMs = monotonicMs;
        deadlineMs = monotonicMs.getAsLong() + MAX_WAIT_MS;
    }

    static HealthCheck of(ControllerLoop loop, Supplier<RaftStatus> status, Supplier<Set<String>> routed) {
        return new RoutesCheck(
                        () -> withMaster(loop, status.get()),
                        routed,
                        () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))
                .check();
    }

    /** Asks the loop, because its view may still be the empty one from before the log was applied. */
    private static Optional<Set<String>> withMaster(ControllerLoop loop, RaftStatus status) {
        if (status.leader().isEmpty() || status.appliedIndex() < Math.max(1, status.commitIndex())) {
            return Optional.empty();
        }
        return loop.stateAt(0)
                .toCompletableFuture()
                .completeOnTimeout(Optional.empty(), 1, TimeUnit.SECONDS)
                .join()
                .map(state -> {
                    Set<String> names = new TreeSet<>();
                    state.metadata()
                            .groups()
                            .forEach((key, group) -> group.master().ifPresent(any -> names.add(key.brokerName())));
                    return names;
                });
    }

    HealthCheck check() {
        return new HealthCheck("routes", this::failure);
    }

    private Optional<String> failure() {
        if (passed || monotonicMs.getAsLong() >= deadlineMs) {
            return Optional.empty();
        }
        Optional<Set<String>> expected = withMaster.get();
        if (expected.isEmpty()) {
            return Optional.of("the controller does not know yet which groups need a route");
        }
        SortedSet<String> missing = new TreeSet<>(expected.get());
        missing.removeAll(routed.get());
        if (missing.isEmpty()) {
            passed = true;
            return Optional.empty();
        }
        return Optional.of("the name server has no route yet to the master of " + missing.first()
                + (missing.size() > 1 ? " and " + (missing.size() - 1) + " more" : "")
                + "; brokers register every 30 s by default");
    }
}
