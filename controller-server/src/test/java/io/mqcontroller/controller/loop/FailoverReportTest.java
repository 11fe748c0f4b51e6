package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.history.HistoryEvent;
import io.mqcontroller.controller.history.HistoryEvent.Kind;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventsRequest;
import io.mqcontroller.server.messages.EventAnswers;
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

    private HistoryEvent election() {
        return h.events(Kind.MASTER_CHANGED).get(0);
    }

    @Test
    void aFailoverHasItsDetectionElectionAndPauseInWrites() {
        agents.pass(1_000);
        one.freeze();
        two.fenced = true;
        agents.pass(3_000);
        assertEquals(OptionalLong.empty(), election().decision().orElseThrow().writesPausedMs());
        two.fenced = false;
        agents.pass(2_000);
        HistoryEvent.Decided times = election().decision().orElseThrow();
        assertEquals(OptionalLong.of(2_000), times.detectionMs());
        assertEquals(OptionalLong.of(250), times.durationMs());
        assertEquals(OptionalLong.of(3_500), times.writesPausedMs());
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
        HistoryEvent.Decided times = election().decision().orElseThrow();
        assertEquals(OptionalLong.of(downMs), times.detectionMs());
        assertEquals(OptionalLong.of(downMs), times.writesPausedMs());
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
        assertEquals(OptionalLong.of(500), election().decision().orElseThrow().writesPausedMs());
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
        assertEquals(OptionalLong.of(40), election().decision().orElseThrow().writesPausedMs());
    }

    @Test
    void anEventGetsItsAddressesOnlyInAReply() {
        agents.pass(2_000);
        EventHistory.Seen seen = new EventHistory.Seen(election(), 1);
        Event sent = EventAnswers.of(
                        List.of(seen),
                        EventsRequest.getDefaultInstance(),
                        h.core.view().metadata())
                .getEvents(0);
        assertEquals(Map.of(1L, one.broker.address, 2L, two.broker.address), sent.getAddressesMap());
        assertEquals(sent.toBuilder().clearAddresses().build(), EventAnswers.of(seen));
    }

    @Test
    void onlyAMasterThatRegistersAgainHasRestarted() {
        agents.pass(2_000);
        h.electFor(one.broker);
        agents.pass(3_000);
        assertEquals("master lost its role", election().cause().text());
        one.register().value();
        agents.pass(3_000);
        assertEquals("master restarted", election().cause().text());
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
        HistoryEvent death = h.events(Kind.MASTER_CHANGED).get(1);
        assertEquals("master dead", death.cause().text());
        assertTrue(
                death.decision().orElseThrow().inputs().get(0).startsWith("1, in sync: no heartbeat"),
                death.toString());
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
                h.events(Kind.SYNC_STATE_SET_CHANGED).get(0).cause().text());
        assertEquals("east", h.details("g").getReplicas(1).getZone());
    }

    @Test
    void aDrainHasItsTime() {
        h.ask(
                        RequestHandler::drain,
                        new ControllerService.Drain(Optional.of(CoreHarness.key("g")), Optional.of(two.id()), "", true))
                .value();
        assertEquals(h.nowMs, h.group("g").replicas().get(two.id()).drainedAtWallMs());
    }

    @Test
    void removingARunningGroupAsksToStopItsBrokers() {
        one.beat();
        assertTrue(h.clean("g", true).message().endsWith("stop its brokers first"));
    }
}
