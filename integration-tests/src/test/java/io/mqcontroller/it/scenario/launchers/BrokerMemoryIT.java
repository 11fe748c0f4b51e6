package io.mqcontroller.it.scenario.launchers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.CommitLog;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.load.Load;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code bin/mqbroker} and memory outside the heap. */
class BrokerMemoryIT {
    private static final int FILE_BYTES = 65_536;
    /** Together they are more than the heap, which is also the JVM's own limit for such memory. */
    private static final int BUFFERS = 7_000;

    /** A master reads each connection for replication through one MiB of such memory. */
    private static final int DIRECT_MIB = 192;

    /** Of the slave 2. A connection gets its buffer only after a handshake. */
    private static final byte[] HANDSHAKE = {0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 2};

    /** The JVM's own option heeds only the heap. Without the thread that reads it, a slave would never be served. */
    @Test
    void brokerEndsWhenAThreadDiesForWantOfIt() throws IOException {
        List<Socket> slaves = new ArrayList<>();
        try (TestCluster cluster = TestCluster.of("direct")
                .longTimeouts()
                .controllers(1)
                .brokers(1)
                .agents(1)
                .prepare()) {
            Broker master = cluster.brokers().get(0);
            // The JVM's own buffers for sockets do not count against MaxDirectMemorySize.
            master.addJvmOption("-XX:+UnlockDiagnosticVMOptions");
            master.addJvmOption("-XX:NativeMemoryTracking=summary");
            master.addJvmOption("-XX:MallocLimit=other:" + DIRECT_MIB + "m:oom");
            cluster.heal();
            try {
                while (slaves.size() < DIRECT_MIB) {
                    Socket slave = new Socket(master.host().address(), master.port() + 1);
                    slaves.add(slave);
                    slave.setSoTimeout(30_000);
                    slave.getOutputStream().write(HANDSHAKE);
                    slave.getInputStream().readNBytes(1);
                }
            } catch (SocketException ended) {
                // Fewer were enough.
            }

            assertEquals(3, master.process().awaitExit(30));
            assertTrue(master.process().tail(20).contains("out of memory: Unable"), cluster.describe());
        } finally {
            for (Socket slave : slaves) {
                slave.close();
            }
        }
    }

    /** RocketMQ 5.3 asks the JVM for a package that it keeps to itself: for the buffers, and for each new file of the log. */
    @Test
    void brokerOf53WarmsItsFilesAndWritesThroughBuffersPastTheEndOfAFile() {
        try (TestCluster cluster = TestCluster.of("memory")
                        .longTimeouts()
                        .version("5.3.3")
                        .controllers(1)
                        .brokers(1)
                        .agents(1)
                        .brokerKey("mappedFileSizeCommitLog", Integer.toString(FILE_BYTES))
                        .brokerKey("flushDiskType", "ASYNC_FLUSH")
                        .brokerKey("warmMapedFileEnable", "true")
                        .brokerKey("transientStorePoolEnable", "true")
                        .brokerKey("transientStorePoolSize", Integer.toString(BUFFERS))
                        .start();
                Load workload = Load.start(cluster)) {
            CommitLog log = cluster.master().commitLog();
            long began = log.end();
            cluster.await("the log goes on in a third file", 60, () -> log.end() > began + 2 * FILE_BYTES);
            workload.awaitMore(20);
            cluster.await(
                    "all that was acknowledged can be read",
                    60,
                    () -> workload.finish().violations(Rule.STORAGE),
                    List::isEmpty);
            assertTrue(cluster.master().isRunning(), cluster.describe());
        }
    }
}
