package io.mqcontroller.agent.simulation;

import io.mqcontroller.raft.simulation.Chance;
import java.util.ArrayList;
import java.util.List;

/**
 * Injects one fault after which the best-ranked replica must not be, or stay, master: its store has lost messages, or it is never
 * heard as master. The other replicas keep everything, so no acknowledged message may be lost.
 */
final class StoreLosses {
    /** For how long simulated controllers wait for a longer log. */
    static final long WAIT_MS = 4_000;

    private static final long BACKUP_US = 7_000_000;
    private static final long FAULT_US = 13_000_000;

    private final Simulation simulation;
    private final FaultInjector faults;
    private final Chance chance;
    private int sizeOfBackup;

    enum Kind {
        /** All go down; a replica returns first, without its commit log. */
        LOG_EMPTIED,
        /** The same without its epoch file. */
        STORE_EMPTIED,
        /** The same from a backup. */
        ROLLED_BACK,
        /** The same without what it had not flushed; the others return within the wait. */
        TAIL_LOST,
        /** The master dies, and the next one hears of its election but is not heard any more. */
        SUCCESSOR_UNHEARD,
        /** A slave deletes files that have not expired; then a switchover to it is requested, and the master dies. */
        BEGINNING_DELETED
    }

    StoreLosses(Simulation simulation, Chance chance) {
        this.simulation = simulation;
        this.faults = simulation.faults();
        this.chance = chance;
    }

    void begin(Kind kind) {
        later(BACKUP_US, () -> sizeOfBackup = master().logSize());
        later(FAULT_US + chance.between(0, 2_000_000), () -> {
            switch (kind) {
                case SUCCESSOR_UNHEARD -> silenceSuccessor();
                case BEGINNING_DELETED -> deleteBeginning();
                default -> outage(kind);
            }
        });
    }

    private void outage(Kind kind) {
        SimBroker victim = chance.oneOf(simulation.brokers());
        simulation.brokers().forEach(SimProcess::crash);
        if (chance.permille(500)) {
            simulation.controllers().forEach(SimProcess::crash);
            simulation.controllers().forEach(SimProcess::start);
        }
        simulation.note(victim.name, kind);
        switch (kind) {
            case LOG_EMPTIED -> victim.log().truncateTo(0);
            case STORE_EMPTIED -> victim.log().wipe();
            case ROLLED_BACK -> victim.log().truncateTo(sizeOfBackup);
            default -> victim.loseTail((int) chance.between(victim.log().flushed(), victim.logSize()));
        }
        simulation.invariants().onStoreReplaced(victim);
        long firstUs = chance.between(100_000, 2_000_000);
        later(firstUs, victim::start);
        long mostUs = kind == Kind.TAIL_LOST ? WAIT_MS * 750 : WAIT_MS * 2_000;
        simulation.brokers().stream()
                .filter(other -> other != victim)
                .forEach(other -> later(firstUs + chance.between(0, mostUs), other::start));
    }

    private void silenceSuccessor() {
        faults.cut(firstSlave(), new ArrayList<>(simulation.controllers()), true, false, 8_000_000);
        master().crash();
    }

    private void deleteBeginning() {
        SimBroker slave = firstSlave();
        slave.log().expire(sizeOfBackup);
        later(1_500_000, () -> faults.switchOver(slave, 3_000, 1_000));
        later(3_000_000, () -> master().crash());
        later(8_000_000, () -> simulation.brokers().forEach(broker -> broker.expire(sizeOfBackup)));
    }

    private SimBroker master() {
        return simulation.brokers().stream()
                .filter(broker -> broker.isRunning() && broker.isMaster())
                .findFirst()
                .orElseThrow();
    }

    /** The one with the best priority. */
    private SimBroker firstSlave() {
        List<SimBroker> slaves =
                simulation.brokers().stream().filter(SimBroker::isSlave).toList();
        return slaves.get(0);
    }

    private void later(long us, Runnable fault) {
        simulation.time().after(us, fault);
    }
}
