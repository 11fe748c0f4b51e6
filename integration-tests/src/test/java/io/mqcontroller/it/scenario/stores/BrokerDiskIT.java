package io.mqcontroller.it.scenario.stores;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Disks;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A disk is filled sooner than RocketMQ looks at it, under a master that nobody can replace. */
@Tag("network")
class BrokerDiskIT {
    private static final int SENDS_PER_S = 100;

    /** The pages that the log already has are soon used up. */
    private static final int LARGE_BYTES = 200_000;

    @Test
    void nothingIsAcknowledgedForWhichThereIsNoRoom() {
        try (TestCluster cluster = TestCluster.of("full")
                        .longTimeouts()
                        .controllers(1)
                        .brokers(1)
                        .agents(1)
                        // A sync would notice the full disk by itself.
                        .brokerKey("flushDiskType", "ASYNC_FLUSH")
                        .prepare();
                Disks disks = new Disks()) {
            Broker master = cluster.brokers().get(0);
            disks.mountAt(master.store());
            cluster.heal();
            try (Load sides = Load.start(
                    cluster, Client.direct().with("rate", SENDS_PER_S).with("largeBytes", LARGE_BYTES))) {
                disks.fill(master.store());
                int enough = sides.sends(master).size() + 3 * SENDS_PER_S;
                cluster.await("more is sent", 60, () -> sides.sends(master).size() > enough);
                disks.makeRoom(master.store());
                sides.awaitMore(master, 50);

                sides.finishAndCheck();
            } finally {
                master.close();
            }
        }
    }
}
