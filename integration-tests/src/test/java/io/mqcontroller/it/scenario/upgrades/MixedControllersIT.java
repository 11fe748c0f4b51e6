package io.mqcontroller.it.scenario.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerClient;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Product;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Runs controllers of the previous release beside upgraded ones, with states that the oldest storage formats can hold. */
@NullMarked
class MixedControllersIT {
    /** More than a leader keeps behind its snapshot. */
    private static final int ENTRIES = 5_300;

    @Test
    void eachReleaseLeadsTheOtherAndTheyAgreeOnTheState() throws IOException {
        try (TestCluster cluster = TestCluster.of("mixed-controllers")
                .brokers(0)
                .longTimeouts()
                .controllerKey("raftSnapshotThresholdEntries", "100")
                .prepare()) {
            ControllerCluster controllers = cluster.controllers();
            OperatorCommand mqctl = new OperatorCommand(cluster.folder(), controllers.addresses());
            controllers.nodes().forEach(node -> node.use(Product.previous()));
            controllers.startAll();
            cluster.await("all controllers are ready", 60, controllers::isReady);
            ControllerNode last = controllers.awaitLeader();
            List<ControllerNode> upgraded =
                    controllers.nodes().stream().filter(node -> node != last).toList();
            for (ControllerNode node : upgraded) {
                node.process().terminate(30);
                start(cluster, node, Product.underTest());
                Verification.assertSameStates(mqctl);
            }

            // The previous release records a drain or a pause only if every member has announced that it reads it.
            assertEquals(last, controllers.awaitLeader());
            addReplicas(controllers, "first", 1);
            assertSucceeds(mqctl.run("drain", "--machine", "127.0.0.1"));
            Verification.assertSameStates(mqctl);
            assertSucceeds(mqctl.run("pause", "--for", "1h"));
            Verification.assertSameStates(mqctl);
            assertSucceeds(mqctl.run("resume"));

            last.process().terminate(30);
            addReplicas(controllers, "later", ENTRIES);
            start(cluster, last, Product.previous());
            cluster.await(
                    "the previous release has installed a snapshot of this one",
                    60,
                    () -> last.metrics().stream()
                            .anyMatch(line -> line.matches("mqcontroller_snapshots_installed_total [1-9].*")));
            Verification.assertSameStates(mqctl);
            OperatorCommand.Result waiting = mqctl.run("features");
            assertTrue(waiting.output().contains("waits for an upgrade of " + last.id()), waiting::toString);

            last.process().terminate(30);
            start(cluster, last, Product.underTest());
            Verification.assertSameStates(mqctl);
        }
    }

    /** The first roll is led by the previous release, which has no rule for drains, and the second one by this release. */
    @Test
    void aRollUpgradesTheControllersAndLeavesNoneDrained() throws IOException {
        try (TestCluster cluster =
                TestCluster.of("rolled-controllers").brokers(0).longTimeouts().prepare()) {
            ControllerCluster controllers = cluster.controllers();
            OperatorCommand mqctl = new OperatorCommand(cluster.folder(), controllers.addresses());
            controllers.nodes().forEach(node -> node.use(Product.previous()));
            controllers.startAll();
            cluster.await("all controllers are ready", 60, controllers::isReady);
            for (int round = 0; round < 2; round++) {
                ControllerNode leader = controllers.awaitLeader();
                List<ControllerNode> restarted = new ArrayList<>();
                for (int step = 0; step <= controllers.nodes().size(); step++) {
                    OperatorCommand.Result result = mqctl.runWithin(
                            300,
                            ("roll --controllers --exec=- --yes --timeout=30s --state=roll "
                                            + (step == 0 ? "--start-over" : "--resume"))
                                    .split(" "));
                    assertSucceeds(result);
                    for (ControllerNode node : controllers.nodes()) {
                        if (result.errors().contains(node.id() + ": draining")) {
                            node.process().terminate(30);
                            start(cluster, node, Product.underTest());
                            restarted.add(node);
                        }
                    }
                }
                assertEquals(controllers.nodes().size(), Set.copyOf(restarted).size());
                assertEquals(leader, restarted.getLast());
            }
            OperatorCommand.Result machines = mqctl.run("machines", "-o", "json");
            assertSucceeds(machines);
            assertFalse(machines.output().contains("\"drained\" : true"), machines::toString);
            OperatorCommand.Result all = mqctl.run("drain", "--machine", "127.0.0.1");
            assertTrue(all.exitCode() == 4 && all.errors().contains("lose their majority"), all::toString);
        }
    }

    private static void start(TestCluster cluster, ControllerNode node, Product release) {
        node.use(release);
        cluster.controllers().start(node);
        cluster.await(
                "all controllers are ready",
                60,
                () -> node.isReady() && cluster.controllers().isReady());
    }

    /** Each replica gets a group, and takes one entry of the Raft log. */
    private static void addReplicas(ControllerCluster controllers, String prefix, int count) throws IOException {
        try (ControllerClient leader = controllers.awaitLeader().connect()) {
            for (int i = 0; i < count; i++) {
                assertEquals(
                        0,
                        leader.applyBrokerId(Broker.CLUSTER, prefix + i, 1, "127.0.0.1:" + (20_000 + i) + ";1")
                                .code());
            }
        }
    }

    private static void assertSucceeds(OperatorCommand.Result result) {
        assertEquals(0, result.exitCode(), result::toString);
    }
}
