package io.mqcontroller.agent.clients.forwarding;

import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.metadata.FollowedMaster;
import io.mqcontroller.agent.runtime.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the broker to forward to. The agent usually knows it. The name servers are asked only without that knowledge, or when that
 * broker has not taken a request: the agent of a stopping broker learns of no further election. For any thread; never blocks.
 */
@NullMarked
final class MasterLookup {
    static final long LOOKUP_PERIOD_MS = 50;

    private final RoutedBroker broker;
    private final BooleanSupplier hasPermit;
    private final BooleanSupplier stopping;

    private Optional<String> elected = Optional.empty();
    private Optional<String> known = Optional.empty();
    private CompletableFuture<Optional<String>> listed = CompletableFuture.completedFuture(Optional.empty());
    private boolean doubted;
    private long lookedUpNanos = System.nanoTime();

    MasterLookup(RoutedBroker broker, BooleanSupplier hasPermit, BooleanSupplier stopping) {
        this.broker = broker;
        this.hasPermit = hasPermit;
        this.stopping = stopping;
    }

    /** @param master empty if this broker was elected */
    synchronized void onElection(Optional<String> master) {
        elected = master;
        forgetLookups();
    }

    /**
     * Leaves the next period to the election, whose result the agent learns before the name servers do. What they listed earlier can be
     * this master's predecessor, which would hold the first send.
     */
    synchronized void expectElection() {
        forgetLookups();
        lookedUpNanos = System.nanoTime();
    }

    private void forgetLookups() {
        known = elected;
        listed = CompletableFuture.completedFuture(Optional.empty());
        doubted = false;
    }

    /** This broker itself after its promotion, or after a switchover that was called off. */
    Optional<String> current() {
        if (hasPermit.getAsBoolean()) {
            return Optional.of(broker.ownAddress());
        }
        return broker.followedMaster()
                .filter(any -> !stopping.getAsBoolean())
                .map(FollowedMaster::address)
                .or(this::lastKnown);
    }

    private synchronized Optional<String> lastKnown() {
        known = listed.getNow(Optional.empty()).or(() -> known);
        if ((doubted || known.isEmpty()) && listed.isDone() && Clock.msSince(lookedUpNanos) >= LOOKUP_PERIOD_MS) {
            doubted = false;
            lookedUpNanos = System.nanoTime();
            listed = CompletableFuture.supplyAsync(broker::lookUpMaster, JobKind.LOOK_UP_MASTER)
                    .exceptionally(failure -> {
                        LoggerFactory.getLogger("RocketmqBroker")
                                .warn("agent: the master could not be looked up", failure);
                        return Optional.empty();
                    });
        }
        return known;
    }

    boolean isThisBroker(String master) {
        return master.equals(broker.ownAddress());
    }

    synchronized void doubt() {
        doubted = true;
    }
}
