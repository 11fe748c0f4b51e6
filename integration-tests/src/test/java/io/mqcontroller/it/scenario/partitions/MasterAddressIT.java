package io.mqcontroller.it.scenario.partitions;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.fixtures.NetworkScenario;
import io.mqcontroller.it.fixtures.SwitchOver;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.operator.AdminTool;
import io.mqcontroller.it.process.Checkout;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients know the master by an address that moves with it, and never look for another one. */
@Tag("exclusive")
class MasterAddressIT extends NetworkScenario {
    private static final long NEVER_MS = 600_000;

    MasterAddressIT() {
        super(TestCluster.of("master-address")
                .agents(2)
                .brokerKey("haMaxTimeSlaveNotCatchup", "4000")
                .brokerKey("listenPort", "10911") // At one address there is one port.
                .brokerKey("masterAddress", "192.0.2.200"));
    }

    @Test
    void aMachineThatIsGoneIsNotMissed() throws IOException {
        GroupView before = cluster.awaitAllInSync();
        Broker old = cluster.master();
        try (Load workload = Load.start(cluster, Client.producer(100, NEVER_MS));
                Socket neverClosed = new Socket("192.0.2.200", 10_911)) {
            long goneAtMs = System.currentTimeMillis();
            network.unplug(old.host());
            neverClosed.getOutputStream().write(0);
            cluster.awaitGroup("another master", 60, view -> view.masterEpoch() > before.masterEpoch());
            workload.awaitMore(100);
            // Unlike a Service, the new holder of the address resets the connections of clients that never give up.
            neverClosed.setSoTimeout(60_000);
            assertThrows(SocketException.class, neverClosed.getInputStream()::read);
            network.heal(); // With the address still on the old master's machine.
            cluster.awaitAllInSync();
            workload.awaitMore(100);
            workload.finishAndCheck();
            Report.line("masterAddress, machine of the master gone: longest time between two acknowledgements "
                    + workload.history().longestSilenceMs(goneAtMs) + " ms");
        }
    }

    @Test
    void aFrozenMasterIsNotMissed() {
        GroupView before = cluster.awaitAllInSync();
        Broker old = cluster.master();
        try (Load workload = Load.start(cluster, Client.producer(100, NEVER_MS))) {
            long frozenAtMs = System.currentTimeMillis();
            Fault.FROZEN.strike(old);
            cluster.awaitGroup("another master", 60, view -> view.masterEpoch() > before.masterEpoch());
            workload.awaitMore(100);
            Fault.FROZEN.heal(old);
            cluster.awaitAllInSync();
            workload.awaitMore(100);
            workload.finishAndCheck();
            Report.line("masterAddress, master frozen: longest time between two acknowledgements "
                    + workload.history().longestSilenceMs(frozenAtMs) + " ms");
        }
    }

    @Test
    void aPlannedSwitchOverFailsNoSend() throws IOException {
        SwitchOver.run(cluster, "masterAddress", NEVER_MS);
        String listed = new AdminTool(
                        Checkout.NEWEST_RELEASE,
                        cluster.folder(),
                        cluster.nameServer().address())
                .run("clusterList");
        assertTrue(listed.contains("192.0.2.200"), listed);
        assertFalse(listed.contains(cluster.master().address()), listed);
    }
}
