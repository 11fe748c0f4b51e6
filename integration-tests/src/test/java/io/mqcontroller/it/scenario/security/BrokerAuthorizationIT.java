package io.mqcontroller.it.scenario.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.fixtures.ApplicationClient;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.remoting.RemotingFrame;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Runs a group whose brokers authenticate and authorize every request, those between agents too. */
class BrokerAuthorizationIT {
    private static final String AUTH = "org.apache.rocketmq.auth.";
    private static final int SUCCESS = 0;
    private static final int SYSTEM_ERROR = 1;
    private static final int NO_PERMISSION = 16;
    private static final int VIEW_MESSAGE = 33;
    private static final int CREATE_USER = 3001;
    private static final int CREATE_ACL = 3006;
    private static final int BORN_HOST_AT = 48;
    /** Where applications connect from; the brokers are at 127.0.0.1. */
    private static final String OUTSIDE = "127.0.0.2";

    private static final ApplicationClient OPERATOR = new ApplicationClient(OUTSIDE, "operator", "of-operator");
    private static final ApplicationClient ALLOWED = new ApplicationClient(OUTSIDE, "outside", "of-outside");

    @Test
    void messagesAndUsersSurviveFailoversBetweenBrokersOfBothKinds() throws Exception {
        try (TestCluster cluster = TestCluster.of("authorization")
                .longTimeouts()
                .controllers(1)
                .agents(2)
                .brokerKey("allAckInSyncStateSet", "true")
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
                .brokerKey("initAuthenticationUser", "{\"username\":\"operator\",\"password\":\"of-operator\"}")
                .start()) {
            AdminTool admin = new AdminTool(
                            Checkout.NEWEST_RELEASE,
                            cluster.folder(),
                            cluster.nameServer().address())
                    .signingAs("operator", "of-operator");
            Broker first = cluster.master();
            Broker second = slaveOf(cluster);
            admin.run("updateTopic", "-b", first.address(), "-t", "orders", "-r", "1", "-w", "1");
            send(cluster, admin, "before");
            ApplicationClient denied = new ApplicationClient(OUTSIDE, "inside", "of-inside");
            allowToSend(first, denied, "127.0.0.1");
            allowToSend(first, ALLOWED, OUTSIDE);
            cluster.await(
                    "the slave has the rules",
                    60,
                    () -> ALLOWED.send(second, "no master").code() != NO_PERMISSION);

            assertOnlyAgentsAreServed(cluster, ALLOWED, OPERATOR);
            assertReplicationIsClosed(first, second);
            assertForwardingKeepsTheVerdicts(cluster, denied);

            // The switchover and the failover have made the first broker master again.
            second.use(BrokerKind.UNMODIFIED);
            second.start();
            cluster.awaitAllInSync();
            AgentFailover.killMaster(cluster);
            first.start();
            cluster.awaitAllInSync();

            // The agent also replicates from a master that rejects the agents' requests.
            admin.run("updateTopic", "-b", second.address(), "-t", "later");
            send(cluster, admin, "after");
            assertNotEquals(
                    SUCCESS,
                    ALLOWED.repeat(second, 0, ApplicationClient.SEND_FIELDS, "repeated")
                            .code());
            awaitOutput(cluster, admin, "outside", "listUser", "-b", first.address());
            cluster.await(
                    "the slave has the new topic",
                    60,
                    () -> Files.readString(first.store().resolve("config/topics.json"))
                            .contains("\"later\""));
            String read = admin.run("printMsg", "-t", "orders");
            assertTrue(
                    read.contains("BODY: before") && read.contains("BODY: after") && !read.contains("BODY: repeated"),
                    read);
        }
    }

    /** As ACL 1.0 is usually set up: the brokers have no credentials, and their address is in the global allow-list. */
    @Test
    void theAllowListOfAcl1ServesTheBrokersAndNoClient() throws Exception {
        try (TestCluster cluster = TestCluster.of("acl-1")
                .longTimeouts()
                .version("5.3.0")
                .controllers(1)
                .agents(2)
                .brokerKey("aclEnable", "true")
                .prepare()) {
            for (String home : List.of("home-broker-1", "home-broker-2")) {
                Files.writeString(
                        Files.createDirectories(cluster.folder().resolve(home + "/conf"))
                                .resolve("plain_acl.yml"),
                        """
                        globalWhiteRemoteAddresses:
                          - 127.0.0.1
                        accounts:
                          - accessKey: outside
                            secretKey: of-outside
                            admin: false
                            defaultTopicPerm: PUB
                          - accessKey: operator
                            secretKey: of-operator
                            admin: true
                        """);
            }
            cluster.heal();
            assertEquals(
                    SUCCESS, ALLOWED.send(cluster.master(), "makes the topic").code());

            assertOnlyAgentsAreServed(cluster, ALLOWED, OPERATOR);
            assertForwardingKeepsTheVerdicts(cluster, new ApplicationClient(OUTSIDE, "", ""));
        }
    }

    private static Broker slaveOf(TestCluster cluster) {
        Broker master = cluster.master();
        return cluster.brokers().stream()
                .filter(broker -> broker != master)
                .findFirst()
                .orElseThrow();
    }

    private static void allowToSend(Broker master, ApplicationClient client, String from) throws Exception {
        String user = "{\"username\":\"%s\",\"password\":\"%s\",\"userType\":\"Normal\"}"
                .formatted(client.user(), client.secret());
        assertEquals(
                SUCCESS,
                OPERATOR.call(master, CREATE_USER, Map.of("username", client.user()), user)
                        .code());
        String acl = """
                {"subject":"User:%s","policies":[{"entries":[
                  {"resource":"Topic:orders","actions":["Pub"],"decision":"Allow","sourceIps":["%s"]}]}]}
                """.formatted(client.user(), from);
        assertEquals(
                SUCCESS,
                OPERATOR.call(master, CREATE_ACL, Map.of("subject", "User:" + client.user()), acl)
                        .code());
    }

    private static void assertOnlyAgentsAreServed(TestCluster cluster, ApplicationClient... clients) throws Exception {
        for (Broker broker : cluster.brokers()) {
            for (ApplicationClient client : clients) {
                for (int code = 19_000; code <= 19_099; code++) {
                    RemotingFrame response = client.call(broker, code, Map.of("from", "0", "length", "4096"), "");
                    assertEquals(NO_PERMISSION, response.code(), client.user() + " " + code + ": " + response.remark());
                }
            }
        }
    }

    /** The slave's own machine cannot replicate in its name either, because the slave is known to authenticate. */
    private static void assertReplicationIsClosed(Broker master, Broker slave) throws Exception {
        byte[] handshake = ByteBuffer.allocate(16)
                .putInt(1)
                .putInt(0)
                .putLong(slave.id().orElseThrow())
                .array();
        try (Socket socket = new ApplicationClient("127.0.0.1", "", "").connect(master, master.port() + 1)) {
            socket.getOutputStream().write(handshake);
            socket.getOutputStream().write(new byte[64]);
            assertEquals(40, socket.getInputStream().readNBytes(41).length, "a challenge and a rejection");
        }
        assertTrue(master.hasLogged("agent: rejected replica"));
    }

    /** Through the relay after a switchover, and through the companion after the next master is killed. */
    private static void assertForwardingKeepsTheVerdicts(TestCluster cluster, ApplicationClient denied)
            throws Exception {
        Broker first = cluster.master();
        Broker second = slaveOf(cluster);
        int rejection = denied.send(first, "denied").code();
        assertNotEquals(SUCCESS, rejection);

        OperatorCommand mqctl = new OperatorCommand(
                cluster.folder(), cluster.controllers().addresses().replace(';', ','));
        String to = Long.toString(second.id().orElseThrow());
        cluster.await(
                "the switchover",
                60,
                () -> mqctl.run("group", "switchover", TestCluster.GROUP, "--to", to)
                                .exitCode()
                        == 0);
        assertEquals(rejection, denied.send(first, "denied").code());
        assertStoredAsFromOutside(cluster, first, second);
        assertARepetitionIsAuthorizedAndJoinsItsCopy(second, denied);

        cluster.awaitAllInSync();
        List<ProcessHandle> withCompanion = second.processes();
        try {
            AgentFailover.killMaster(cluster);
            assertStoredAsFromOutside(cluster, second, first);
            assertEquals(rejection, denied.send(second, "denied").code());
        } finally {
            // An unmodified successor could not take the port back.
            withCompanion.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static void assertARepetitionIsAuthorizedAndJoinsItsCopy(Broker master, ApplicationClient denied)
            throws Exception {
        Map<String, String> fields = new HashMap<>(ApplicationClient.SEND_FIELDS);
        fields.put("properties", "UNIQ_KEY\1repeated");
        long offset;
        try (Socket connection = ALLOWED.connect(master, master.port())) {
            String id = ALLOWED.send(connection, fields, "once").fields().get("msgId");
            offset = Long.parseLong(id.substring(16), 16);

            RemotingFrame joined = ALLOWED.repeat(connection, offset, fields, "once");
            assertEquals(SUCCESS, joined.code(), joined.remark());
            assertEquals(id, joined.fields().get("msgId"));
        }

        // The first attempt may be stored, so the verdict is only the reason of an unknown outcome.
        RemotingFrame rejected = denied.repeat(master, offset, fields, "once");
        assertEquals(SYSTEM_ERROR, rejected.code());
        String verdict = denied.send(master, "denied").remark();
        assertTrue(rejected.remark().endsWith("its repetition failed: " + verdict), rejected.remark());
    }

    private static void assertStoredAsFromOutside(TestCluster cluster, Broker through, Broker master) throws Exception {
        RemotingFrame sent = cluster.await(
                        "a forwarded message is stored",
                        30,
                        () -> trySend(through),
                        response -> response.map(RemotingFrame::code).equals(Optional.of(SUCCESS)))
                .orElseThrow();
        String offset = Long.toString(Long.parseLong(sent.fields().get("msgId").substring(16), 16));
        byte[] message = OPERATOR.call(
                        master, VIEW_MESSAGE, Map.of("topic", ApplicationClient.TOPIC, "offset", offset), "")
                .body();
        assertEquals(
                OUTSIDE,
                InetAddress.getByAddress(Arrays.copyOfRange(message, BORN_HOST_AT, BORN_HOST_AT + 4))
                        .getHostAddress());
    }

    private static Optional<RemotingFrame> trySend(Broker broker) throws GeneralSecurityException {
        try {
            return Optional.of(ALLOWED.send(broker, "forwarded"));
        } catch (IOException noMasterYet) {
            return Optional.empty();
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
