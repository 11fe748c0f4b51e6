package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ClusterTotals;
import io.mqcontroller.controller.api.ControllerService.BrokerStarting;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.StartingBroker;
import io.mqcontroller.proto.controller.WorkProgress;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests what the leader shows of a slave that its master does not admit yet, and of a broker that is starting. */
@NullMarked
class CopyingReplicaTest {
    private static final WorkProgress COPY =
            WorkProgress.newBuilder().setCode("COPY_LOG").setCatchesUp(true).build();

    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final Agent master = agents.start("g", 1);
    private final Agent slave = agents.start("g", 2);

    CopyingReplicaTest() {
        master.broker.maxOffset = 1L << 40;
        master.status = AgentStatus.newBuilder().addConnectedSlaves(2).build();
    }

    @Test
    void aCopyingSlaveIsConnectedAndItsLagFiresNoAlert() {
        ClusterTotals view = viewWith(COPY);

        assertEquals("COPYING", h.status("g").getReplicas(1).getState());
        assertEquals(
                List.of(0L, 0L, 0L, 1L),
                List.of((long) view.slavesDisconnected(), view.longestLagBytes(), view.longestLagMs(), (long)
                        view.slavesCopying()));
        assertEquals(LagSource.CONNECTED, h.details("g").getReplicas(1).getLag().getSource());
        assertEquals(List.of(COPY), h.details("g").getReplicas(1).getWorkList());
    }

    @Test
    void aCopyThatHasStalledOrLostItsConnectionIsAFault() {
        ClusterTotals stalled = viewWith(COPY.toBuilder().setStalled(true).build());
        assertEquals("OUT_OF_SYNC", h.status("g").getReplicas(1).getState());
        assertTrue(stalled.longestLagBytes() > 1L << 39);

        master.status = AgentStatus.getDefaultInstance();
        assertEquals(1, viewWith(COPY).slavesDisconnected());
    }

    @Test
    void aStartIsShownWhileItIsReported() {
        viewWith(COPY);
        slave.kill();
        agents.pass(20_000);
        WorkProgress start = WorkProgress.newBuilder().setCode("START").build();
        report(h.details("g").getReplicas(1).getAddress(), start);
        StartingBroker unknown = report("new:10911", start);

        assertEquals(List.of(start), h.details("g").getReplicas(1).getWorkList());
        assertEquals(
                List.of(unknown), h.groups("g", GroupAssessment.Options.DEFAULT).getStartingList());

        agents.pass(16_000);
        assertEquals(List.of(), h.details("g").getReplicas(1).getWorkList());
        assertEquals(List.of(), h.groups("", GroupAssessment.Options.DEFAULT).getStartingList());
    }

    private StartingBroker report(String address, WorkProgress step) {
        StartingBroker report =
                StartingBroker.newBuilder().setAddress(address).addWork(step).build();
        h.ask(RequestHandler::brokerStarting, new BrokerStarting(CoreHarness.key("g"), report))
                .value();
        return report;
    }

    private ClusterTotals viewWith(WorkProgress step) {
        slave.status = AgentStatus.newBuilder().addWork(step).build();
        agents.pass(5_000);
        return h.core.view().totals();
    }
}
