package io.mqcontroller.agent.simulation;

import java.util.SortedMap;
import java.util.TreeMap;

/** Simulates the comparison of a slave's queue with its master's over one replication connection, and the rebuild. */
final class QueueSync {
    private static final long PERIOD_US = 500_000;

    private final SimBroker slave;
    private final SimBroker master;
    private final SimNetwork.Link link;
    private boolean compared;

    QueueSync(SimBroker slave, SimBroker master, SimNetwork.Link link) {
        this.slave = slave;
        this.master = master;
        this.link = link;
    }

    /** Whether the master knows that the queues have been compared. */
    boolean isCompared() {
        return compared;
    }

    void begin() {
        link.send(slave, this::respond);
    }

    private void respond() {
        SortedMap<Integer, Integer> masters = new TreeMap<>(master.log().queue().positions());
        int asOf = master.log().size();
        link.send(master, () -> compare(masters, asOf));
    }

    private void compare(SortedMap<Integer, Integer> masters, int asOf) {
        if (!slave.replication().follows(link)) {
            return;
        }
        BrokerLog log = slave.log();
        if (log.size() < asOf) {
            slave.after(PERIOD_US / 10, () -> compare(masters, asOf));
            return;
        }
        if (slave.simulation.mutant().rebuildsQueues(compared)) {
            log.rebuildQueue(masters, asOf);
        }
        link.send(slave, () -> compared = true);
        slave.after(PERIOD_US, this::begin);
    }
}
