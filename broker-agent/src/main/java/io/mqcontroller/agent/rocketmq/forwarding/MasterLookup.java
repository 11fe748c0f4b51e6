package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.rocketmq.tables.FollowedMaster;
import io.mqcontroller.agent.runtime.Clock;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Finds the broker to forward to. Belongs to the thread of the {@link Relay}. */
@NullMarked
final class MasterLookup {
    private static final long LOOKUP_PERIOD_MS = 10;

    private final RoutedBroker broker;
    private final BooleanSupplier hasPermit;
    private final BooleanSupplier stopping;
    private Optional<String> found = Optional.empty();
    private boolean doubted = true;
    private long lookedUpNanos = System.nanoTime();

    MasterLookup(RoutedBroker broker, BooleanSupplier hasPermit, BooleanSupplier stopping) {
        this.broker = broker;
        this.hasPermit = hasPermit;
        this.stopping = stopping;
    }

    /** This broker itself after its promotion, or after a switchover that was called off. May block. */
    Optional<String> current() {
        if (hasPermit.getAsBoolean()) {
            return Optional.of(broker.ownAddress());
        }
        // The agent of a stopping broker learns of no further election.
        Optional<FollowedMaster> followed = stopping.getAsBoolean() ? Optional.empty() : broker.followedMaster();
        if (followed.isPresent()) {
            return followed.map(FollowedMaster::address);
        }
        if ((doubted || found.isEmpty()) && Clock.msSince(lookedUpNanos) >= LOOKUP_PERIOD_MS) {
            found = broker.lookUpMaster();
            doubted = false;
            lookedUpNanos = System.nanoTime();
        }
        return found;
    }

    boolean isThisBroker(String master) {
        return master.equals(broker.ownAddress());
    }

    void doubt() {
        doubted = true;
    }
}
