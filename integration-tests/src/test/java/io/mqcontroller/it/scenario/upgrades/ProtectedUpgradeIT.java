package io.mqcontroller.it.scenario.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.fixtures.Rejections;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.Patience;
import io.mqcontroller.it.process.Product;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Upgrades a cluster of the previous release that has no security setting, under load. After each step, {@code mqctl verify} of both
 * releases finds the same state on all controllers. The hub is the operator's workstation.
 */
@NullMarked
@Tag("network")
@Tag("exclusive")
class ProtectedUpgradeIT {
    private static final long ROUTE_POLL_MS = 2_000;
    private static final String TIMEOUT = "--timeout=" + Patience.of(10).toSeconds() + "s";

    @Test
    void anOpenClusterBecomesProtectedWithoutAFailedSend() {
        try (Network network = Network.open();
                TestCluster cluster = TestCluster.of("protected-upgrade")
                        .defaults()
                        .brokers(2)
                        .longTimeouts()
                        .brokerKey("relaySendsAtStopMillis", AgentFailover.RELAY_AT_STOP_MS)
                        .placement(network.hostForEach())
                        .untrustedHub()
                        .prepare()) {
            cluster.controllers().nodes().forEach(node -> node.use(Product.previous()));
            cluster.brokers().forEach(broker -> broker.use(Product.previous()));
            cluster.heal();
            Host foreign = network.host("foreign");
            OperatorCommand operator =
                    new OperatorCommand(cluster.folder(), cluster.controllers().addresses());
            OperatorCommand stranger = operator.on(foreign);
            Path snapshot = cluster.folder().resolve("snapshot");
            assertSucceeds(stranger.run(TIMEOUT, "config", "show"));

            try (Load workload = Load.start(cluster, Client.producer(100, ROUTE_POLL_MS))) {
                cluster.controllers()
                        .configure(TestCluster.TRUSTED_HOSTS, network.hub().address());
                // The line must not stop a controller that restarts before its upgrade, or after a rollback.
                ControllerNode leader = cluster.controllers().awaitLeader();
                restart(cluster, cluster.controllers().followerOf(leader), Product.previous(), workload);

                for (ControllerNode node : withLast(cluster.controllers().nodes(), leader)) {
                    restart(cluster, node, Product.underTest(), workload);
                    assertSucceeds(operator.run(TIMEOUT, "node", "list"));
                    Verification.assertSameStates(operator);
                }
                for (Broker broker : withLast(cluster.brokers(), cluster.master())) {
                    broker.process().terminate(60);
                    broker.use(Product.underTest());
                    broker.start();
                    cluster.awaitAllInSync();
                    workload.awaitMore(100);
                    Verification.assertSameStates(operator);
                }
                workload.finishAndCheck();
                assertEquals(List.of(), Send.failed(workload.sends()), cluster::describe);
            }

            Rejections.assertUntrusted(foreign, stranger.run(TIMEOUT, "snapshot", "save", snapshot.toString()));
            assertFalse(Files.exists(snapshot));
            assertSucceeds(operator.run(TIMEOUT, "snapshot", "save", snapshot.toString()));

            // The upgrade does not give an existing group a first hour.
            Broker intruder = cluster.add(Map.of());
            intruder.moveTo(foreign);
            intruder.start();
            Rejections.awaitNotAdmitted(cluster, intruder);
            assertTrue(intruder.id().isEmpty(), cluster::describe);
        }
    }

    private static void restart(TestCluster cluster, ControllerNode node, Product release, Load workload) {
        node.process().terminate(30);
        node.use(release);
        cluster.controllers().start(node);
        cluster.await(
                "all controllers are ready",
                60,
                () -> node.isReady() && cluster.controllers().isReady());
        workload.awaitMore(100);
    }

    private static <T> List<T> withLast(List<T> all, T last) {
        return all.stream().sorted(Comparator.comparing(last::equals)).toList();
    }

    private static void assertSucceeds(OperatorCommand.Result result) {
        assertEquals(0, result.exitCode(), result::toString);
    }
}
