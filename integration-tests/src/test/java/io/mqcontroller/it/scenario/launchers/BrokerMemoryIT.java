package io.mqcontroller.it.scenario.launchers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.CommitLog;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.JavaAgent;
import io.mqcontroller.it.load.Load;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code bin/mqbroker} and memory outside the heap. */
class BrokerMemoryIT {
    private static final int FILE_BYTES = 65_536;
    /** Together they are more than the heap, which is also the JVM's own limit for such memory. */
    private static final int BUFFERS = 7_000;

    private static final int DIRECT_MIB = 192;

    /** Stands for one of RocketMQ's services, and takes all such memory once a file exists. Runs in the broker. */
    public static final class GreedyService {
        private GreedyService() {}

        public static void premain(String trigger) {
            Thread.ofPlatform().daemon().start(() -> {
                while (!Files.exists(Path.of(trigger))) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
                }
                Stream.generate(() -> ByteBuffer.allocateDirect(1 << 20))
                        .limit(DIRECT_MIB)
                        .toList()
                        .forEach(ByteBuffer::clear);
            });
        }
    }

    /** The JVM's own option heeds only the heap, and RocketMQ restarts none of its service threads. */
    @Test
    void brokerEndsWhenAThreadDiesForWantOfIt() throws IOException {
        try (TestCluster cluster = TestCluster.of("direct")
                .longTimeouts()
                .controllers(1)
                .brokers(1)
                .agents(1)
                .prepare()) {
            Broker master = cluster.brokers().get(0);
            Path trigger = cluster.folder().resolve("take-memory");
            master.addJvmOption("-XX:MaxDirectMemorySize=" + DIRECT_MIB + "m");
            master.addJvmOption(JavaAgent.jvmOption(GreedyService.class, cluster.folder(), trigger));
            cluster.heal();

            Files.createFile(trigger);

            assertEquals(3, master.process().awaitExit(30));
            assertTrue(master.process().tail(20).contains("out of memory: Cannot reserve"), cluster.describe());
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
