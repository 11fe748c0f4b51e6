package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.tables.FollowedMaster;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.runtime.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the broker to forward to. Belongs to the thread of the {@link Relay}. */
@NullMarked
final class MasterLookup {
    static final long LOOKUP_PERIOD_MS = 10;

    private final RoutedBroker broker;
    private final BooleanSupplier hasPermit;
    private final BooleanSupplier stopping;
    private final Executor thread = Executors.newCachedThreadPool(BrokerAgent.daemons("mqagent-master-lookup"));
    private @Nullable CompletableFuture<Optional<String>> pending;
    private Optional<String> found = Optional.empty();
    private boolean doubted = true;
    private long lookedUpNanos = System.nanoTime();

    MasterLookup(RoutedBroker broker, BooleanSupplier hasPermit, BooleanSupplier stopping) {
        this.broker = broker;
        this.hasPermit = hasPermit;
        this.stopping = stopping;
    }

    /** This broker itself after its promotion, or after a switchover that was called off. May block briefly. */
    Optional<String> current() {
        Optional<String> known = knownToAgent();
        if (known.isPresent()) {
            // Its result would be outdated by the next role change.
            pending = null;
            return known;
        }
        if (pending == null && (doubted || found.isEmpty()) && Clock.msSince(lookedUpNanos) >= LOOKUP_PERIOD_MS) {
            pending = CompletableFuture.supplyAsync(broker::lookUpMaster, thread);
            found = Optional.empty();
            doubted = false;
        }
        if (pending != null) {
            await(pending);
        }
        return found;
    }

    private Optional<String> knownToAgent() {
        if (hasPermit.getAsBoolean()) {
            return Optional.of(broker.ownAddress());
        }
        // The agent of a stopping broker learns of no further election.
        return stopping.getAsBoolean()
                ? Optional.empty()
                : broker.followedMaster().map(FollowedMaster::address);
    }

    /** A name server may hang, while the agent is about to learn the master from the controllers. */
    private void await(CompletableFuture<Optional<String>> lookup) {
        try {
            found = lookup.get(LOOKUP_PERIOD_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException stillPending) {
            return;
        } catch (ExecutionException e) {
            LoggerFactory.getLogger("RocketmqBroker").warn("agent: the master could not be looked up", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        pending = null;
        lookedUpNanos = System.nanoTime();
    }

    boolean isThisBroker(String master) {
        return master.equals(broker.ownAddress());
    }

    void doubt() {
        doubted = true;
    }
}
