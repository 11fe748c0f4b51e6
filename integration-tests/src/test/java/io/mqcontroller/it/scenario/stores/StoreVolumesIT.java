package io.mqcontroller.it.scenario.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.load.Load;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Starts brokers whose commit log's volume is late, another replica's, or lost. */
@NullMarked
class StoreVolumesIT {
    private static final int RETRIED_BY_SYSTEMD = 1;

    @Test
    void aBrokerWaitsForItsOwnVolumeUnlessItsStoreIsReset() throws IOException {
        try (TestCluster cluster = TestCluster.of("volumes")
                        .longTimeouts()
                        .controllers(1)
                        .agents(2)
                        .start();
                Load workload = Load.start(cluster)) {
            workload.awaitMore(200);
            Broker master = cluster.master();
            Broker slave = cluster.brokers().get(1 - cluster.brokers().indexOf(master));
            long id = slave.id().orElseThrow();
            slave.close();
            master.close();
            Path log = master.store().resolve("commitlog");

            Path own = Files.move(log, cluster.folder().resolve("unmounted"));
            Files.createDirectory(log);
            assertRejected(master, log + " is missing");

            Files.delete(log);
            Files.move(slave.store().resolve("commitlog"), log);
            assertRejected(master, log + " belongs to another store");

            Files.move(log, cluster.folder().resolve("lost"));
            Files.move(own, log);
            assertFalse(master.resetStore());
            assertTrue(slave.resetStore());
            cluster.heal();

            assertEquals(id, slave.id().orElseThrow());
            workload.awaitMore(50);
            workload.finishAndCheck();
            cluster.awaitSameLog(slave, master, 60);
        }
    }

    private static void assertRejected(Broker broker, String reason) throws IOException {
        List<String> before = broker.listStore();
        broker.start();
        assertEquals(RETRIED_BY_SYSTEMD, broker.process().awaitExit(60), broker::describe);
        assertTrue(broker.process().tail(2).contains(reason), broker::describe);
        assertEquals(before, broker.listStore());
    }
}
