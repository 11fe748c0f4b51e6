package io.mqcontroller.it.scenario.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Disks;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.AdminSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Abandons a consumer group on two replicas with default settings, and lets their small disks fill. */
@NullMarked
@Tag("network")
class RetentionIT {
    private static final String TOPIC = "orders";
    private static final String GROUP = "away";
    private static final int EXPIRED_FILES = 8;
    private static final int BACKLOG_MIB = (EXPIRED_FILES - 1) * 16;

    /** Fills the first file. */
    private static final int CONSUMED_MIB = 16;

    /** Would take the disks from 81% beyond RocketMQ's limit of 90%. */
    private static final int MORE_MIB = 64;

    @Test
    void anAbandonedGroupKeepsItsBacklogUntilTheDiskIsShortAndStopsNoSend() throws IOException {
        TestCluster.Builder builder = TestCluster.of("retention")
                .controllers(1)
                .agents(2)
                .longTimeouts()
                .emptyStores()
                // RocketMQ's default, which other tests raise.
                .brokerKey("diskMaxUsedSpaceRatio", "75")
                .brokerKey("cleanResourceInterval", "500");
        Disks disks = new Disks();
        try (ReferenceCluster cluster = ReferenceCluster.start(builder, false, prepared -> {});
                disks) {
            List<Broker> brokers = cluster.servers().brokers();
            brokers.forEach(broker -> disks.mountAt(broker.store()));
            cluster.servers().heal();
            try (AdminSession admin = cluster.mqadmin()) {
                fillDisks(cluster, disks, admin);
            } finally {
                brokers.forEach(Broker::close);
            }
        }
    }

    private static void fillDisks(ReferenceCluster cluster, Disks disks, AdminSession admin) throws IOException {
        TestCluster servers = cluster.servers();
        List<Broker> brokers = servers.brokers();
        abandonBacklog(servers);
        for (Broker broker : brokers) {
            expire(broker);
            disks.fillTo(broker.store(), 84);
        }

        awaitReport(cluster, "(?s)running out of disk space.*(keeps [^\\n]* for the consumer group away.*){2}");
        servers.await(
                "RocketMQ has deleted the consumed file",
                120,
                () -> brokers.stream().allMatch(broker -> broker.commitLog().start() > 0));
        brokers.forEach(
                broker -> assertEquals(Broker.LOG_FILE_BYTES, broker.commitLog().start()));
        assertTrue(cluster.mqctl("health").startsWith("ok"));

        send(servers, MORE_MIB);

        awaitReport(cluster, "has deleted unconsumed messages");
        assertTrue(cluster.mqctl(1, "health").output().contains("has deleted unconsumed messages"));
        long lost = BACKLOG_MIB + MORE_MIB - readable(servers);
        String report = awaitReport(cluster, "\\b" + lost + " unconsumed messages of the consumer group away");
        assertEquals(1, Pattern.compile("has dropped").matcher(report).results().count(), report);
        for (Broker broker : brokers) {
            assertTrue(broker.hasLogged("event=unconsumed_messages_deleted group=away topic=orders"));
            assertTrue(broker.commitLog().start() <= 5L * Broker.LOG_FILE_BYTES, "only as many as needed");
        }

        admin.run("deleteSubGroup", "-c", Broker.CLUSTER, "-g", GROUP);
        servers.await(
                "the other expired files are deleted",
                60,
                () -> brokers.stream()
                        .allMatch(
                                broker -> broker.commitLog().start() == (long) EXPIRED_FILES * Broker.LOG_FILE_BYTES));
        awaitReport(cluster, "has dropped " + lost + " messages");
    }

    private static void abandonBacklog(TestCluster servers) {
        TestTopic topic = TestTopic.create(servers, TOPIC);
        send(servers, CONSUMED_MIB);
        try (Load consumer = Load.start(topic, Client.consumer(GROUP))) {
            servers.await(
                    "the group has read",
                    60,
                    () -> consumer.history().receivedAtMs().size() == CONSUMED_MIB);
            consumer.stop();
        }
        send(servers, BACKLOG_MIB);
    }

    /** Each message has 1 MiB. */
    private static void send(TestCluster servers, int messages) {
        TestTopic.of(servers, TOPIC).fill(messages);
    }

    private static long readable(TestCluster servers) {
        return TestTopic.of(servers, TOPIC).read().size();
    }

    private static void expire(Broker broker) throws IOException {
        try (Stream<Path> files = Files.list(broker.store().resolve("commitlog"))) {
            for (Path file : files.sorted().limit(EXPIRED_FILES).toList()) {
                Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(4))));
            }
        }
    }

    private static String awaitReport(ReferenceCluster cluster, String pattern) {
        return cluster.servers()
                .await(
                        "the report matches " + pattern,
                        60,
                        () -> cluster.mqctl(
                                "group", "describe", cluster.servers().groupName()),
                        report -> Pattern.compile(pattern).matcher(report).find());
    }
}
