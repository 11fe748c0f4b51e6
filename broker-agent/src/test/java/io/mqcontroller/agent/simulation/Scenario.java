package io.mqcontroller.agent.simulation;

import io.mqcontroller.raft.simulation.Chance;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Describes what goes wrong in a run: a plan of random faults, and a script of faults that a plan would hardly ever draw.
 *
 * @param script schedules its faults when the run begins
 */
record Scenario(Function<Chance, Plan> plans, BiConsumer<Simulation, Chance> script) {
    static final Scenario RANDOM = new Scenario(
            Plan::draw, (simulation, chance) -> simulation.clients().administer(chance.oneOf(1_000L, 20_000L)));
    static final Scenario METADATA = new Scenario(MetadataFaults::plan, MetadataFaults::begin);
    static final Scenario SWITCHOVERS = random(chance -> Plan.draw(chance).withSwitchOversEvery(500));
    static final Scenario RECOMMENDED =
            random(chance -> Plan.draw(chance).withMinimum(chance).withSwitchOversEvery(2_000));
    static final Scenario FAILING_PROMOTIONS =
            random(chance -> Plan.draw(chance).withPromotionsFailingEvery(1_000));
    static final Scenario OLD_LOGS = random(chance -> Plan.draw(chance).with(new Upgrade(true, false)));
    static final Scenario OLD_RELEASES =
            random(chance -> cornered(chance, true).withSwitchOversEvery(500).with(new Upgrade(false, true)));
    static final Scenario CORNERED = random(chance -> cornered(chance, false));
    static final Scenario CORNERED_ALL_ACK = random(chance -> cornered(chance, true));
    static final Scenario CORNERED_MIXED =
            random(chance -> cornered(chance, false).with(Mixture.draw(chance)));
    static final Scenario CORNERED_WITH_UNEQUAL_LEASES =
            random(chance -> cornered(chance, false).withLeasesThatDiffer());
    static final Scenario LIFECYCLE =
            new Scenario(Lifecycle::plan, (simulation, chance) -> new Lifecycle(simulation, chance).begin());

    static final Scenario CHANGING_MINIMUM =
            new Scenario(chance -> Plan.draw(chance).withMinimum(3, 1, 3_000), Scenario::administer);

    static final Scenario UNSET_MINIMUM =
            random(chance -> Plan.draw(chance).withUnsetMinimum(chance).withSwitchOversEvery(4_000));

    private static void administer(Simulation simulation, Chance chance) {
        int minimum = simulation.isHealed() ? 1 : chance.oneOf(1, 2, 2, 3);
        for (SimBroker broker : simulation.brokers()) {
            broker.setMinimum(minimum);
            if (chance.permille(150)) {
                broker.deliver(broker.life(), () -> simulation.clients().change(broker.metadata()));
            }
        }
        if (!simulation.isHealed()) {
            simulation.time().after(chance.between(100_000, 6_000_000), () -> administer(simulation, chance));
        }
    }

    /** A scenario without a script. */
    static Scenario random(Function<Chance, Plan> plans) {
        return new Scenario(plans, (simulation, chance) -> {});
    }

    static Scenario of(Incident.Kind kind) {
        return new Scenario(Incident::plan, (simulation, chance) -> new Incident(simulation, chance).schedule(kind));
    }

    static Scenario of(LeaderChanges.Kind kind) {
        return new Scenario(
                LeaderChanges::plan, (simulation, chance) -> new LeaderChanges(simulation, chance).schedule(kind));
    }

    static Scenario of(ReplicationFaults.Kind kind) {
        return new Scenario(
                chance -> ReplicationFaults.plan(kind),
                (simulation, chance) -> ReplicationFaults.schedule(simulation, chance, kind));
    }

    static Scenario of(StoreLosses.Kind kind) {
        return new Scenario(
                chance -> Plan.quiet(true, 300),
                (simulation, chance) -> new StoreLosses(simulation, chance).begin(kind));
    }

    static Scenario of(LeaseRace.Kind kind) {
        return new Scenario(
                chance -> Plan.quiet(false, 300),
                (simulation, chance) -> new LeaseRace(simulation, chance).schedule(kind));
    }

    private static Plan cornered(Chance chance, boolean allInSync) {
        return Plan.cornered(chance, allInSync, chance.oneOf(0, 50, 300));
    }
}
