package io.mqcontroller.agent.simulation;

import io.mqcontroller.raft.simulation.Chance;
import java.util.ArrayList;
import java.util.List;

/**
 * Has the master of a group of three replaced while it may still write on a lease or a promise. Random faults hardly ever line up
 * like this. The group replicates asynchronously, so nothing else keeps two masters from acknowledging.
 */
final class LeaseRace {
    private static final long BEGIN_US = 8_000_000;
    private static final long PARTITION_US = 8_000_000;

    private final Simulation simulation;
    private final Chance chance;
    private SimBroker master;
    private List<SimBroker> slaves;

    enum Kind {
        /** The master loses the controllers, and then its slaves, which have just confirmed it. */
        PROMISE_OUTSTANDING,
        /** The same, but the slaves also restart, and so forget what they have promised. */
        RESTART_DURING_A_PROMISE,
        /** One slave stays with the master, and the other one with the controllers. */
        ONE_PEER_STAYS,
        /** The master reaches only a leader that has been replaced without knowing it. */
        DEPOSED_LEADER,
        /** Two successors follow each other. The second is outside the old master's set, so it has promised nothing. */
        TWO_SUCCESSORS
    }

    LeaseRace(Simulation simulation, Chance chance) {
        this.simulation = simulation;
        this.chance = chance;
    }

    void schedule(Kind kind) {
        if (kind == Kind.DEPOSED_LEADER) {
            // A mark that is never committed would hold back every later lease, with or without a proof of leadership.
            simulation.controllers().forEach(SimController::recordNoMarks);
        }
        later(BEGIN_US + chance.between(0, 500_000), () -> {
            master = simulation.brokers().stream()
                    .filter(SimBroker::isMaster)
                    .findFirst()
                    .orElseThrow();
            slaves = simulation.brokers().stream().filter(SimBroker::isSlave).toList();
            switch (kind) {
                case PROMISE_OUTSTANDING -> isolateMaster(false);
                case RESTART_DURING_A_PROMISE -> isolateMaster(true);
                case ONE_PEER_STAYS -> divideSlaves();
                case DEPOSED_LEADER -> deposeLeader();
                case TWO_SUCCESSORS -> replaceTwice();
            }
        });
    }

    private void isolateMaster(boolean slavesRestart) {
        partition(master, simulation.controllers());
        later(chance.between(1_000_000, 1_800_000), () -> {
            partition(master, slaves);
            if (slavesRestart) {
                slaves.forEach(SimProcess::crash);
                slaves.forEach(SimProcess::start);
            }
        });
    }

    private void divideSlaves() {
        for (SimBroker broker : List.of(master, slaves.get(0))) {
            partition(broker, simulation.controllers());
            partition(broker, List.of(slaves.get(1)));
        }
    }

    private void deposeLeader() {
        SimController leader = simulation.controllers().stream()
                .filter(SimController::isReadyLeader)
                .findFirst()
                .orElseThrow();
        List<SimController> followers = simulation.controllers().stream()
                .filter(other -> other != leader)
                .toList();
        leader.stallRaft(PARTITION_US);
        partition(leader, followers);
        partition(leader, slaves);
        partition(master, followers);
    }

    private void replaceTwice() {
        SimBroker second = slaves.get(1);
        simulation.faults().cut(master, List.of(second), true, true, 15_000_000);
        long isolatedUs = chance.between(5_000_000, 6_000_000);
        later(isolatedUs, () -> partition(master, simulation.controllers()));
        long aloneUs = isolatedUs + chance.between(1_200_000, 2_200_000);
        later(aloneUs, () -> partition(master, List.of(slaves.get(0))));
        for (long afterUs = 0; afterUs < 4_000_000; afterUs += 50_000) {
            later(aloneUs + afterUs, () -> simulation.faults().switchOver(second, 300, 1_000));
        }
    }

    private void partition(SimProcess one, List<? extends SimProcess> others) {
        simulation.faults().cut(one, new ArrayList<>(others), true, true, PARTITION_US);
    }

    private void later(long us, Runnable fault) {
        simulation.time().after(us, fault);
    }
}
