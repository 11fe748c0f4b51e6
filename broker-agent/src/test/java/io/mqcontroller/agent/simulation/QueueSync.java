package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.ledger.SlaveLedger;
import java.util.SortedMap;
import java.util.TreeMap;

/** Simulates the comparison of a slave's queue with its master's over one replication connection, and the rebuild. The production ledger gets its reports. */
final class QueueSync {
    private static final long PERIOD_US = 500_000;

    private final SimBroker slave;
    private final SimBroker master;
    private final SimNetwork.Link link;
    private final long slaveId;
    private boolean compared;

    QueueSync(SimBroker slave, SimBroker master, SimNetwork.Link link) {
        this.slave = slave;
        this.master = master;
        this.link = link;
        slaveId = slave.brokerId();
        report(SlaveLedger.NO_MARK);
    }

    private void report(long mark) {
        compared = mark != SlaveLedger.NO_MARK;
        master.metadata().ledger().tell(ledger -> ledger.onQueuesCompared(slaveId, mark));
    }

    void begin() {
        link.send(slave, this::respond);
    }

    private void respond() {
        SortedMap<Integer, Integer> masters = new TreeMap<>(master.log().queue().positions());
        int asOf = master.log().size();
        long mark = master.metadata().ledger().ask(SlaveLedger::queueMark);
        link.send(master, () -> compare(masters, asOf, mark));
    }

    private void compare(SortedMap<Integer, Integer> masters, int asOf, long mark) {
        if (!slave.replication().follows(link)) {
            return;
        }
        BrokerLog log = slave.log();
        if (log.size() < asOf) {
            slave.after(PERIOD_US / 10, () -> compare(masters, asOf, mark));
            return;
        }
        if (slave.simulation.mutant().rebuildsQueues(compared)) {
            log.rebuildQueue(masters, asOf);
        }
        link.send(slave, () -> report(mark));
        slave.after(PERIOD_US, this::begin);
    }
}
