package io.mqcontroller.it.scenario.security;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.fault.WallClocks;
import io.mqcontroller.it.fixtures.Rejections;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.process.Placement;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Approaches a cluster without security settings from a machine that no file names, two days after the installation. The test itself runs
 * on that machine, and the operator on a controller's. The last two tests end the machine's exclusion, so the order matters.
 */
@NullMarked
@Tag("network")
@Tag("exclusive")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ForeignMachineIT {
    private static final Host FOREIGN = Host.HUB;
    private static final String GROUP = TestCluster.GROUP;
    private static final Pattern TERM = Pattern.compile("\"term\" : \\d+");

    /** Of RocketMQ's replication protocol. */
    private static final int STATE_HANDSHAKE = 1;

    private static final int STATE_SHUTDOWN = 4;

    private final Network network = Network.open();
    private final WallClocks clocks = new WallClocks();
    private TestCluster cluster;

    @BeforeAll
    void installAndLetTwoDaysPass() {
        Placement settable = clocks.on(network.hostForEach());
        cluster = TestCluster.of("foreign")
                .defaults()
                .brokers(2)
                .longTimeouts()
                .placement(name -> name.matches("n\\d") ? settable.hostOf(name) : network.host(name))
                .untrustedHub()
                .start();
        cluster.controllers().nodes().forEach(node -> clocks.set(node.host(), Duration.ofDays(2)));
    }

    @AfterAll
    void stop() {
        try (network;
                clocks) {
            if (cluster != null) {
                cluster.close();
            }
        }
    }

    @Test
    @Order(1)
    void itGetsMetricsProbesAndLookUps() throws IOException {
        for (ControllerNode node : cluster.controllers().nodes()) {
            for (String path : List.of("/metrics", "/livez", "/readyz", "/healthz")) {
                cluster.await(node.id() + " serves " + path, 30, () -> node.httpStatus(path) == 200);
            }
        }
        try (ControllerClient client = cluster.controllers().connectToLeader()) {
            assertEquals(
                    cluster.master().address(),
                    client.replicaInfo(GROUP).fields().get("masterAddress"));
        }
        String printed = mqadmin().run("getSyncStateSet", "-a", leader().address(), "-b", GROUP);
        assertTrue(printed.contains(cluster.master().address()), printed);
    }

    @Test
    @Order(2)
    void itReadsNothingElse() {
        Path snapshot = cluster.folder().resolve("stolen-snapshot");
        assertAll(
                () -> assertRejected("snapshot", "save", snapshot.toString()),
                () -> assertFalse(Files.exists(snapshot)),
                () -> assertRejected("config", "show"),
                () -> assertRejected("events"),
                () -> assertRejected("status"),
                this::assertBundleHasOnlyRejections,
                () -> Rejections.assertUntrusted(
                        FOREIGN, mqadmin().run("getControllerConfig", "-a", leader().address())));
        for (ControllerNode node : cluster.controllers().nodes()) {
            for (String path : List.of("/api/v1/state", "/api/v1/group", "/api/v1/places")) {
                assertEquals(403, node.httpStatus(path), path);
                Rejections.assertUntrusted(FOREIGN, node.httpError(path));
            }
        }
    }

    @Test
    @Order(3)
    void itsControllerNeitherJoinsNorDisturbsTheQuorum() {
        List<String> terms = terms();
        ControllerNode leader = leader();
        String member = cluster.controllers().followerOf(leader).id();
        try (ControllerNode newcomer = startForeignController("n9");
                ControllerNode impostor = startForeignController(member)) {
            cluster.await("the newcomer runs", 60, () -> newcomer.httpStatus("/livez") == 200);
            assertRejected("node", "add", "n9", "--address", newcomer.address());
            cluster.await(
                    "the impostor logs its rejection",
                    30,
                    () -> impostor.process().lines().stream()
                            .anyMatch(line -> Rejections.saysUntrusted(FOREIGN, line)));

            assertFalse(newcomer.isReady() || impostor.isReady());
            assertFalse(operate("node", "list").contains(FOREIGN.address()));
            assertEquals(terms, terms());
            assertEquals(leader, leader());
            assertTrue(cluster.controllers().isReady(), cluster::describe);
        }
    }

    @Test
    @Order(4)
    void itChangesNothing() {
        GroupView before = cluster.awaitAllInSync();
        String configuration = operate("config", "show");
        String leader = leader().address();
        String slave = Long.toString(slave().id().orElseThrow());
        assertAll(
                () -> assertMqadminRejected(
                        "updateControllerConfig", "-a", leader, "-k", "enableElectUncleanMaster", "-v", "true"),
                () -> assertMqadminRejected(
                        "electMaster", "-a", leader, "-c", Broker.CLUSTER, "-bn", GROUP, "-b", slave),
                () -> assertRejected("config", "set", TestCluster.TRUSTED_HOSTS, FOREIGN.address()),
                () -> assertRejected("group", "admit", GROUP, FOREIGN.address()),
                () -> assertRejected("group", "switchover", GROUP),
                () -> assertRejected("pause", "--for", "1h", "--reason", "test"),
                () -> assertRejected("node", "remove", "n2", "--yes"),
                () -> assertRejected("group", "clean", GROUP, "--all", "--include-living", "--yes"));
        assertEquals(configuration, operate("config", "show"));
        assertEquals(before, cluster.awaitAllInSync());
    }

    @Test
    @Order(5)
    void itsBrokersCannotTakeAReplicasId() throws IOException {
        GroupView before = cluster.awaitAllInSync();
        Broker master = cluster.master();
        Broker slave = slave();
        // An id is easiest to take while its owner is down.
        slave.process().terminate(60);
        try {
            assertCannotPoseAs(slave, BrokerKind.UNMODIFIED);
            assertCannotPoseAs(slave, BrokerKind.WITH_AGENT);
            assertEquals(STATE_SHUTDOWN, responseToHandshake(master, slave.id().orElseThrow()));
        } finally {
            slave.start();
        }
        GroupView after = cluster.awaitAllInSync();
        assertEquals(before.addresses(), after.addresses());
        assertEquals(before.masterEpoch(), after.masterEpoch());
    }

    @Test
    @Order(6)
    void anAgentThatMovesWithItsStoreIsAccepted() {
        Broker slave = slave();
        long id = slave.id().orElseThrow();
        slave.process().terminate(60);
        slave.moveTo(network.host("new-address"));
        slave.start();

        cluster.awaitGroup(
                "the replica has its new address",
                90,
                view -> slave.address().equals(view.addresses().get(id)));
        cluster.awaitAllInSync();
        try (Load workload = Load.start(cluster)) {
            workload.finishAndCheck();
        }
        cluster.awaitSameLog(slave, cluster.master(), 60);
    }

    @Test
    @Order(7)
    void itsBrokerWaitsUntilItIsAdmitted() {
        GroupView before = cluster.awaitAllInSync();
        Broker plain = cluster.add(Map.of());
        plain.moveTo(FOREIGN);
        plain.start();

        Rejections.awaitNotAdmitted(cluster, plain);
        cluster.await(
                "the status lists the host",
                30,
                () -> mqctl(operator(), "status").output(),
                status -> status.contains(FOREIGN.address()));
        assertTrue(plain.id().isEmpty(), cluster::describe);
        assertEquals(0, plain.commitLog().end());
        assertEquals(before.addresses(), cluster.group().orElseThrow().addresses());

        operate("group", "admit", GROUP, FOREIGN.address());
        cluster.awaitAllInSync();
        cluster.awaitSameLog(plain, cluster.master(), 60);
        // A replica's host is no operator.
        assertRejected("group", "switchover", GROUP);
    }

    @Test
    @Order(8)
    void trustedHostsMakesItAnOperator() {
        operate("config", "set", TestCluster.TRUSTED_HOSTS, FOREIGN.address());

        for (ControllerNode node : cluster.controllers().nodes()) {
            cluster.await(node.id() + " serves the console's data", 30, () -> node.httpStatus("/api/v1/state") == 200);
        }
        Path snapshot = cluster.folder().resolve("snapshot");
        OperatorCommand.Result saved = mqctl(stranger(), "snapshot", "save", snapshot.toString());
        assertEquals(0, saved.exitCode(), saved::toString);
        assertTrue(Files.exists(snapshot));
    }

    /** Its file has the cluster's name and members, with this machine's address under the given id. */
    private ControllerNode startForeignController(String id) {
        ControllerNode node = new ControllerNode(
                ControllerKind.OURS, id, FOREIGN, cluster.folder().resolve("foreign"));
        List<ControllerNode> peers = new ArrayList<>(cluster.controllers().nodes());
        boolean replaces = peers.removeIf(member -> member.id().equals(id));
        peers.add(node);
        node.start(
                Checkout.NEWEST_RELEASE,
                peers,
                Map.of("controllerInitialClusterState", replaces ? "new" : "existing"),
                "-Xms64m -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1");
        return node;
    }

    /** The identity file has only the names and the id, which any look-up reveals. */
    private void assertCannotPoseAs(Broker replica, BrokerKind kind) throws IOException {
        Map<String, String> keys = Map.of(
                "brokerName", GROUP,
                "controllerAddr", cluster.controllers().addresses(),
                "namesrvAddr", cluster.nameServer().address());
        try (Broker impostor =
                Broker.withDefaults(replica.release(), FOREIGN, "impostor-" + kind, cluster.folder(), keys)) {
            impostor.use(kind);
            Files.createDirectories(impostor.store());
            Files.copy(
                    replica.store().resolve("brokerIdentity"), impostor.store().resolve("brokerIdentity"));
            impostor.start();
            Rejections.awaitNotAdmitted(cluster, impostor);
            assertEquals(0, impostor.commitLog().end());
        }
    }

    /** Begins replication as the slave with this id, without asking a controller. Returns the state in the master's response. */
    private static int responseToHandshake(Broker master, long id) throws IOException {
        try (Socket socket = new Socket(master.host().address(), master.port() + 1)) {
            socket.setSoTimeout((int) Patience.of(20).toMillis());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(STATE_HANDSHAKE);
            out.writeInt(0); // No flags.
            out.writeLong(id);
            return new DataInputStream(socket.getInputStream()).readInt();
        }
    }

    /** The command succeeds with whatever it could collect, because it is meant for clusters in trouble. */
    private void assertBundleHasOnlyRejections() throws IOException {
        Path bundle = cluster.folder().resolve("bundle.zip");
        Rejections.assertUntrusted(
                FOREIGN,
                mqctl(stranger(), "debug", "bundle", "--to", bundle.toString()).errors());
        try (ZipFile zip = new ZipFile(bundle.toFile())) {
            assertEquals(
                    // One for each controller, and one for the brokers.
                    List.of("missing.txt", "missing.txt", "missing.txt", "missing.txt"),
                    zip.stream()
                            .map(entry -> Path.of(entry.getName()))
                            .filter(name -> name.getNameCount() > 1)
                            .map(name -> name.getName(1).toString())
                            .toList());
        }
    }

    private void assertRejected(String... command) {
        Rejections.assertUntrusted(FOREIGN, mqctl(stranger(), command));
    }

    private void assertMqadminRejected(String command, String... options) {
        Rejections.assertUntrusted(FOREIGN, mqadmin().run(command, options));
    }

    /** Runs a command that must succeed on a controller's machine, and returns its output. */
    private String operate(String... command) {
        OperatorCommand.Result result = mqctl(operator(), command);
        assertEquals(0, result.exitCode(), result::toString);
        return result.output();
    }

    private static OperatorCommand.Result mqctl(OperatorCommand from, String... command) {
        return from.run(Stream.concat(Stream.of("--timeout=" + Patience.of(10).toSeconds() + "s"), Stream.of(command))
                .toArray(String[]::new));
    }

    private OperatorCommand stranger() {
        return new OperatorCommand(cluster.folder(), cluster.controllers().addresses());
    }

    private OperatorCommand operator() {
        return stranger().on(network.host("n0"));
    }

    private AdminTool mqadmin() {
        return new AdminTool(
                Checkout.NEWEST_RELEASE, cluster.folder(), cluster.nameServer().address());
    }

    private List<String> terms() {
        List<String> terms = TERM.matcher(operate("status", "-o", "json"))
                .results()
                .map(MatchResult::group)
                .toList();
        assertFalse(terms.isEmpty());
        return terms;
    }

    private ControllerNode leader() {
        return cluster.controllers().awaitLeader();
    }

    private Broker slave() {
        Broker master = cluster.master();
        return cluster.brokers().stream()
                .filter(broker -> broker != master)
                .findFirst()
                .orElseThrow();
    }
}
