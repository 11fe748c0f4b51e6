package io.mqcontroller.it.scenario.partitions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fixtures.NetworkScenario;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three controllers and two unmodified brokers whose cables are pulled. */
@Tag("exclusive")
class PartitionIT extends NetworkScenario {
    private static final int HEARTBEAT_TIMEOUT_MS = 3_000;

    PartitionIT() {
        super(TestCluster.of("partition")
                .brokerKey("controllerHeartBeatTimeoutMills", Integer.toString(HEARTBEAT_TIMEOUT_MS)));
    }

    /**
     * Without a lease the old master does not know that it was replaced and takes writes beside the new one: what agents
     * are there to prevent, and the proof that the checker sees it.
     */
    @Test
    void masterCutOffFromTheControllersIsReplacedAndStepsDownWhenHealed() {
        GroupView before = cluster.awaitAllInSync();
        Broker old = cluster.master();
        Broker other = other(old);
        try (Load sides = Load.start(cluster, Client.direct())) {
            long cutAtMs = System.currentTimeMillis();
            network.cut(old.host(), controllerHosts());
            GroupView elected = cluster.awaitGroup(
                    "another master", 30, view -> view.isMaster(other.id().orElseThrow()));
            assertTrue(elected.masterEpoch() > before.masterEpoch(), elected.toString());
            sides.awaitMore(other, 50);
            sides.awaitMore(old, 50);

            network.heal();
            GroupView after = cluster.awaitAllInSync();
            assertEquals(elected.master(), after.master());
            assertEquals(elected.masterEpoch(), after.masterEpoch());
            long steppedDownAtMs = System.currentTimeMillis();
            sides.awaitMore(other, 50);
            sides.stopSending();
            assertEquals(0, sides.acknowledgedSince(old, steppedDownAtMs), "the old master takes no writes any more");
            assertFalse(
                    sides.checker().violations(Rule.TWO_MASTERS).isEmpty(),
                    "both took writes: " + sides.history().masters());

            long electedMs = sides.history().electedAfterMs(cutAtMs, old.id().orElseThrow());
            assertTrue(electedMs > HEARTBEAT_TIMEOUT_MS - 1_500, electedMs + " ms");
            sides.report(
                    "unmodified brokers, master cut off from the controllers", "elected after " + electedMs + " ms");
        }
    }
}
