package io.mqcontroller.it.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Runs a group whose brokers authenticate and authorize every request, those between agents too. */
class BrokerAuthorizationIT {
    private static final String AUTH = "org.apache.rocketmq.auth.";

    @Test
    void messagesAndUsersSurviveFailoversBetweenBrokersOfBothKinds() {
        try (TestCluster cluster = TestCluster.of("authorization")
                .controllers(1)
                .agents(2)
                .brokerKey("allAckInSyncStateSet", "true")
                // Or the companion of a killed broker would keep the port from an unmodified successor.
                .brokerKey("relaySendsAtStopMillis", "0")
                .brokerKey("authenticationEnabled", "true")
                .brokerKey("authorizationEnabled", "true")
                .brokerKey(
                        "authenticationMetadataProvider",
                        AUTH + "authentication.provider.LocalAuthenticationMetadataProvider")
                .brokerKey(
                        "authorizationMetadataProvider",
                        AUTH + "authorization.provider.LocalAuthorizationMetadataProvider")
                .brokerKey(
                        "innerClientAuthenticationCredentials",
                        "{\"accessKey\":\"inner\",\"secretKey\":\"of-brokers\"}")
                .brokerKey("initAuthenticationUser", "{\"username\":\"alice\",\"password\":\"of-alice\"}")
                .start()) {
            AdminTool admin = new AdminTool(
                            Checkout.NEWEST_RELEASE,
                            cluster.folder(),
                            cluster.nameServer().address())
                    .signingAs("alice", "of-alice");
            Broker first = cluster.master();
            Broker second = cluster.brokers().stream()
                    .filter(broker -> broker != first)
                    .findFirst()
                    .orElseThrow();
            admin.run("createUser", "-b", first.address(), "-u", "bob", "-p", "of-bob", "-t", "Normal");
            admin.run("updateTopic", "-b", first.address(), "-t", "orders", "-r", "1", "-w", "1");
            send(cluster, admin, "before");
            awaitOutput(cluster, admin, "bob", "listUser", "-b", second.address());

            AgentFailover.killMaster(cluster);
            first.use(BrokerKind.UNMODIFIED);
            first.start();
            cluster.awaitAllInSync();
            AgentFailover.killMaster(cluster);
            second.start();
            cluster.awaitAllInSync();

            // The agent also replicates from a master that rejects the agents' requests.
            admin.run("updateTopic", "-b", first.address(), "-t", "later");
            send(cluster, admin, "after");
            awaitOutput(cluster, admin, "bob", "listUser", "-b", second.address());
            cluster.await("the slave has the new topic", 60, () -> Files.readString(
                            second.store().resolve("config/topics.json"))
                    .contains("\"later\""));
            String read = admin.run("printMsg", "-t", "orders");
            assertTrue(read.contains("BODY: before") && read.contains("BODY: after"), read);
        }
    }

    private static void send(TestCluster cluster, AdminTool admin, String body) {
        awaitOutput(cluster, admin, "SEND_OK", "sendMessage", "-t", "orders", "-p", body);
    }

    private static void awaitOutput(
            TestCluster cluster, AdminTool admin, String text, String command, String... options) {
        cluster.await(
                command + " prints " + text, 60, () -> admin.run(command, options), output -> output.contains(text));
    }
}
