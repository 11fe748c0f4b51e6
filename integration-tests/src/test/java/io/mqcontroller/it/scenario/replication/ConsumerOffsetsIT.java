package io.mqcontroller.it.scenario.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.fixtures.MembersTool;
import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.AdminSession;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * How far a group has read is known to the next master. Another release than the newest: {@code -Dit.rocketmq=5.3.3}; the offsets
 * in RocksDB: {@code -Dit.configManager=v2}.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsumerOffsetsIT extends ClusterScenario {
    private static final String VERSION = System.getProperty("it.release", Checkout.NEWEST_RELEASE);
    private static final String TOPIC = "read";
    private static final String PROVIDERS = "org.apache.rocketmq.auth.";
    private static final String READERS = "readers";
    private static final int MESSAGES = 200;
    private static final int UPDATE_CONSUMER_OFFSET = 15;

    private final Set<Received> read = new HashSet<>();
    private int batches;

    private record Received(String key, int queue, long offset) {
        static List<Received> by(Load consumer) {
            return consumer.deliveries().stream()
                    .map(delivery -> new Received(
                            delivery.key(), Integer.parseInt(delivery.queue().split("/", 2)[1]), delivery.offset()))
                    .toList();
        }
    }

    ConsumerOffsetsIT() {
        super(TestCluster.of("offsets")
                .longTimeouts()
                .version(VERSION)
                .controllers(1)
                .agents(2)
                .brokerKey(
                        "authenticationMetadataProvider",
                        PROVIDERS + "authentication.provider.LocalAuthenticationMetadataProvider")
                .brokerKey(
                        "authorizationMetadataProvider",
                        PROVIDERS + "authorization.provider.LocalAuthorizationMetadataProvider")
                .brokerKey("configManagerVersion", System.getProperty("it.configManager", "v1")));
    }

    @Test
    @Order(1)
    void killedMasterTakesNoMoreThanTheLastSecondWithIt() throws InterruptedException {
        TestTopic.create(cluster, TOPIC);
        readAll(send());
        // What is promised: an offset is on the slave a second after it was committed.
        Thread.sleep(1_000);
        AgentFailover.killMaster(cluster);
        readAll(send());
    }

    /** The cluster was healed: the one that was killed is back as a slave, with the offsets that it had then. */
    @Test
    @Order(2)
    void masterThatComesBackHasLearntWhatWasReadMeanwhile() {
        switchOver();
        readAll(send());
    }

    /** The consumer goes on committing to the old master, for it has not heard of the new one when it ends. */
    @Test
    @Order(3)
    void plannedSwitchOverRepeatsNothing() {
        for (int i = 0; i < 2; i++) {
            Set<String> sent = send();
            try (Load consumer = Load.start(
                    TestTopic.of(cluster, TOPIC),
                    Client.consumer(READERS, ConsumerKind.PUSH, Client.DEFAULT_ROUTE_REFRESH_MS))) {
                awaitReceived(consumer, sent);
                switchOver();
                consumer.stop();
                assertNothingAgain(consumer);
            }
            readAll(send());
        }
    }

    @Test
    @Order(4)
    void plannedStopRepeatsNothing() {
        Set<String> sent = send();
        readAll(sent);
        cluster.master().process().terminate(60);
        readAll(send());
    }

    /** RocketMQ leaves that to the operator; a user who is missing on the next master can't log in. */
    @Test
    @Order(5)
    void usersAndPermissionsOfTheMasterAreOnItsSlave() {
        Broker master = cluster.master();
        Broker slave = cluster.brokers().stream()
                .filter(broker -> broker != master)
                .findFirst()
                .orElseThrow();
        try (AdminSession admin =
                new AdminSession(VERSION, cluster.folder(), cluster.nameServer().address())) {
            admin.run("createUser", "-b", master.address(), "-u", "ada", "-p", "secret");
            String[] permission = {
                "-b",
                master.address(),
                "-s",
                "User:ada",
                "-r",
                "Topic:orders",
                "-a",
                "Sub",
                "-i",
                "127.0.0.1",
                "-d",
                "Allow"
            };
            admin.run("createAcl", permission);
            cluster.await(
                    "the slave has the permission that was made on the master",
                    60,
                    () -> admin.run("getAcl", "-b", slave.address(), "-s", "User:ada"),
                    answer -> answer.contains("Topic:orders"));
        }
    }

    private void switchOver() {
        GroupView before = cluster.awaitAllInSync();
        long to = before.inSync().stream()
                .filter(id -> !before.isMaster(id))
                .findFirst()
                .orElseThrow();
        ServerFrame answer = cluster.await(
                "replica " + to + " is eligible, and master",
                30,
                () -> MembersTool.switchOver(cluster.controllers().awaitLeader(), to),
                // The master's last heartbeat may be from before the slave connected.
                frame -> !frame.getStatus().getMessage().matches("(?s)(NOT_ELIGIBLE|NOT_CONNECTED): .*"));
        assertEquals(StatusCode.OK, answer.getStatus().getCode(), answer + cluster.describe());
    }

    /** Keys of what is in the topic now and was not before. */
    private Set<String> send() {
        try (Load producer = Load.start(
                TestTopic.of(cluster, TOPIC), Client.producer(200, 100).with("keys", "batch" + ++batches))) {
            cluster.await(
                    "messages are acknowledged",
                    60,
                    () -> acknowledged(producer).size() >= MESSAGES);
            producer.stop();
            return acknowledged(producer);
        }
    }

    private static Set<String> acknowledged(Load producer) {
        return producer.history().acknowledged().stream().map(Send::key).collect(Collectors.toCollection(TreeSet::new));
    }

    /** A consumer of the group gets these, and nothing that the group had before; then it ends. */
    private void readAll(Set<String> sent) {
        try (Load consumer = Load.start(TestTopic.of(cluster, TOPIC), Client.consumer(READERS))) {
            awaitReceived(consumer, sent);
            consumer.stop();
            assertNothingAgain(consumer);
        }
        commitWhatWasRead();
    }

    private void awaitReceived(Load consumer, Set<String> sent) {
        cluster.await(
                "all is received",
                60,
                () -> Received.by(consumer).stream()
                        .map(Received::key)
                        .collect(Collectors.toSet())
                        .containsAll(sent));
    }

    /** Not by keys alone: a send that was not acknowledged may be stored all the same, and one that was repeated twice. */
    private void assertNothingAgain(Load consumer) {
        List<Received> again = new ArrayList<>();
        for (Received message : Received.by(consumer)) {
            if (!read.add(message)) {
                again.add(message);
            }
        }
        assertEquals(0, again.size(), () -> "received again: " + again + "\n" + cluster.describe());
    }

    /** A consumer that ends commits without waiting for its listeners or for an answer, and its last pull commits less. */
    private void commitWhatWasRead() {
        Map<Integer, Long> ends =
                read.stream().collect(Collectors.toMap(Received::queue, message -> message.offset() + 1, Math::max));
        try (RemotingClient master = new RemotingClient(cluster.master().address())) {
            for (Map.Entry<Integer, Long> end : ends.entrySet()) {
                Map<String, String> fields = Map.of(
                        "consumerGroup",
                        READERS,
                        "topic",
                        TOPIC,
                        "queueId",
                        end.getKey().toString(),
                        "commitOffset",
                        end.getValue().toString());
                assertEquals(
                        0,
                        master.call(UPDATE_CONSUMER_OFFSET, fields, "", 30_000).code());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
