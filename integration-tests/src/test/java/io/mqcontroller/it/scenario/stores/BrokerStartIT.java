package io.mqcontroller.it.scenario.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Host;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/mqbroker} on stores as DLedger mode, another release or a power cut leaves them. */
class BrokerStartIT {
    private static final int CONFIGURATION_IS_WRONG = 2;

    @TempDir
    Path folder;

    @Test
    void aStoreThatCantBeLoadedIsRefusedByOneSentenceEach() throws IOException {
        try (Broker broker = lone()) {
            Files.createDirectories(broker.store().resolve("dledger-n0/data"));
            assertRefused(broker, "dledger-n0", "mqctl group retire");
        }
        try (Broker broker = lone()) {
            Path log = Files.createDirectories(broker.store().resolve("commitlog"));
            try (RandomAccessFile file =
                    new RandomAccessFile(log.resolve("0".repeat(20)).toFile(), "rw")) {
                file.setLength(1 << 20);
            }
            Path config = Files.createDirectories(broker.store().resolve("config"));
            Files.writeString(config.resolve("topics.json"), "{");
            assertRefused(broker, "mappedFileSizeCommitLog=1048576", "topics.json is corrupt");
        }
    }

    @Test
    void aSlaveWhoseSmallFilesWereEmptiedByAPowerCutIsInTheSetAgain() throws IOException {
        try (TestCluster cluster = TestCluster.of("power-cut")
                .longTimeouts()
                .controllers(1)
                .agents(2)
                .start()) {
            Broker slave = cluster.brokers().stream()
                    .filter(broker -> broker != cluster.master())
                    .findFirst()
                    .orElseThrow();
            long id = slave.id().orElseThrow();
            Path topics = slave.store().resolve("config/topics.json");
            List<Path> damaged = List.of(slave.store().resolve("brokerIdentity"), topics);
            // A file has a backup when it was written twice.
            for (String topic : List.of("first", "second")) {
                TestTopic.of(cluster, topic).create(4, List.of(cluster.master().address()));
                cluster.await(
                        "the slave has it on its disk",
                        60,
                        () -> Files.readString(topics).contains(topic));
            }
            slave.process().kill();
            for (Path file : damaged) {
                Files.write(file, new byte[0]);
            }

            slave.start();

            cluster.awaitAllInSync();
            assertEquals(id, slave.id().orElseThrow());
            for (Path file : damaged) {
                assertTrue(slave.hasLogged("agent: " + file + " is corrupt; "), cluster.describe());
            }
        }
    }

    @Test
    void aStartThatRocketMqFailsNamesItsCauseAndARemedy() throws IOException {
        try (Broker broker = lone();
                ServerSocket taken = new ServerSocket(0)) {
            broker.configure("haListenPort", Integer.toString(taken.getLocalPort()));
            assertFails(broker, "Address already in use", "haListenPort");
        }
        try (Broker broker = lone()) {
            // RocketMQ says only in its log why it does not load a store.
            Files.createSymbolicLink(
                    Files.createDirectories(broker.store().resolve("index")).resolve("20270101"),
                    folder.resolve("gone/file"));
            Files.createDirectories(broker.home().resolve("conf"));
            Path jar = Checkout.rocketMqJars(broker.release()).resolve("rocketmq-broker-" + broker.release() + ".jar");
            broker.addJvmOption("-Drmq.logback.configurationFile=jar:file:" + jar + "!/rmq.broker.logback.xml");
            assertFails(broker, "index/20270101 (No such file or directory)", "runbook rebuild-replica");
        }
    }

    private static void assertFails(Broker broker, String cause, String remedy) {
        broker.start();
        assertEquals(1, broker.process().awaitExit(60), broker::describe);
        String said = broker.process().lines().stream()
                .filter(line -> line.startsWith("mqbroker: "))
                .collect(Collectors.joining("\n"));
        assertTrue(said.contains(cause) && said.contains(remedy), broker::describe);
    }

    private Broker lone() throws IOException {
        Broker broker = new Broker(
                Checkout.NEWEST_RELEASE,
                Host.LOCAL,
                "lone",
                Files.createTempDirectory(folder, "lone"),
                Map.of("brokerName", "lone", "controllerAddr", "127.0.0.1:1"));
        broker.use(BrokerKind.WITH_AGENT);
        return broker;
    }

    private static void assertRefused(Broker broker, String... parts) {
        broker.start();
        assertEquals(CONFIGURATION_IS_WRONG, broker.process().awaitExit(60), broker::describe);
        String output = String.join("\n", broker.process().lines());
        for (String part : parts) {
            assertTrue(output.contains(part), () -> part + " is not in:\n" + output);
        }
        assertFalse(output.contains("Exception"), output);
    }
}
