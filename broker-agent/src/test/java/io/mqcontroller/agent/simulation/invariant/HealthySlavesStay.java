package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.List;
import java.util.SortedSet;
import org.jspecify.annotations.NullMarked;

/** Checks that no master asks for a SyncStateSet without one of the given slaves. */
@NullMarked
public final class HealthySlavesStay implements Invariant {
    private final List<? extends Broker> healthy;

    public HealthySlavesStay(List<? extends Broker> healthy) {
        this.healthy = healthy;
    }

    @Override
    public void onSetAsked(Broker master, SortedSet<Long> set) {
        for (Broker slave : healthy) {
            if (!set.contains(slave.brokerId())) {
                throw new InvariantViolation(getClass(), master.name() + " evicts the healthy slave " + slave.name());
            }
        }
    }
}
