package io.mqcontroller.it.scenario.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.client.DriverLauncher;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.grpc.GrpcCluster;
import io.mqcontroller.it.grpc.TopicType;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.remoting.RemotingClient;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks what real clients see with the recommended settings while a member of the SyncStateSet confirms nothing. */
@NullMarked
class UnconfirmedSendsIT {
    private static final int RECALL_MESSAGE = 370;
    private static final String NEVER_MS = "600000";
    private static final String ERROR = "did not finish it in time (FLUSH_SLAVE_TIMEOUT)";

    @Test
    void everyKindOfSendFailsAlsoThroughAProxy() {
        try (GrpcCluster proxied = new GrpcCluster(withPatientMaster("unconfirmed"), 1)) {
            TestCluster cluster = proxied.cluster();
            cluster.brokers().forEach(broker -> broker.use(BrokerKind.WITH_AGENT));
            proxied.start();
            Load grpc = proxied.startJavaApplication(TopicType.NORMAL);
            proxied.awaitMoreSends(1);
            try (ManagedProcess direct = new DriverLauncher(
                                    cluster.folder(), cluster.nameServer().address(), List.of())
                            .start("kinds", "grpc-1", List.of());
                    Load remoting = Load.start(
                            TestTopic.of(cluster.folder(), proxied.remotingEndpoint(), "grpc-1"),
                            Client.producer(2, 1_000).with("keys", "remoting"))) {
                cluster.await(
                        "the proxy serves a remoting client",
                        60,
                        remoting::sends,
                        sends -> sends.stream().anyMatch(Send::isAcknowledged));
                Broker slave = proxied.slave();

                slave.process().freeze();
                long frozenMs = System.currentTimeMillis();

                for (String result : round(cluster, direct)) {
                    assertTrue(result.contains("MQBrokerException: CODE: 1 ") && result.contains(ERROR), result);
                }
                cluster.await(
                        "the proxy's remoting client gets the error",
                        60,
                        remoting::sends,
                        sends -> sends.stream().anyMatch(send -> send.detail().contains(ERROR)));
                cluster.await(
                        "the gRPC client gets an error",
                        60,
                        () -> !grpc.history().failedSince(frozenMs).isEmpty());

                slave.process().thaw();
                cluster.await(
                        "every kind is acknowledged again",
                        60,
                        () -> round(cluster, direct),
                        results -> results.stream().allMatch(result -> result.endsWith("SEND_OK")));
                proxied.awaitMoreSends(1);
            }
        }
    }

    @Test
    void aRecallFailsToo() throws IOException {
        try (TestCluster cluster = withPatientMaster("unconfirmed-recall")
                        .brokerKey("recallMessageEnable", "true")
                        .start();
                RemotingClient producer = new RemotingClient(cluster.master().address())) {
            // Every broker has a topic with the name of its cluster.
            String handle = String.join(
                    " ",
                    "v1",
                    Broker.CLUSTER,
                    cluster.groupName(),
                    "" + (System.currentTimeMillis() + 3_600_000),
                    "id");
            Map<String, String> recall = Map.of(
                    "producerGroup",
                    "g",
                    "topic",
                    Broker.CLUSTER,
                    "recallHandle",
                    Base64.getUrlEncoder().encodeToString(handle.getBytes(UTF_8)));
            Callable<RemotingFrame> call = () -> producer.call(RECALL_MESSAGE, recall, "", 60_000);
            cluster.await("a recall succeeds", 60, call, response -> response.code() == 0);
            Broker master = cluster.master();
            cluster.brokers().stream()
                    .filter(broker -> broker != master)
                    .forEach(slave -> slave.process().freeze());

            RemotingFrame response = producer.call(RECALL_MESSAGE, recall, "", 60_000);

            assertEquals(1, response.code());
            assertTrue(response.remark().contains("FLUSH_SLAVE_TIMEOUT"), response.remark());
        }
    }

    private static TestCluster.Builder withPatientMaster(String name) {
        return TestCluster.of(name)
                .recommended()
                .brokers(2)
                .controllers(1)
                // RocketMQ's status must precede the request's deadline, and the slave must stay a member.
                .brokerKey("minInSyncReplicas", "2")
                .brokerKey("slaveTimeout", "500")
                .brokerKey("producerTimeoutMillis", "")
                .brokerKey("syncFlushTimeout", "20000")
                .brokerKey("haMaxTimeSlaveNotCatchup", NEVER_MS)
                .brokerKey("haHousekeepingInterval", NEVER_MS)
                .brokerKey("controllerHeartBeatTimeoutMills", NEVER_MS)
                .brokerKey("brokerCompanion", "false");
    }

    private static List<String> round(TestCluster cluster, ManagedProcess client) {
        String name = Long.toString(System.nanoTime());
        client.input(name);
        return cluster.await(
                "each kind of send has ended",
                60,
                () -> client.lines().stream()
                        .filter(line -> line.startsWith("RESULT " + name))
                        .toList(),
                results -> results.size() == 4);
    }
}
