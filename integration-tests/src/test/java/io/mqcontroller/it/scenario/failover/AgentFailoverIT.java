package io.mqcontroller.it.scenario.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerNode;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fixtures.AgentFailover;
import io.mqcontroller.it.fixtures.ClusterScenario;
import io.mqcontroller.it.fixtures.SwitchOver;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Three controllers, two brokers with agents that acknowledge what both hold. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("exclusive")
class AgentFailoverIT extends ClusterScenario {
    AgentFailoverIT() {
        super(TestCluster.of("agents")
                .agents(2)
                .brokerKey("relaySendsAtStopMillis", AgentFailover.RELAY_AT_STOP_MS)
                .brokerKey("haMaxTimeSlaveNotCatchup", "4000"));
    }

    @Test
    @Order(3)
    void frozenMasterIsReplacedAndAcknowledgesNothingWhenItWakes() {
        AgentFailover.run(cluster, Fault.FROZEN, "agents, all in sync", true);
    }

    @Test
    @Order(4)
    void masterThatIsAskedToEndGivesItsRoleBackFirst() {
        AgentFailover.run(cluster, Fault.ENDED, "agents, all in sync", true);
    }

    @Test
    @Order(4)
    void plannedSwitchOverFailsNoSendAndLosesNothing() throws IOException {
        SwitchOver.run(cluster, "agents, all in sync");
    }

    @Test
    @Order(4)
    void plannedStopFailsNoSendOfAnOrdinaryProducer() {
        AgentFailover.endUnderAnOrdinaryProducer(cluster, "agents, all in sync");
    }

    @Test
    @Order(5)
    void withoutControllersNoSendFailsAndNothingIsSwitched() {
        GroupView before = cluster.awaitAllInSync();
        try (Load workload = Load.start(cluster)) {
            cluster.controllers().killAll();
            long goneAtMs = System.currentTimeMillis();
            // At most 100 a second, so this outlasts three leases.
            workload.awaitMore(700);
            long backAtMs = System.currentTimeMillis();
            cluster.controllers().startAll();
            cluster.await("the controllers are ready", 60, cluster.controllers()::isReady);
            GroupView after = cluster.awaitAllInSync();
            assertEquals(before.master(), after.master());
            assertEquals(before.masterEpoch(), after.masterEpoch());
            List<Send> failed = workload.sends().stream()
                    .filter(send -> send.startMs() > goneAtMs && send.endMs() < backAtMs && !send.isAcknowledged())
                    .toList();
            assertEquals(List.of(), failed, cluster.describe());
            workload.finishAndCheck();
        }
    }

    @Test
    @Order(6)
    void masterThatDiesWhileTheControllersAreGoneIsReplacedWhenTheyAreBack() {
        GroupView before = cluster.awaitAllInSync();
        long slave = before.inSync().stream()
                .filter(id -> !before.isMaster(id))
                .findFirst()
                .orElseThrow();
        try (Load workload = Load.start(cluster)) {
            cluster.controllers().killAll();
            workload.awaitMore(50);
            cluster.broker(before.master().orElseThrow()).process().kill();
            cluster.controllers().startAll();
            GroupView elected = cluster.awaitGroup("the slave is master", 60, view -> view.isMaster(slave));
            assertTrue(elected.masterEpoch() > before.masterEpoch(), elected.toString());
            workload.awaitMore(50);
            workload.finishAndCheck();
        }
    }

    /** RocketMQ 5.5.0 itself goes on alone as soon as the connection ends, and what it acknowledges then can be lost. */
    @Test
    @Order(7)
    void masterThatLostItsSlaveAcknowledgesNothingBeforeTheControllersAgree() throws InterruptedException {
        GroupView before = cluster.awaitAllInSync();
        long slave = before.inSync().stream()
                .filter(id -> !before.isMaster(id))
                .findFirst()
                .orElseThrow();
        try (Load load = Load.start(cluster, Client.patientDirect())) {
            cluster.controllers().killAll();
            cluster.broker(slave).process().kill();
            long aloneAtMs = System.currentTimeMillis();
            Thread.sleep(5_000);
            assertEquals(
                    List.of(),
                    load.sends().stream()
                            .filter(send -> send.isAcknowledged() && send.startMs() > aloneAtMs)
                            .toList());
            cluster.controllers().startAll();
            cluster.awaitGroup(
                    "the slave has left the SyncStateSet",
                    60,
                    view -> !view.inSync().contains(slave));
            load.awaitMore(50);
            cluster.heal();
            load.finishAndCheck();
        }
    }

    @Test
    @Order(9)
    void masterAndControllerLeaderKilledTogether() {
        ControllerNode leader = cluster.controllers().awaitLeader();
        AgentFailover.run(
                cluster,
                Fault.KILLED,
                "agents, all in sync, controller leader with it",
                true,
                () -> leader.process().kill());
    }
}
