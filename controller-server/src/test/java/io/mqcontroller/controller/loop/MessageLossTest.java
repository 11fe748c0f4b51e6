package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.controller.replication.LossCodec;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.MessageLoss.State;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.Tails;
import io.mqcontroller.controller.state.Truncation;
import io.mqcontroller.controller.state.Truncation.Acknowledged;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.FailoverLoss;
import io.mqcontroller.proto.controller.TruncationReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how losses are estimated, counted, reported and resolved. */
class MessageLossTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final List<Agent> replicas = agents.group("g", 2);
    private final Agent one = replicas.get(0);
    private final Agent two = replicas.get(1);

    private void write(long masterEnd, long slaveEnd) {
        one.broker.epoch = 1;
        two.broker.epoch = 1;
        one.broker.maxOffset = masterEnd;
        two.broker.maxOffset = slaveEnd;
        agents.pass(5_000);
    }

    private void failOver(long endAtPromotion) {
        one.kill();
        agents.pass(4_000);
        assertEquals(2, h.master("g"));
        two.broker.maxOffset = endAtPromotion;
        two.broker.epoch = h.group("g").masterEpoch();
        agents.pass(2_000);
    }

    private void report(Truncation... tails) {
        report(one, tails);
    }

    private void report(Agent agent, Truncation... tails) {
        agent.broker.beating = true;
        agent.status = AgentStatus.newBuilder()
                .setTruncations(TruncationReport.newBuilder()
                        .setCountedEpoch(2)
                        .addAllTruncations(
                                Stream.of(tails).map(LossCodec::encode).toList()))
                .build();
        agents.pass(2_000);
    }

    private void electUncleanly() {
        one.kill();
        agents.pass(4_000);
        h.ask(
                        RequestHandler::electMaster,
                        new ControllerService.ElectMaster(CoreHarness.ref("g"), Optional.of(two.id()), true, true))
                .value();
    }

    private MessageLoss onlyLoss() {
        assertEquals(1, h.group("g").losses().size(), h.group("g").losses().toString());
        return h.group("g").losses().get(0);
    }

    private List<MessageLoss> dismiss(String id) {
        return h.ask(
                        RequestHandler::dismissLosses,
                        new ControllerService.DismissLosses(CoreHarness.ref("g"), Optional.empty(), id))
                .value();
    }

    private CoreHarness.Answer<ConnectionId> locate(long id) {
        return h.ask(
                RequestHandler::locateAgent, new ControllerService.ReplicaRef(CoreHarness.ref("g"), new BrokerId(id)));
    }

    private String lossOfTheElection() {
        FailoverLoss loss = h.events(EventKind.MASTER_CHANGED).getFirst().getLoss();
        return loss.getVerdict() + " " + loss.getReason() + ": " + loss.getText();
    }

    @Test
    void anElectionIsAmendedWithTheEstimateAndThenWithTheCountOfItsLoss() {
        Agent three = agents.start("g", 3);
        write(9_000, 6_952);
        one.kill();
        agents.pass(4_000);
        assertTrue(lossOfTheElection().startsWith("POSSIBLE WEAK_ACK: messages may be lost"), lossOfTheElection());

        two.broker.epoch = h.group("g").masterEpoch();
        agents.pass(2_000);
        assertEquals("LOST ESTIMATED: lost at least 2.0 KiB of messages", lossOfTheElection());

        report(one, Tails.open("of-one"));
        report(three, Tails.open("of-three"));
        dismiss("");
        assertEquals("LOST COUNTED: lost 364 messages (5.6 MiB)", lossOfTheElection());
    }

    @Test
    void theOldMastersHarmlessTailProvesThatTheElectionLostNothing() {
        write(9_000, 9_000);
        failOver(9_000);
        report(Tails.of("t", Acknowledged.NEVER, Truncation.State.OPEN, 0));
        assertEquals("NONE COUNTED: no acknowledged message was lost", lossOfTheElection());
    }

    @Test
    void anUncleanElectionNeverSaysThatNothingWasLost() {
        agents.inSync("g", 1);
        electUncleanly();
        assertEquals("POSSIBLE UNCLEAN: messages may be lost: the new master was not in sync", lossOfTheElection());
    }

    @Test
    void twoCopiesOfTheSameMessagesCountOnce() {
        Agent three = agents.start("g", 3);
        report(two, Tails.open("of-two"));
        report(three, Tails.open("of-three"));

        assertEquals(2, h.details("g").getLossesCount());
        assertEquals(364, h.details("g").getLost().getMessages());
        assertEquals(5_900_000, h.details("g").getLost().getBytes());
        assertEquals(
                "1 of 1 group has lost 364 messages that may have been acknowledged: g",
                h.problems().getText());
    }

    @Test
    void aLossIsEstimatedThenCountedThenRecovered() {
        write(9_000, 1_000);
        failOver(1_000);
        assertEquals(8_000, onlyLoss().bytes());
        assertEquals("LOST_MESSAGES", h.problems().getCode());
        assertEquals(
                Reason.NO_OTHER_IN_SYNC.name(),
                h.details("g").getReplicaProblem().getCode());

        report(Tails.open("t"));
        assertEquals(
                "replica 1 truncated 364 messages (5.6 MiB), which may have been acknowledged",
                onlyLoss().text());
        assertEquals(
                "1 of 1 group has lost 364 messages that may have been acknowledged: g",
                h.problems().getText());

        report(Tails.of("t", Acknowledged.POSSIBLE, Truncation.State.OPEN, 300));
        assertEquals(64, h.details("g").getLost().getMessages());
        assertEquals(2, h.events(EventKind.MESSAGES_LOST).size(), "progress is no event");

        report(Tails.of("t", Acknowledged.POSSIBLE, Truncation.State.RESENT, 364));
        assertEquals(State.RECOVERED, onlyLoss().state());
        assertEquals(1, h.events(EventKind.LOSS_RESOLVED).size());
        assertEquals(0, h.problems().getCritical());
        report();
        assertEquals(List.of(), h.group("g").losses());
    }

    @Test
    void anOldHeartbeatOfTheWinnerIsNoLoss() {
        write(9_000, 1_000);
        failOver(9_000);
        assertEquals(List.of(), h.group("g").losses());
    }

    @Test
    void aNewLeaderEstimatesFromTheRecordedMarks() {
        write(9_000, 1_000);
        CoreHarness next = new CoreHarness();
        next.deliver(new ControllerEvent.Committed(h.raft.log));
        next.lead(2);
        Agents survivors = new Agents(next);
        Agent slave = survivors.unregistered("g", 2);
        slave.broker.address = two.broker.address;
        slave.broker.maxOffset = 1_000;
        survivors.pass(5_000);
        slave.broker.epoch = 2;
        survivors.pass(1_000);
        assertEquals(8_000, next.group("g").losses().get(0).bytes());
    }

    @Test
    void theUnacknowledgedTailOfAnAllAckGroupIsHarmless() {
        one.rule = AckRule.ALL_IN_SYNC;
        write(9_000, 1_000);
        failOver(1_000);
        report(Tails.of("t", Acknowledged.NEVER, Truncation.State.OPEN, 0));
        assertEquals(State.HARMLESS, onlyLoss().state());
        assertEquals(List.of(), h.events(EventKind.MESSAGES_LOST));
        assertEquals(1, h.events(EventKind.TAIL_TRUNCATED).size());
    }

    @Test
    void anUncleanElectionLosesMessagesEvenWithAllAck() {
        one.rule = AckRule.ALL_IN_SYNC;
        agents.inSync("g", 1);
        write(9_000, 1_000);
        electUncleanly();
        assertEquals(8_000, onlyLoss().bytes());
        report(Tails.of("t", Acknowledged.NEVER, Truncation.State.OPEN, 0));
        assertEquals("t", onlyLoss().id());
        assertTrue(onlyLoss().isOpen());
    }

    @ParameterizedTest(name = "the old master's loss is resolved: {0}")
    @ValueSource(booleans = {false, true})
    void aSlavesTailIsALossAfterAnUncleanElection(boolean resolved) {
        Agent three = agents.start("g", 3);
        one.rule = AckRule.ALL_IN_SYNC;
        agents.inSync("g", 1);
        write(9_000, 1_000);
        three.kill();
        electUncleanly();
        if (resolved) {
            report(Tails.of("old", Acknowledged.POSSIBLE, Truncation.State.DISMISSED, 0));
            report();
        }

        report(three, Tails.of("t", Acknowledged.NEVER, Truncation.State.OPEN, 0));

        assertTrue(h.group("g").losses().get(1).isOpen());
        assertEquals(List.of("t"), three.beat().value().lostTails());
    }

    @Test
    void aLaterUncleanElectionLeavesAHarmlessTailHarmless() {
        agents.inSync("g", 1);
        write(9_000, 1_000);
        report(two, Tails.of("t", Acknowledged.NEVER, Truncation.State.OPEN, 0));

        electUncleanly();
        agents.pass(2_000);

        assertEquals(State.HARMLESS, h.group("g").losses().get(0).state());
    }

    @ParameterizedTest
    @CsvSource({"false, OPEN", "true, HARMLESS"})
    void aTailIsALossIfTheWinnerMayHaveLostUnflushedMessages(boolean tailKept, State expected) {
        one.rule = AckRule.ALL_IN_SYNC;
        write(1_000, 1_000);
        two.kill();
        one.kill();
        agents.pass(3_000);
        two.broker.beating = true;
        two.candidacy = new Candidacy(0, 1_000, 0, tailKept, true);
        two.register();
        agents.pass(2 * ControllerSettings.DEFAULT.get(Settings.RESTART_ELECTION_WAIT_MS));
        assertEquals(2, h.master("g"));

        report(Tails.of("t", Acknowledged.NEVER, Truncation.State.OPEN, 0));

        assertEquals(expected, onlyLoss().state());
    }

    @Test
    void aLossStaysOpenWhenItsMessagesAreGone() {
        write(9_000, 1_000);
        failOver(1_000);
        report();
        assertTrue(onlyLoss().isOpen());
        report(Tails.open("t"));
        report();
        assertTrue(onlyLoss().isOpen());
    }

    @Test
    void aDismissedEstimateReopensWithItsCountButADismissedCountStaysClosed() {
        write(9_000, 1_000);
        failOver(1_000);
        assertEquals(List.of(), dismiss("another"));
        assertEquals(1, dismiss("epoch-2").size());
        assertEquals(List.of(), dismiss(""));
        report(Tails.open("t"));
        assertTrue(onlyLoss().isOpen());
        dismiss("");
        report(Tails.open("t"));
        assertEquals(State.DISMISSED, onlyLoss().state());
    }

    @Test
    void lossesAreBoundedAndAnUnchangedReportIsNotReplicated() {
        for (int i = 0; i < 40; i++) {
            report(Tails.open("t" + i));
        }
        assertEquals(32, h.group("g").losses().size());
        dismiss("t0");
        agents.pass(1_000);
        assertEquals("t39", h.group("g").losses().get(31).id());
        int proposals = h.raft.proposalCount;
        agents.pass(5_000);
        assertEquals(proposals, h.raft.proposalCount);
    }

    @Test
    void aLossIsRecordedWhileAControllerIsDown() {
        report(Tails.open("t"));
        CoreHarness mixed = CoreHarness.leading();
        mixed.raft.commonFormat = 8;
        Agent agent = new Agents(mixed).start("g", 1);
        agent.status = one.status;
        agent.beat();
        assertTrue(mixed.group("g").hasOpenLoss());
    }

    @Test
    void onlyALiveAgentThatReportsTruncationsIsAsked() {
        report();
        assertEquals(one.broker.connection, locate(1).value().value());
        assertEquals(Refusal.PRECONDITION_FAILED, locate(2).refusal());
        assertEquals(Refusal.UNKNOWN_REPLICA, locate(3).refusal());
        one.kill();
        assertEquals(Refusal.REPLICA_NOT_ALIVE, locate(1).refusal());
    }
}
