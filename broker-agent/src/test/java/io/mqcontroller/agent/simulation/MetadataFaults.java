package io.mqcontroller.agent.simulation;

import io.mqcontroller.raft.simulation.Chance;
import org.jspecify.annotations.NullMarked;

/** Injects what decides whether broker metadata survives: frequent changes, and slaves whose requests do not reach their master. */
@NullMarked
final class MetadataFaults {
    private MetadataFaults() {}

    /** Every broker has the agent and uses all-ack. */
    static Plan plan(Chance chance) {
        Plan plan = Plan.cornered(chance, true, 0).withSwitchOversEvery(2_000);
        return chance.permille(700) ? plan.withMinimum(chance) : plan;
    }

    static void begin(Simulation simulation, Chance chance) {
        simulation.clients().administer(chance.oneOf(50L, 200L, 1_000L));
        simulation.faults().every(chance.oneOf(1_000L, 5_000L), () -> {
            SimBroker slave = chance.oneOf(simulation.brokers());
            long forUs = chance.between(100_000, 8_000_000);
            for (SimBroker broker : simulation.brokers()) {
                broker.deliver(broker.life(), () -> broker.metadata().drop(slave, forUs));
            }
        });
    }
}
