package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the times and causes that operators see after a failover. Time is virtual. */
class FailoverReportTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agent> replicas = agents.group("g", 2);
    private final Agent one = replicas.get(0);
    private final Agent two = replicas.get(1);

    /** The newest election, after its amendments have been committed. */
    private Event election() {
        agents.pass(1_100);
        return h.events(EventKind.MASTER_CHANGED).get(0);
    }

    @Test
    void aFailoverHasItsDetectionElectionAndPauseInWrites() {
        agents.pass(1_000);
        one.freeze();
        two.fenced = true;
        agents.pass(3_000);
        assertFalse(h.events(EventKind.MASTER_CHANGED).getFirst().hasWritesPausedMs());
        two.fenced = false;
        agents.pass(2_000);
        Event times = election();
        assertEquals(2_000, times.getDetectionMs());
        assertEquals(250, times.getDurationMs());
        assertEquals(3_500, times.getWritesPausedMs());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 400})
    void theDurationsBeginAtAReportedExitOrHangAndNotAtTheLastHeartbeat(long downMs) {
        one.beat();
        one.freeze();
        agents.pass(750);
        h.ask(
                RequestHandler::brokerEnded,
                new ControllerService.BrokerEnded(CoreHarness.key("g"), one.id(), 1, OptionalLong.of(downMs)));
        h.settle();
        two.beat();
        Event times = election();
        assertEquals(downMs, times.getDetectionMs());
        assertEquals(downMs, times.getWritesPausedMs());
    }

    @Test
    void thePauseOfAMasterThatWasFencedBeginsBeforeItsExit() {
        one.beat();
        one.fenced = true;
        agents.pass(500);
        one.beat();
        one.freeze();
        h.ask(
                RequestHandler::brokerEnded,
                new ControllerService.BrokerEnded(CoreHarness.key("g"), one.id(), 1, OptionalLong.of(0)));
        h.settle();
        two.beat();
        assertEquals(500, election().getWritesPausedMs());
    }

    @Test
    void thePauseOfASwitchoverBeginsWhenTheMasterPaused() {
        one.beat();
        one.freeze();
        agents.pass(750);
        one.resigns = true;
        one.handOver = new HandOverReport(true, 1, Optional.of(two.id()), "", false, Optional.empty(), 40);
        one.beat();
        h.settle();
        two.beat();
        assertEquals(40, election().getWritesPausedMs());
    }

    @Test
    void anEventKeepsTheAddressOfARemovedReplica() {
        one.kill();
        agents.pass(3_000);
        h.clean("g", false, 1).value();
        Map<Long, String> addresses = Map.of(1L, one.broker.address, 2L, two.broker.address);
        assertEquals(addresses, election().getAddressesMap());
        assertEquals(addresses, h.events(EventKind.REPLICAS_REMOVED).getFirst().getAddressesMap());
    }

    @Test
    void onlyAMasterThatRegistersAgainHasRestarted() {
        agents.pass(2_000);
        h.electFor(one.broker);
        agents.pass(3_000);
        assertEquals("master lost its role", election().getCause());
        one.register().value();
        agents.pass(3_000);
        assertEquals("master restarted", election().getCause());
    }

    @Test
    void aHeartbeatBeforeTheCommitDoesNotChangeTheInputs() {
        agents.inSync("g", 1);
        agents.pass(1_000);
        h.commits = false;
        one.ended(1);
        one.beat();
        h.commits = true;
        h.settle();
        Event death = h.events(EventKind.MASTER_CHANGED).get(1);
        assertEquals("master dead", death.getCause());
        assertTrue(death.getInputs(0).startsWith("1, in sync: no heartbeat"), death.toString());
    }

    @Test
    void aKilledSlaveIsDownAndKeepsItsZone() {
        two.status = AgentStatus.newBuilder().setZone("east").build();
        two.beat();
        two.kill();
        agents.pass(3_000);
        agents.inSync("g", 1);
        assertEquals(
                "slave is down",
                h.events(EventKind.SYNC_STATE_SET_CHANGED).get(0).getCause());
        assertEquals("east", h.details("g").getReplicas(1).getZone());
    }

    @Test
    void aDrainHasItsTime() {
        h.ask(
                        RequestHandler::drain,
                        new Drain(
                                new Drain.OneReplica(CoreHarness.key("g"), two.id()),
                                Drain.Action.BEGIN_ALLOWING_DOWNTIME))
                .value();
        assertEquals(h.nowMs, h.group("g").replicas().get(two.id()).drainedAtWallMs());
    }

    @Test
    void removingARunningGroupAsksToStopItsBrokers() {
        one.beat();
        assertTrue(h.clean("g", true).message().endsWith("stop its brokers first"));
    }
}
