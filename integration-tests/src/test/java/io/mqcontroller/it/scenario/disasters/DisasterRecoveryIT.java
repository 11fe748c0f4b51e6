package io.mqcontroller.it.scenario.disasters;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.application.ReferenceApplication;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.application.ShortTimers;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.process.Host;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows "Disaster recovery" of docs/operations.md, to the second site and back, in a secured cluster under the
 * reference application.
 */
@NullMarked
@Tag("network")
@Tag("exclusive")
class DisasterRecoveryIT {
    private static final int DELAY_MS = 15;

    @Test
    void theLearnerTakesOverAndTheMainSiteReturnsWhatItLacked() {
        try (Network network = Network.open();
                ReferenceCluster cluster = ReferenceCluster.startSecured(twoSites(network), DisasterRecoveryIT::start);
                ControllerNode standby = cluster.prepareStandbyController("dr", network.host("second"));
                ReferenceApplication application = cluster.startApplication("shop", ShortTimers.CLIENTS)) {
            Drill drill = new Drill(cluster, standby);
            application.awaitBalanced();
            application.awaitEachKind();
            cluster.mqctl("snapshot", "save", "backup");

            // The learner lags, and the consumers are ahead of it.
            network.cut(network.host("main"), network.host("second"));
            application.awaitAcknowledged(MessageKind.SYNC, 20);
            network.unplug(network.host("main"));
            drill.stopMainSite();
            drill.failOver();
            application.awaitFlow();
            assertTrue(drill.hasOpenLoss(), "the election records a possible loss");

            network.heal();
            drill.returnControllers();
            drill.returnBrokers();
            drill.restoreStandby();
            application.awaitFlow();
            assertFalse(drill.hasOpenLoss(), "the resend has closed the loss");
            // Resent messages are out of order.
            assertEquals(List.of(), application.finish().violations(Rule.LOST, Rule.PHANTOM));
        }
    }

    private static TestCluster.Builder twoSites(Network network) {
        Host main = network.host("main");
        Host second = network.distantHost("second", DELAY_MS);
        return ShortTimers.brokers(ReferenceCluster.recommended())
                .longTimeouts()
                .brokers(4)
                .agents(4)
                .brokerKey("brokerZone", "main")
                .brokerKey(4, "brokerZone", "second")
                .brokerKey(4, "asyncLearner", "true")
                .placement(process -> process.equals("broker-4") || process.equals("namesrv") ? second : main);
    }

    private static void start(ReferenceCluster cluster) {
        TestCluster servers = cluster.servers();
        servers.controllers().startAll();
        cluster.addNameServer(servers.brokers().get(0).host());
        servers.brokers().forEach(Broker::start);
        awaitThreeAndALearner(servers);
    }

    private static void awaitThreeAndALearner(TestCluster servers) {
        servers.awaitGroup(
                "three replicas are in sync beside the learner",
                180,
                view -> view.inSync().size() == 3 && view.alive().size() == 4);
    }

    /** Carries out the operator's steps. */
    private static final class Drill {
        private final ReferenceCluster cluster;
        private final TestCluster servers;
        private final ControllerCluster controllers;
        private final ControllerNode standby;
        private final List<ControllerNode> mainControllers;
        private final List<Broker> mainBrokers;
        private final Broker learner;

        Drill(ReferenceCluster cluster, ControllerNode standby) {
            this.cluster = cluster;
            this.standby = standby;
            servers = cluster.servers();
            controllers = servers.controllers();
            mainControllers = List.copyOf(controllers.nodes());
            mainBrokers = servers.brokers().subList(0, 3);
            learner = servers.brokers().get(3);
        }

        void stopMainSite() {
            controllers.killAll();
            controllers.nodes().clear();
            mainBrokers.forEach(Broker::close);
        }

        void failOver() {
            controllers.nodes().add(standby);
            controllers.configure("controllerClusterToken", "drill");
            cluster.mqctl(
                    "snapshot",
                    "restore",
                    "backup",
                    "-c",
                    controllers.writeConfiguration(standby).toString());
            controllers.start(standby);
            restartAtSecondSite(false, 1);
            servers.awaitGroup(
                    "the former learner is master",
                    120,
                    view -> view.isMaster(learner.id().orElseThrow()));
        }

        void returnControllers() {
            for (ControllerNode node : mainControllers) {
                node.wipe();
                controllers.nodes().add(node.withKey("controllerInitialClusterState", "existing"));
                controllers.start(node);
            }
            for (ControllerNode node : mainControllers) {
                servers.await(node.id() + " runs", 60, () -> node.httpStatus("/livez") == 200);
                cluster.mqctl("node", "add", node.id(), "--address", node.address(), "--wait");
                cluster.mqctl("node", "promote", node.id(), "--wait");
            }
        }

        void returnBrokers() {
            mainBrokers.forEach(Broker::start);
            servers.awaitAllInSync();
            String resent = cluster.mqctl("group", "truncated", "resend", servers.groupName(), "--yes");
            Report.line("after the drill: " + resent);
            assertFalse(resent.contains("resent 0 "), resent);
            cluster.mqctl("group", "check", servers.groupName(), "--wait=2m");
            cluster.mqctl("group", "switchover", servers.groupName());
        }

        void restoreStandby() {
            cluster.mqctl("node", "remove", standby.id(), "--yes", "--wait");
            standby.close();
            controllers.nodes().remove(standby);
            restartAtSecondSite(true, 2);
            awaitThreeAndALearner(servers);
            servers.awaitSameLog(learner, servers.master(), 60);
            cluster.mqctl("group", "check", servers.groupName(), "--wait=2m");
        }

        boolean hasOpenLoss() {
            String losses = cluster.mqctl("group", "truncated", "list", servers.groupName(), "-o", "json");
            return losses.contains("\"open\"");
        }

        private void restartAtSecondSite(boolean asLearner, int minimum) {
            Fault.ENDED.strike(learner);
            learner.configure("asyncLearner", Boolean.toString(asLearner));
            learner.configure("minInSyncReplicas", Integer.toString(minimum));
            learner.configure("controllerAddr", controllers.addresses());
            Fault.ENDED.heal(learner);
        }
    }
}
