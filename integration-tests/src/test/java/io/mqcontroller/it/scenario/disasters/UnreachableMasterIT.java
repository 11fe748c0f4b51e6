package io.mqcontroller.it.scenario.disasters;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.NetworkScenario;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Unplugs a busy master together with the controllers' leader. */
@NullMarked
@Tag("exclusive")
class UnreachableMasterIT extends NetworkScenario {
    UnreachableMasterIT() {
        super(TestCluster.of("unreachable-master").defaults().brokers(2).controllers(3));
    }

    @Test
    void theSlaveReportsItsMasterAndTakesOverWithoutALoss() {
        cluster.awaitAllInSync();
        Broker old = cluster.master();
        Broker successor = other(old);
        try (Load sides = Load.start(cluster, Client.direct())) {
            // At most 100 a second, so the slave has time to measure the round trip.
            sides.awaitMore(old, 400);
            ControllerNode leader = cluster.controllers().awaitLeader();
            network.unplug(old.host());
            network.unplug(leader.host());
            Report.line("the master and the leader were unplugged by " + Instant.now());
            sides.awaitMore(successor, 50);
            assertTrue(successor.hasLogged("is unreachable: two probes"), successor.describe());
            cluster.controllers().nodes().stream()
                    .filter(node -> node != leader)
                    .flatMap(node -> node.process().lines().stream())
                    .filter(line -> line.contains("event=role_changed") || line.contains("event=master_changed"))
                    .forEach(Report::line);

            network.heal();
            cluster.awaitAllInSync();
            sides.finishAndCheck();
        }
    }
}
