package io.mqcontroller.it.scenario.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fixtures.Stranger;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster is closed while it works: who belongs to it notices nothing, and who does not can do nothing any more. */
@Tag("exclusive")
class SecurityIT {
    private static final String BROKERS = "{\"accessKey\":\"inner\",\"secretKey\":\"of-all-brokers\"}";
    /** By which this test looks at groups. */
    private static final String LOOKING = "1004,1005,1006";

    private final Path folder = Folders.temporary("security");
    private final Path tlsFile = folder.resolve("tls.properties");

    @Test
    void aClusterIsClosedUnderLoadWithoutAnElection() throws IOException {
        Files.writeString(tlsFile, "# nothing yet\n");
        try (TestCluster cluster = TestCluster.of("security")
                .agents(1)
                .brokerKey("allAckInSyncStateSet", "true")
                .brokerKey("useTLS", "true")
                .brokerKey("innerClientAuthenticationCredentials", BROKERS)
                .brokerKey(2, "innerClientAuthenticationCredentials", BROKERS.replace("brokers", "others"))
                .brokerKey(
                        "authenticationMetadataProvider",
                        "org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider")
                .controllerKey("tls.config.file", tlsFile.toString())
                .controllerKey("innerClientAuthenticationCredentials", BROKERS)
                .controllerKey("initAuthenticationUser", "{\"username\":\"alice\",\"password\":\"of-alice\"}")
                .controllerKey("authenticationWhitelist", LOOKING)
                .start()) {
            // Both take seconds, and the restart mostly waits.
            CompletableFuture<Path> certificates = CompletableFuture.supplyAsync(() -> makeCertificates(cluster));
            aBrokerThatWouldBeShutOutIsNamedAndMended(cluster);
            certificates.join();
            GroupView before = cluster.awaitAllInSync();
            assertEquals(cluster.brokers().get(0), cluster.master(), "the broker with the agent is master");
            try (Load workload = Load.start(cluster)) {
                requireLogins(cluster);
                cluster.await("strangers are refused", 60, () -> strangersElectionIsRefused(cluster));
                assertEquals(
                        Set.of("hello", "1004", "1005", "1006"),
                        Stranger.served(cluster.controllers().awaitLeader().address()),
                        "what a stranger may ask: what was opened for this test");
                onlyOperatorsChangeAnything(cluster);
                encryptEverything(cluster, certificates.join());
                cluster.await("nobody is served without TLS", 30, () -> isClosedToPlain(cluster));
                transferLeadershipRepeatedly(cluster, workload);
                workload.awaitMore(100);
                workload.finishAndCheck();
            }
            // The test itself is served again.
            Files.writeString(tlsFile, Files.readString(tlsFile).replace("enforcing", "permissive"));
            GroupView after = cluster.awaitAllInSync();
            assertEquals(
                    before.masterEpoch(),
                    after.masterEpoch(),
                    () -> "an unrequested election\n" + events(cluster) + cluster.describe());
            cluster.master().process().kill();
            cluster.awaitGroup(
                    "the slave takes over",
                    30,
                    view -> view.masterEpoch() > before.masterEpoch()
                            && view.master().isPresent()
                            && !view.master().equals(before.master()));
        } finally {
            Folders.delete(folder);
        }
    }

    private void aBrokerThatWouldBeShutOutIsNamedAndMended(TestCluster cluster) {
        OperatorCommand tool =
                new OperatorCommand(folder, cluster.controllers().awaitLeader().address());
        OperatorCommand.Result check = tool.run("security", "check");
        assertEquals(1, check.exitCode(), check.toString());
        assertTrue(check.output().contains("wrong secret for inner"), check.toString());
        Broker stranger = cluster.brokers().get(1);
        stranger.process().terminate(60);
        stranger.configure("innerClientAuthenticationCredentials", BROKERS);
        stranger.start();
    }

    private static void requireLogins(TestCluster cluster) {
        ControllerCluster controllers = cluster.controllers();
        controllers.configure("authenticationEnabled", "true");
        for (ControllerNode node : controllers.nodes()) {
            node.process().terminate(30);
            controllers.start(node);
            cluster.await("all are ready", 30, controllers::isReady);
        }
    }

    private static boolean strangersElectionIsRefused(TestCluster cluster) throws IOException {
        GroupView group = cluster.group().orElseThrow();
        try (ControllerClient stranger =
                new ControllerClient(cluster.controllers().awaitLeader().address())) {
            // Of the master, so that it changes nothing while everybody is served.
            return stranger.elect(
                                    "DefaultCluster",
                                    TestCluster.GROUP,
                                    group.master().getAsLong(),
                                    true)
                            .code()
                    == Stranger.NO_PERMISSION;
        }
    }

    private void onlyOperatorsChangeAnything(TestCluster cluster) {
        String leader = cluster.controllers().awaitLeader().address();
        OperatorCommand tool = new OperatorCommand(folder, leader);
        OperatorCommand.Result stranger = tool.run("drain", "--machine", "10.0.0.1");
        assertEquals(4, stranger.exitCode(), stranger.toString());
        assertTrue(stranger.errors().contains("needs the role operator"), stranger.toString());
        String own = cluster.folder().resolve("controllers/n0.conf").toString();
        OperatorCommand.Result status = tool.run("-c", own, "security");
        assertEquals(0, status.exitCode(), status.toString());

        AdminTool admin = new AdminTool(Checkout.NEWEST_RELEASE, folder, "127.0.0.1:1").signingAs("alice", "of-alice");
        String[] change = {"-a", leader, "-k", "notifyBrokerRoleChanged", "-v", "false"};
        assertTrue(admin.run("updateControllerConfig", change).contains("CODE: " + Stranger.NO_PERMISSION));
        String done = admin.withTls().run("updateControllerConfig", change);
        assertFalse(done.contains("CODE: "), done);
        cluster.await(
                "the change is an event",
                60,
                () -> events(cluster).output(),
                text -> text.contains("alice (signature)"));
    }

    private OperatorCommand.Result events(TestCluster cluster) {
        return new OperatorCommand(folder, cluster.controllers().awaitLeader().address())
                .run("-c", cluster.folder().resolve("controllers/n0.conf").toString(), "events", "-o", "plain");
    }

    private Path makeCertificates(TestCluster cluster) {
        Path certificates = folder.resolve("certificates");
        OperatorCommand.Result made = new OperatorCommand(folder, "")
                .run(
                        "cert",
                        "create",
                        "-c",
                        cluster.folder().resolve("controllers/n0.conf").toString(),
                        "--out",
                        certificates.toString());
        assertEquals(0, made.exitCode(), made.toString());
        return certificates;
    }

    /** Puts the certificates to use for all connections without a restart. */
    private void encryptEverything(TestCluster cluster, Path certificates) throws IOException {
        String own = cluster.folder().resolve("controllers/n0.conf").toString();
        OperatorCommand tool =
                new OperatorCommand(folder, cluster.controllers().awaitLeader().address());
        OperatorCommand.Result check = tool.run("-c", own, "security", "check-tls");
        assertEquals(1, check.exitCode(), check.toString());
        assertTrue(check.output().contains("controller n"), check.toString());
        assertFalse(check.output().contains("broker"), check.toString());
        String settings = Files.readString(certificates.resolve("controller-n0/tls.properties")) + "tls.enable=true\n";
        takeSettings(settings);
        cluster.await(
                "all speak TLS",
                60,
                () -> tool.run("-c", own, "security", "check-tls").exitCode() == 0);
        takeSettings(settings + "tls.server.mode=enforcing\n");
        cluster.await("the grace period is over", 60, () -> {
            String report = tool.run("-c", own, "security", "-o", "json").output();
            return report.contains("\"inForce\" : true") && !report.contains("\"inForce\" : false");
        });
    }

    /** After each transfer the agent needs a TLS handshake with the new leader. */
    private void transferLeadershipRepeatedly(TestCluster cluster, Load workload) {
        String own = cluster.folder().resolve("controllers/n0.conf").toString();
        OperatorCommand tool =
                new OperatorCommand(folder, cluster.controllers().nodes().get(0).address());
        for (int i = 0; i < 6; i++) {
            OperatorCommand.Result transfer = tool.run("-c", own, "node", "transfer");
            assertEquals(0, transfer.exitCode(), transfer.toString());
            workload.awaitMore(100);
        }
    }

    private void takeSettings(String settings) throws IOException {
        Path next = Files.writeString(folder.resolve("next"), settings);
        Files.move(next, tlsFile, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private static boolean isClosedToPlain(TestCluster cluster) {
        return cluster.controllers().nodes().stream().allMatch(node -> {
            try (ControllerClient plain = new ControllerClient(node.address())) {
                plain.metadata();
                return false;
            } catch (IOException closed) {
                return true;
            }
        });
    }
}
