package io.mqcontroller.it.scenario.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.fixtures.ReplicationCapture;
import io.mqcontroller.it.fixtures.Stranger;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Upgrades an older build that enforces authentication, and downgrades it again, node by node and under load. The Raft term changes only
 * when the leader is stopped, and the master only at the requested switchovers. {@code .ci/nightly} provides the older build;
 * {@code -Dit.previous=DIRECTORY} names another.
 */
class SecuredUpgradeIT {
    private static final String BROKERS = "{\"accessKey\":\"inner\",\"secretKey\":\"of-all-brokers\"}";
    private static final Product PREVIOUS = Product.previous();
    private static final Pattern TERM = Pattern.compile("\"term\" : (\\d+)");

    private TestCluster cluster;

    /**
     * Takes a group from plaintext to enforced TLS and back, by rolling restarts. On the way each build hands over to the other.
     */
    @Test
    @Tag("exclusive")
    void aGroupGetsToEncryptedReplicationAndBack() throws IOException {
        TestCluster.Builder builder = ReferenceCluster.recommended()
                .explicitDurability(2)
                .brokerKey("failUnconfirmedSends", "true")
                .controllers(1)
                .longTimeouts()
                .brokerKey("replicationTls", "off")
                .brokerKey("relaySendsAtStopMillis", AgentFailover.RELAY_AT_STOP_MS);
        List<String> options = new ArrayList<>(ShortTimers.CLIENTS);
        options.addAll(ReferenceApplication.RECOMMENDED_SETTINGS);
        try (ReferenceCluster mixed = ReferenceCluster.startSecured(builder, secured -> {
                    secured.servers().brokers().forEach(broker -> broker.use(PREVIOUS));
                    secured.servers().heal();
                });
                ReplicationCapture capture = new ReplicationCapture(mixed.servers(), "plaintext");
                ReferenceApplication application = mixed.startApplication("shop", options)) {
            cluster = mixed.servers();
            application.awaitBalanced();
            application.awaitEachKind();
            long beganMs = System.currentTimeMillis();
            assertTrue(update(mixed, "enforcing", 4).contains("does not encrypt replication"));
            assertTrue(capture.finish().bodies() > 0);

            roll(mixed, application, Product.underTest(), "permissive");
            update(mixed, "enforcing", 0);
            roll(mixed, application, Product.underTest(), "enforcing");
            assertTrue(mixed.mqctl("group", "describe", cluster.groupName()).contains("every replica enforces"));
            assertTrue(update(mixed, "off", 4).contains("enforces TLS"));
            roll(mixed, application, Product.underTest(), "permissive");
            roll(mixed, application, PREVIOUS, "permissive");

            // A retry can repeat a message.
            assertEquals(
                    List.of(),
                    application.finish().violations(Rule.DELIVERY).stream()
                            .filter(found -> found.rule() != Rule.REPEATED)
                            .filter(found -> found.rule() != Rule.FAILED_SEND || found.atMs() >= beganMs)
                            .toList());
            application.awaitEachKind();
            Report.line(
                    "to encrypted replication and back: " + application.sends().size() + " sends");
        }
    }

    private String update(ReferenceCluster mixed, String mode, int exitCode) throws IOException {
        Path controller = Files.writeString(
                cluster.folder().resolve("c.conf"),
                Files.readAllLines(cluster.folder().resolve("secured/controller-n0/controller.conf")).stream()
                        .filter(line -> line.startsWith("controllerDLeger"))
                        .collect(Collectors.joining("\n")));
        Path broker = Files.writeString(
                cluster.folder().resolve("b.conf"), "brokerName=" + cluster.groupName() + "\nreplicationTls=" + mode);
        return mixed.mqctl(
                        exitCode,
                        "security",
                        "update",
                        "-c",
                        controller.toString(),
                        "--broker",
                        broker.toString(),
                        "--out",
                        cluster.folder().resolve("secured").toString())
                .toString();
    }

    private void roll(ReferenceCluster mixed, ReferenceApplication application, Product release, String mode) {
        Broker master = cluster.master();
        List<Broker> order = new ArrayList<>(mixed.slaves());
        order.add(master);
        for (Broker broker : order) {
            if (broker == master) {
                switchOver(mixed, order.get(0), application);
            }
            broker.process().terminate(60);
            mixed.awaitContinuesWithout(broker);
            broker.use(release);
            broker.configure("replicationTls", mode);
            broker.start();
            cluster.awaitAllInSync();
        }
    }

    private void switchOver(ReferenceCluster mixed, Broker successor, ReferenceApplication application) {
        GroupView before = cluster.awaitAllInSync();
        mixed.mqctl(
                "group",
                "switchover",
                cluster.groupName(),
                "--to=" + successor.id().orElseThrow());
        application.awaitFlow();
        assertEquals(before.masterEpoch() + 1, cluster.awaitAllInSync().masterEpoch(), cluster::describe);
        assertEquals(successor, cluster.master());
    }

    @Test
    void noElectionHappensThatNobodyAskedFor() throws IOException {
        try (TestCluster prepared = TestCluster.of("secured-upgrade")
                .longTimeouts()
                .version("5.5.0")
                .agents(2)
                .brokerKey("allAckInSyncStateSet", "true")
                .brokerKey("relaySendsAtStopMillis", AgentFailover.RELAY_AT_STOP_MS)
                .brokerKey("useTLS", "true")
                .brokerKey("innerClientAuthenticationCredentials", BROKERS)
                .brokerKey(
                        "authenticationMetadataProvider",
                        "org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider")
                .controllerKey("authenticationEnabled", "true")
                .controllerKey("innerClientAuthenticationCredentials", BROKERS)
                .controllerKey("initAuthenticationUser", "{\"username\":\"alice\",\"password\":\"of-alice\"}")
                // The test reads the group with these requests.
                .controllerKey("authenticationWhitelist", "1004,1005,1006")
                .prepare()) {
            cluster = prepared;
            cluster.controllers().nodes().forEach(node -> node.use(PREVIOUS));
            cluster.brokers().forEach(broker -> broker.use(PREVIOUS));
            cluster.heal();
            try (Load workload = Load.start(cluster, Client.producer(100, 2_000))) {
                cluster.await("authentication is enforced", 60, () -> rejectsStrangers(leader()));
                GroupView before = cluster.awaitAllInSync();
                restartControllers(Product.underTest(), workload);
                restartBrokers(Product.underTest(), workload, before);
                cluster.await("authentication is enforced", 60, () -> rejectsStrangers(leader()));

                restartBrokers(PREVIOUS, workload, cluster.awaitAllInSync());
                restartControllers(PREVIOUS, workload);
                assertEquals(before.masterEpoch() + 2, cluster.awaitAllInSync().masterEpoch(), cluster::describe);
                cluster.await("authentication is enforced", 60, () -> rejectsStrangers(leader()));
                workload.finishAndCheck();
            }
        }
    }

    /** A follower goes first and last, so that each build leads the other or follows it. */
    private void restartControllers(Product release, Load workload) {
        List<ControllerNode> left = new ArrayList<>(cluster.controllers().nodes());
        restart(release, cluster.controllers().followerOf(leader()), left, workload);
        restart(release, leader(), left, workload);
        restart(release, left.get(0), left, workload);
    }

    private void restart(Product release, ControllerNode node, List<ControllerNode> left, Load workload) {
        long expectedTerm = term() + (node == leader() ? 1 : 0);
        node.process().terminate(30);
        node.use(release);
        cluster.controllers().start(node);
        assertTrue(left.remove(node), node.id() + " was restarted before");
        cluster.await("all controllers are ready", 60, cluster.controllers()::isReady);
        workload.awaitMore(100);
        assertEquals(expectedTerm, term(), cluster::describe);
    }

    private void restartBrokers(Product release, Load workload, GroupView before) {
        Broker master = cluster.master();
        Broker slave = cluster.brokers().get(1 - cluster.brokers().indexOf(master));
        restart(release, slave, workload);
        assertEquals(before.masterEpoch(), cluster.awaitAllInSync().masterEpoch(), cluster::describe);

        cluster.await(
                "the switchover is done",
                60,
                () -> mqctl(
                                        "group",
                                        "switchover",
                                        TestCluster.GROUP,
                                        "--to",
                                        Long.toString(slave.id().orElseThrow()))
                                .exitCode()
                        == 0);
        cluster.awaitAllInSync();
        workload.awaitMore(100);
        restart(release, master, workload);
        assertEquals(before.masterEpoch() + 1, cluster.awaitAllInSync().masterEpoch(), cluster::describe);
        assertEquals(slave, cluster.master());
    }

    private void restart(Product release, Broker broker, Load workload) {
        broker.process().terminate(60);
        broker.use(release);
        broker.start();
        cluster.awaitAllInSync();
        workload.awaitMore(100);
    }

    private ControllerNode leader() {
        return cluster.controllers().awaitLeader();
    }

    private long term() {
        OperatorCommand.Result status = mqctl("status", "-o", "json");
        return TERM.matcher(status.output())
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .max()
                .orElseThrow(() -> new AssertionError(status));
    }

    private OperatorCommand.Result mqctl(String... words) {
        List<String> command = new ArrayList<>(
                List.of("-c", cluster.folder().resolve("controllers/n0.conf").toString()));
        command.addAll(List.of(words));
        return new OperatorCommand(cluster.folder(), "").run(command.toArray(String[]::new));
    }

    /** The request names no group, so it changes nothing while it is still served. */
    private static boolean rejectsStrangers(ControllerNode node) throws IOException {
        try (ControllerClient stranger = new ControllerClient(node.address())) {
            return stranger.elect(Broker.CLUSTER, "no-such-group", 1, true).code() == Stranger.NO_PERMISSION;
        }
    }
}
