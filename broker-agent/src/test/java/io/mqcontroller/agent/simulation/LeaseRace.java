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
        /** The leader dies as the master is partitioned, and an operator asks the next leader for another master. */
        LEADER_DIES,
        /** The master hangs until its companion has reported it, and continues before its lease has run out. */
        MASTER_HANGS,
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
            simulation.controllers().forEach(SimController::postponeMarks);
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
                case LEADER_DIES -> killLeader();
                case MASTER_HANGS -> hangMaster();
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
        SimController leader = leader();
        List<SimController> followers = simulation.controllers().stream()
                .filter(other -> other != leader)
                .toList();
        leader.stallRaft(PARTITION_US);
        partition(leader, followers);
        partition(leader, slaves);
        partition(master, followers);
    }

    private void killLeader() {
        leader().crash();
        partition(master, simulation.controllers());
        partition(master, slaves);
        for (long afterUs = 0; afterUs < 2_000_000; afterUs += 200_000) {
            later(afterUs, () -> simulation.faults().designate(slaves.get(0)));
        }
    }

    private void hangMaster() {
        partition(master, slaves);
        master.pause();
        later(chance.between(900_000, 1_400_000), master::resume);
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

    private SimController leader() {
        return simulation.controllers().stream()
                .filter(SimController::isReadyLeader)
                .findFirst()
                .orElseThrow();
    }

    private void partition(SimProcess one, List<? extends SimProcess> others) {
        simulation.faults().cut(one, new ArrayList<>(others), true, true, PARTITION_US);
    }

    private void later(long us, Runnable fault) {
        simulation.time().after(us, fault);
    }
}
