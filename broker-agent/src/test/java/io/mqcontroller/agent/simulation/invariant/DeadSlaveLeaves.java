package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.BrokerReport;
import io.mqcontroller.agent.core.SyncStateSet;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import org.jspecify.annotations.NullMarked;

/** Checks that a slave that the controllers consider dead leaves the SyncStateSet as soon as its master sees it disconnected. */
@NullMarked
public final class DeadSlaveLeaves implements Invariant {
    /** Enough for two changes of the set, and well below the grace period for a lost connection. */
    private static final long LIMIT_MS = 150;

    private final Broker dead;
    private long disconnectedMs = Long.MAX_VALUE;
    private boolean left;

    public DeadSlaveLeaves(Broker dead) {
        this.dead = dead;
    }

    @Override
    public void onSetConfirmed(Broker master, int masterEpoch, SyncStateSet set) {
        left |= !set.members().contains(dead.brokerId());
    }

    @Override
    public void onReport(Broker master, BrokerReport report, long ownMs) {
        if (!left
                && report.slaves().stream()
                        .anyMatch(slave -> slave.brokerId() == dead.brokerId() && !slave.connected())) {
            disconnectedMs = Math.min(disconnectedMs, ownMs);
            if (ownMs - disconnectedMs > LIMIT_MS) {
                throw new InvariantViolation(
                        getClass(), master.name() + " still waits for the dead slave " + dead.name());
            }
        }
    }
}
