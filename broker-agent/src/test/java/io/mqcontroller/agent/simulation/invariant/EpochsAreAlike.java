package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * In the end a message stands under the same epoch wherever it has one, in groups whose masters all had agents. A wrong epoch does
 * harm only some failovers later, which few seeds would get to.
 */
public final class EpochsAreAlike implements Invariant {
    private final SortedSet<GroupKey> unpromised = new TreeSet<>();

    @Override
    public void onEpochMistaken(Broker broker) {
        unpromised.add(broker.group());
    }

    @Override
    public void onMaster(Broker broker) {
        if (!broker.hasAgent()) {
            unpromised.add(broker.group());
        }
    }

    @Override
    public void atEnd(List<? extends Broker> brokers) {
        for (Broker master : brokers) {
            if (master.isMaster() && !unpromised.contains(master.group())) {
                brokers.stream()
                        .filter(slave -> slave.isSlave() && slave.group().equals(master.group()))
                        .forEach(slave -> compare(master, slave));
            }
        }
    }

    private void compare(Broker master, Broker slave) {
        for (int offset = Math.max(master.logBegin(), slave.logBegin()); offset < slave.logSize(); offset++) {
            int masters = master.epochAt(offset);
            int slaves = slave.epochAt(offset);
            if (masters != slaves && Math.min(masters, slaves) > EpochHistory.BEFORE_CONTROLLERS) {
                throw new InvariantViolation(
                        getClass(),
                        "offset " + offset + " is of epoch " + masters + " at " + master.name() + ", and of " + slaves
                                + " at " + slave.name());
            }
        }
    }
}
