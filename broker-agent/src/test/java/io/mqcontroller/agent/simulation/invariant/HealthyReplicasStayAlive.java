package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import org.jspecify.annotations.NullMarked;

/** Checks that no leader elects a master or considers a replica dead while faults affect only the controllers. */
@NullMarked
public final class HealthyReplicasStayAlive implements Invariant {
    private boolean brokersAreHealthy;

    @Override
    public void onBrokersHealthy() {
        brokersAreHealthy = true;
    }

    @Override
    public void onConsideredDead(String leader, Broker broker) {
        if (brokersAreHealthy) {
            String role = broker.isMaster() ? "master " : "slave ";
            throw new InvariantViolation(
                    getClass(), leader + " considers the healthy " + role + broker.name() + " dead");
        }
    }

    @Override
    public void onElected(GroupKey group, ElectionReason reason) {
        if (brokersAreHealthy) {
            throw new InvariantViolation(getClass(), "the healthy group " + group + " had an election: " + reason);
        }
    }
}
