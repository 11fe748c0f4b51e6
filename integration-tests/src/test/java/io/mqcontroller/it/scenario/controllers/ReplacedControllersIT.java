package io.mqcontroller.it.scenario.controllers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fault.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Replaces all controllers, and changes no file of a survivor. The endpoints of {@code mqctl} keep the addresses of the old ones. */
@NullMarked
class ReplacedControllersIT {
    @Test
    void aBrokerRestartsAndFailsOverWithoutAnyControllerOfItsFile() throws IOException {
        try (ReferenceCluster cluster = ReferenceCluster.startUnsecured(
                TestCluster.of("replaced").longTimeouts().brokers(2).agents(2))) {
            TestCluster servers = cluster.servers();
            ControllerCluster controllers = servers.controllers();
            List<ControllerNode> first = List.copyOf(controllers.nodes());
            String firstPeers =
                    first.stream().map(node -> node.id() + "-" + node.address()).collect(Collectors.joining(";"));
            Broker broker = cluster.slaves().getFirst();
            String brokerFile = Files.readString(broker.writeConfiguration());
            int epoch = servers.awaitAllInSync().masterEpoch();

            first.get(0).process().kill();
            replace(cluster, first.get(0));
            ControllerNode survivor = first.get(1).withKey("controllerDLegerPeers", firstPeers);
            survivor.process().kill();
            controllers.start(survivor);
            servers.await("the survivor has restarted with its old file", 60, survivor::isReady);
            cluster.mqctl("config", "diff", "--ignore", "httpListenPort,controllerStorePath");
            replace(cluster, first.get(1));
            replace(cluster, first.get(2));
            assertEquals(epoch, servers.awaitAllInSync().masterEpoch(), "the master has kept its role");

            Path remembered = broker.store().resolve("controllers");
            String members = controllers.nodes().stream()
                    .skip(3)
                    .map(ControllerNode::address)
                    .collect(Collectors.joining(";"));
            servers.await(
                    "the broker remembers only the new controllers",
                    30,
                    () -> Files.readAllLines(remembered).contains("members=" + members));
            Fault.ENDED.strike(broker);
            Fault.ENDED.heal(broker);
            assertEquals(brokerFile, Files.readString(broker.writeConfiguration()));
            servers.awaitAllInSync();
            servers.await(
                    "both companions are ready",
                    90,
                    () -> cluster.mqctl("group", "describe", servers.groupName(), "-o", "json"),
                    json -> json.split("\"companion\" : \"ready\"", -1).length == 3);
            String status = cluster.mqctl("status");
            first.forEach(node -> assertFalse(status.contains(node.address()), status));

            cluster.mqctl("group", "switchover", servers.groupName());
            servers.awaitAllInSync();
            assertEquals(broker, servers.master());
            Fault.KILLED.strike(broker);
            servers.await(
                    "the companion has reported the exit, and another broker is master",
                    60,
                    () -> cluster.mqctl("events"),
                    events -> events.matches("(?s).*failed \\(its process exited\\); \\S+ is master.*"));
        }
    }

    private static void replace(ReferenceCluster cluster, ControllerNode old) {
        ControllerNode next = cluster.servers().controllers().startJoining();
        cluster.servers().await(next.id() + " runs", 60, () -> next.httpStatus("/livez") == 200);
        cluster.mqctl("node", "add", next.id(), "--address", next.address(), "--wait");
        cluster.mqctl("node", "replace", old.id(), next.id(), "--yes", "--wait");
        old.close();
    }
}
