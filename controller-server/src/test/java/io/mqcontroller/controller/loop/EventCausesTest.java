package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.HandOverOrder;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.replication.RecordCodec;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that each event says what the leader has observed, and that the events of conditions are bounded. Time is virtual. */
class EventCausesTest {
    private static final String ALICE = "alice (secret) 10.0.0.7:46630";

    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agent> replicas = agents.group("g", 3);
    private final Agent one = replicas.get(0);
    private final Agent two = replicas.get(1);
    private final Agent three = replicas.get(2);

    EventCausesTest() {
        replicas.forEach(agent -> agent.rule = AckRule.ALL_IN_SYNC);
        agents.pass(5_000);
    }

    private Event newest(EventKind kind) {
        return h.events(kind).getFirst();
    }

    private String causeOf(EventKind kind) {
        Event event = newest(kind);
        return event.getCauseCode() + " " + event.getObserved().getCode() + ": "
                + event.getObserved().getText();
    }

    private String authorOf(EventKind kind) {
        return newest(kind).getUser() + " from " + newest(kind).getSourceHost();
    }

    /** The events of conditions, the oldest first. */
    private List<String> conditions() {
        return h.history.all().stream()
                .filter(event -> event.getCauseCode().equals("OBSERVED"))
                .map(Event::getWhat)
                .toList();
    }

    private void leadAgain() {
        h.follow(CoreHarness.OTHER);
        h.lead(h.raft.term + 1);
    }

    @Test
    void aKilledMasterHasExitedAndItsFailoverLosesNothing() {
        one.kill();
        one.reported(Observed.EXITED, 1, 0);
        assertEquals("MASTER_DEAD EXITED: its process exited", causeOf(EventKind.MASTER_CHANGED));
        Event election = newest(EventKind.MASTER_CHANGED);
        assertTrue(election.getInputs(0).contains("(EXITED)"), election.getInputs(0));
        assertEquals(
                "NONE ALL_ACK",
                election.getLoss().getVerdict() + " " + election.getLoss().getReason());
        List<Event> all = h.history.all();
        assertEquals(EventKind.REPLICA_DOWN, all.get(all.size() - 2).getKind(), "the cause comes first");
        assertEquals(election.getIndex(), newest(EventKind.REPLICA_DOWN).getIndex(), "and needs no commit of its own");
    }

    @Test
    void aStarvedMasterFellSilentEvenIfItIsKilledLater() {
        one.freeze();
        agents.pass(4_000);
        one.kill();
        one.reported(Observed.EXITED, 1, 0);
        agents.pass(4_000);
        assertEquals("MASTER_DEAD NO_HEARTBEAT: no heartbeat for 2.0 s", causeOf(EventKind.MASTER_CHANGED));
        assertEquals(
                Map.of("ms", "2000"),
                newest(EventKind.REPLICA_DOWN).getObserved().getValuesMap());
    }

    @Test
    void aHungMasterStaysHungWhenItsCompanionKillsIt() {
        one.freeze();
        one.reported(Observed.HUNG, 1, 300);
        one.kill();
        one.reported(Observed.EXITED, 1, 0);
        agents.pass(4_000);
        assertEquals("MASTER_DEAD HUNG: its process hung", causeOf(EventKind.MASTER_CHANGED));
    }

    @Test
    void closedConnectionsProveNoExitUntilTheCompanionReportsIt() {
        one.kill();
        agents.pass(1_500);
        assertTrue(causeOf(EventKind.MASTER_CHANGED).startsWith("MASTER_DEAD CONNECTIONS_CLOSED"));
        one.reported(Observed.EXITED, 1, 1_500);
        agents.pass(1_100);
        assertEquals("MASTER_DEAD EXITED: its process exited", causeOf(EventKind.MASTER_CHANGED));
        assertEquals("OBSERVED EXITED: its process exited", causeOf(EventKind.REPLICA_DOWN));
    }

    @Test
    void aLostMachineIsUnreachableForItsSlaves() {
        one.freeze();
        two.masterUnreachable = true;
        three.masterUnreachable = true;
        agents.pass(1_500);
        assertEquals(
                "UNREACHABLE", newest(EventKind.MASTER_CHANGED).getObserved().getCode());
    }

    private void stopForTwo() {
        one.resigns = true;
        one.handOver = new HandOverReport(true, 0, Optional.empty(), "", false, Optional.of(two.id()), 5);
        one.beat();
        one.kill();
        agents.pass(2_000);
    }

    @Test
    void aMasterThatStopsSaysSo() {
        one.reported(Observed.STOPPED, 0, 0);
        agents.pass(1_000);
        stopForTwo();
        assertEquals("MASTER_RESIGNED STOPPED: it stopped gracefully", causeOf(EventKind.MASTER_CHANGED));
        assertEquals("HANDED_OVER", newest(EventKind.MASTER_CHANGED).getLoss().getReason());
        assertEquals("OBSERVED STOPPED: it stopped gracefully", causeOf(EventKind.REPLICA_DOWN));
    }

    @ParameterizedTest
    @CsvSource({"STORE_HUNG, false, DISK_STALLED", "STORE_FAILING, true, DISK_FULL", "STORE_FAILING, false, UNFIT"})
    void anUnfitMasterHasItsReason(Unfitness.Code reason, boolean nearlyFull, String code) {
        one.unfitCode = reason;
        one.unfit = "the agent's words";
        one.status = AgentStatus.newBuilder().setDiskNearlyFull(nearlyFull).build();
        agents.pass(8_000);
        for (EventKind kind : List.of(EventKind.MASTER_CHANGED, EventKind.REPLICA_UNFIT)) {
            assertEquals(code, newest(kind).getObserved().getCode());
            assertEquals(
                    Map.of("reason", reason.name(), "detail", "the agent's words"),
                    newest(kind).getObserved().getValuesMap());
        }
    }

    @Test
    void aSlaveWithoutPowerIsDownAlthoughItsMasterDropsItBeforeTheLeaderNotices() {
        three.freeze();
        agents.pass(300);
        agents.inSync("g", 1, 2);
        assertTrue(causeOf(EventKind.SYNC_STATE_SET_CHANGED).startsWith("SLAVE_BEHIND LAGGED"));
        agents.pass(3_000);
        assertEquals("SLAVE_DOWN NO_HEARTBEAT: no heartbeat for 2.0 s", causeOf(EventKind.SYNC_STATE_SET_CHANGED));
    }

    @Test
    void aSlaveThatLaggedAndDiedLaterWasBehind() {
        agents.inSync("g", 1, 2);
        agents.pass(1_000);
        three.kill();
        agents.pass(4_000);
        assertTrue(causeOf(EventKind.SYNC_STATE_SET_CHANGED).startsWith("SLAVE_BEHIND LAGGED"));
    }

    @Test
    void aKilledSlaveLeavesTheSetWithItsCause() {
        three.reported(Observed.EXITED, 0, 0);
        three.kill();
        agents.inSync("g", 1, 2);
        assertEquals("SLAVE_DOWN EXITED: its process exited", causeOf(EventKind.SYNC_STATE_SET_CHANGED));
        assertEquals(1, h.master("g"));
    }

    @Test
    void anElectionByHandDuringAPauseSaysThatTheMasterFailed() {
        h.askAs(
                        ALICE,
                        RequestHandler::pauseElections,
                        new ControllerService.PauseElections(Optional.empty(), 60_000, ALICE, ""))
                .value();
        one.kill();
        one.reported(Observed.EXITED, 1, 0);
        agents.pass(5_000);
        h.askAs(
                        ALICE,
                        RequestHandler::electMaster,
                        new ControllerService.ElectMaster(CoreHarness.ref("g"), Optional.of(two.id()), true))
                .value();
        h.askAs(
                        ALICE,
                        RequestHandler::pauseElections,
                        new ControllerService.PauseElections(Optional.empty(), 0, ALICE, ""))
                .value();
        h.askAs(
                        ALICE,
                        RequestHandler::cleanBrokers,
                        new ControllerService.CleanBrokers(CoreHarness.ref("g"), CoreHarness.ids(1), false))
                .value();

        assertEquals("OPERATOR EXITED: its process exited", causeOf(EventKind.MASTER_CHANGED));
        for (EventKind kind : List.of(
                EventKind.ELECTIONS_PAUSED,
                EventKind.MASTER_CHANGED,
                EventKind.ELECTIONS_RESUMED,
                EventKind.REPLICAS_REMOVED)) {
            assertEquals("alice from 10.0.0.7", authorOf(kind), kind.name());
        }
    }

    /** The master carries out the switchover that it is ordered to. */
    private void handOver() {
        HandOverOrder order = one.beat().value().handOver().orElseThrow();
        one.resigns = true;
        one.handOver = new HandOverReport(true, order.number(), Optional.of(order.to()), "");
        one.beat();
    }

    private void allowSwitchovers() {
        one.handOver = new HandOverReport(true, 0, Optional.empty(), "");
        one.status = Agents.status(List.of(Agents.slave(2, 0), Agents.slave(3, 0)));
        one.beat();
    }

    @Test
    void aSwitchoverHasItsAuthor() {
        allowSwitchovers();
        h.askAs(
                ALICE,
                RequestHandler::switchOver,
                ControllerService.SwitchOver.byDefault(CoreHarness.key("g"), two.id()));
        handOver();
        assertEquals("OPERATOR OPERATOR: an operator asked", causeOf(EventKind.MASTER_CHANGED));
        assertEquals("alice from 10.0.0.7", authorOf(EventKind.MASTER_CHANGED));
    }

    @Test
    void anElectionByHandAfterAStopHasNotTheAuthorOfAnAbandonedSwitchover() {
        allowSwitchovers();
        h.askAs(
                ALICE,
                RequestHandler::switchOver,
                ControllerService.SwitchOver.byDefault(CoreHarness.key("g"), two.id()));
        long order = one.beat().value().handOver().orElseThrow().number();
        one.handOver = new HandOverReport(true, order, Optional.empty(), "TIMEOUT: the slave lags");
        one.beat();
        h.ask(RequestHandler::pauseElections, new ControllerService.PauseElections(Optional.empty(), 60_000, "", ""))
                .value();
        stopForTwo();
        h.askAs(
                        "bob (secret) 10.0.0.8:1",
                        RequestHandler::electMaster,
                        new ControllerService.ElectMaster(CoreHarness.ref("g"), Optional.of(two.id()), true))
                .value();
        assertEquals("bob from 10.0.0.8", authorOf(EventKind.MASTER_CHANGED));
    }

    @Test
    void anHeirThatHasRestartedMayHaveLostWhatItWasHanded() {
        allowSwitchovers();
        h.ask(RequestHandler::switchOver, ControllerService.SwitchOver.byDefault(CoreHarness.key("g"), two.id()));
        HandOverOrder order = one.beat().value().handOver().orElseThrow();
        two.register().value();
        two.beat();
        one.resigns = true;
        one.handOver = new HandOverReport(true, order.number(), Optional.of(order.to()), "");
        one.beat();
        assertEquals(2, h.master("g"));
        assertEquals("LOST_TAIL", newest(EventKind.MASTER_CHANGED).getLoss().getReason());
    }

    @Test
    void theSwitchoverOfADrainHasTheAuthorOfTheDrainAlsoUnderAnotherLeader() {
        h.askAs(
                        ALICE,
                        RequestHandler::drain,
                        new Drain(
                                new Drain.OneReplica(CoreHarness.key("g"), one.id()),
                                Drain.Action.BEGIN_ALLOWING_DOWNTIME))
                .value();
        leadAgain();
        allowSwitchovers();
        agents.pass(1_100);
        handOver();
        assertEquals("OPERATOR DRAINED: it is drained", causeOf(EventKind.MASTER_CHANGED));
        assertEquals("alice from 10.0.0.7", authorOf(EventKind.MASTER_CHANGED));
        assertEquals("alice from 10.0.0.7", authorOf(EventKind.REPLICA_DRAINED));
    }

    @Test
    void aNewLeaderRepeatsNoConditionAndCompletesThoseOfTheOldOne() {
        three.kill();
        two.unfit = "it lags";
        agents.pass(7_000);
        leadAgain();
        agents.pass(10_000);
        assertEquals(List.of("replica 3 went down", "replica 2 became unfit"), conditions());

        leadAgain();
        three.broker.beating = true;
        two.unfit = "";
        agents.pass(2_000);
        assertEquals(
                List.of("replica 2 became fit again", "replica 3 returned"),
                conditions().subList(2, conditions().size()));
    }

    @Test
    void aSlaveThatDiedWithTheOldLeaderIsReportedByTheNewOne() {
        three.freeze();
        h.follow(CoreHarness.OTHER);
        h.pass(2_500);
        h.lead(2);
        agents.pass(600);
        agents.inSync("g", 1, 2);
        agents.pass(5_000);
        assertEquals(List.of("replica 3 went down"), conditions());
        assertTrue(causeOf(EventKind.SYNC_STATE_SET_CHANGED).startsWith("SLAVE_DOWN NEVER_HEARD"));
    }

    @Test
    void aMomentOfUnfitnessIsNoEvent() {
        two.unfit = "it lags";
        agents.pass(3_000);
        two.unfit = "";
        agents.pass(5_000);
        assertEquals(List.of(), conditions());
    }

    @Test
    void aFlappingReplicaIsLimitedAndItsLastConditionIsReported() {
        for (int i = 0; i < 50; i++) {
            three.kill();
            agents.pass(100);
            three.beat();
        }
        three.kill();
        assertEquals(10, conditions().size());
        agents.pass(62_000);
        assertEquals(11, conditions().size());
        assertEquals("replica 3 went down", conditions().getLast());
    }

    @Test
    void theReplicasOfALargeMachineAreCountedAndNotRepeated() {
        List<Agent> slaves = IntStream.range(0, 60)
                .mapToObj(i -> agents.group("m" + i, 2).get(1))
                .toList();
        slaves.forEach(Agent::kill);
        slaves.forEach(slave -> agents.inSync(slave.broker.group.brokerName(), 1));
        int entries = h.raft.log.size();
        agents.pass(7_000);
        assertEquals(21, conditions().size());
        assertEquals("40 more replicas on 127.0.0.1 went down", conditions().getLast());
        long ofNotes = h.raft.log.stream()
                .skip(entries)
                .filter(entry -> RecordCodec.decode(entry.command()).sequence() == 0)
                .count();
        assertTrue(ofNotes <= 3, ofNotes + " entries");

        leadAgain();
        agents.pass(10_000);
        assertEquals(21, conditions().size());
    }

    @Test
    void aDeletionOfUnconsumedMessagesIsOneEvent() {
        AgentStatus.Builder status = AgentStatus.newBuilder();
        status.getHealthBuilder().getDroppedBuilder().setUnconsumed("25 of group c");
        replicas.forEach(agent -> agent.status = status.build());
        agents.pass(3_000);
        leadAgain();
        agents.pass(3_000);
        assertEquals(List.of("25 of group c"), conditions());
    }
}
