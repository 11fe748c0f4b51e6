package io.mqcontroller.it.scenario.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Changes the keys of a running master with RocketMQ's {@code mqadmin}. */
@NullMarked
class RunTimeChangesIT {
    @Test
    void noChangeStopsSendsOrOutlivesItsRejection() throws IOException {
        try (TestCluster cluster = TestCluster.of("run-time-changes")
                        .controllers(1)
                        .brokers(1)
                        .agents(1)
                        .longTimeouts()
                        .brokerKey("flushDiskType", "ASYNC_FLUSH")
                        .start();
                Load workload = Load.start(cluster)) {
            Broker master = cluster.master();
            Path file = master.writeConfiguration();
            String written = Files.readString(file);
            AdminTool admin = new AdminTool(
                    Checkout.NEWEST_RELEASE,
                    cluster.folder(),
                    cluster.nameServer().address());

            assertContains(update(admin, master, "brokerRole", "ASYNC_MASTER"), "mqctl group switchover");
            assertContains(update(admin, master, "regionId", "r\\nroleChangeCommand=/bin/true"), "control character");
            assertEquals(written, Files.readString(file));

            assertContains(update(admin, master, "flushDiskType", "SYNC_FLUSH"), "success");
            workload.awaitMore(50);
            assertEquals("ASYNC_FLUSH", flushType(admin, master));

            master.process().terminate(60);
            master.startWith(file);
            workload.awaitMore(50);
            assertEquals("SYNC_FLUSH", flushType(admin, master));
            workload.finishAndCheck();
        }
    }

    private static String update(AdminTool admin, Broker broker, String key, String value) {
        return admin.run("updateBrokerConfig", "-b", broker.address(), "-k", key, "-v", value);
    }

    private static String flushType(AdminTool admin, Broker broker) {
        return admin.run("getBrokerConfig", "-b", broker.address())
                .replaceAll("(?s).*flushDiskType *= *(\\w+).*", "$1");
    }

    private static void assertContains(String output, String text) {
        assertTrue(output.contains(text), output);
    }
}
