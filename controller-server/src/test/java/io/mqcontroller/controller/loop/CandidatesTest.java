package io.mqcontroller.controller.loop;

import static io.mqcontroller.controller.loop.CoreHarness.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService.ElectMaster;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.ControllerService.SwitchOver;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.controller.decide.UncleanPolicy;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.loop.CoreHarness.Answer;
import io.mqcontroller.controller.loop.CoreHarness.Broker;
import io.mqcontroller.controller.mastership.ControllerSettings;
import io.mqcontroller.controller.replication.SnapshotCodec;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.Explanation.Why;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which replicas are elected after restarts, after an election whose winner never began, and with partial logs. */
class CandidatesTest {
    private static final long WAIT_MS = ControllerSettings.DEFAULT.get(Settings.RESTART_ELECTION_WAIT_MS);
    private static final long END = 1_000;
    private static final long FLUSHED = 800;

    private CoreHarness h = CoreHarness.leading();
    private Agents agents = new Agents(h);
    private Agent one;
    private Agent two;
    private Agent three;

    private void group(int size) {
        List<Agent> members = agents.group("g", size);
        one = members.get(0);
        two = members.get(1);
        three = members.get(size - 1);
        for (Agent agent : members) {
            agent.rule = AckRule.ALL_IN_SYNC;
            agent.handOver = new HandOverReport(true, 0, Optional.empty(), "");
            agent.broker.maxOffset = END;
            agent.candidacy = new Candidacy(0, FLUSHED, 0, false, true);
        }
        one.status = Agents.status(List.of(Agents.slave(2, 0), Agents.slave(3, 0)));
        agents.pass(Agents.COUNTED_MS + 3_000);
    }

    /** All brokers and controllers go down together, and a controller starts from its snapshot. */
    private void powerCut() throws IOException {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        SnapshotCodec.write(h.core.state(), snapshot);
        List<Agent> before = agents.all;
        h = new CoreHarness();
        h.deliver(new ControllerEvent.Restore(new ByteArrayInputStream(snapshot.toByteArray()), failure -> {}));
        h.lead(7);
        agents = new Agents(h);
        for (Agent old : before) {
            agents.unregistered("g", old.broker.id).freeze();
        }
        one = agents.all.get(0);
        two = agents.all.get(1);
    }

    private static void returns(Agent agent, long maxOffset, boolean tailKept) {
        agent.broker.maxOffset = maxOffset;
        agent.broker.beating = true;
        agent.candidacy = new Candidacy(0, maxOffset, 0, tailKept, true);
        agent.fenced = true;
        agent.register();
        agent.beat();
        agent.fenced = false;
    }

    private void bothDie() {
        two.kill();
        one.kill();
        agents.pass(3_000);
    }

    private void isMaster(Agent agent) {
        assertEquals(Optional.of(agent.id()), h.group("g").master());
    }

    private void waits(Why why) {
        assertEquals(Optional.empty(), h.group("g").master());
        assertEquals(
                why.name(),
                h.details("g").getTroubleReason().getCode(),
                h.details("g").getTrouble());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, FLUSHED - 1})
    void anEmptyOrRolledBackStoreWaitsForAMemberThatHasEverythingEvenUnderNewControllers(long left) throws IOException {
        group(2);
        powerCut();
        returns(two, left, true);
        agents.pass(3 * WAIT_MS);
        waits(Why.SET_LOST);
        assertEquals(
                Why.LOG_LOST.name(),
                h.details("g").getReplicas(1).getNotElectableReason().getCode());
        assertTrue(h.designate("g", 2).message().contains("less than it had"));
        returns(one, END, false);
        isMaster(one);
    }

    @Test
    void anOperatorMayGiveTheMissingMessagesUpWhereNoMasterIsAlive() {
        group(2);
        returns(two, 0, true);
        ElectMaster order = new ElectMaster(CoreHarness.ref("g"), Optional.of(two.id()), true, true);
        assertTrue(h.ask(RequestHandler::electMaster, order).message().contains("less than it had"));
        one.kill();
        agents.pass(3_000);
        h.ask(RequestHandler::electMaster, order).value();
        agents.pass(3_000);
        isMaster(two);
        assertTrue(h.observer.elections.contains("g OPERATOR 2 unclean"));
    }

    @Test
    void aMasterThatRestartsEmptyLosesItsRoleEvenIfItIsTheOnlyMember() {
        group(2);
        agents.inSync("g", 1);
        returns(one, 0, true);
        agents.pass(3 * WAIT_MS);
        waits(Why.SET_LOST);
    }

    @Test
    void anEmptiedSlaveIsElectableAgainWhenItHasCaughtUp() {
        group(2);
        returns(two, 0, true);
        agents.pass(1_000);
        assertTrue(switchOver(two, true).message().startsWith("NOT_ELIGIBLE: "));
        two.broker.maxOffset = END;
        agents.pass(3_000);
        one.kill();
        agents.pass(100);
        isMaster(two);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1_000})
    void aRequestFromBeforeItsRestartDoesNotAdmitASlaveThatLacksMessages(long delayMs) {
        slaveLeavesAndReturnsWith(END - 1);
        agents.pass(delayMs);
        Answer<RoleView> join = askForSet(1, 2);
        agents.pass(3_000);
        assertEquals(ids(1), h.group("g").syncStateSet().members());
        assertTrue(join.message().contains("it has restarted"), join.message());
    }

    @Test
    void aNewLeaderAdmitsNoRestartedSlaveBeforeItKnowsTheMastersLog() throws IOException {
        slaveLeavesAndReturnsWith(END - 1);
        powerCut();
        two.broker.epoch = 1;
        returns(two, END - 1, false);
        askForSet(1, 2);
        assertEquals(ids(1), h.group("g").syncStateSet().members());
    }

    @Test
    void aWaitingRequestDoesNotAdmitTheSlavesNextProcess() {
        slaveLeavesAndReturnsWith(END - 1);
        Answer<RoleView> join = askForSet(1, 2);
        returns(two, END, false);
        assertTrue(join.isThere());
        assertEquals(ids(1), h.group("g").syncStateSet().members());
        askForSet(1, 2);
        assertEquals(ids(1, 2), h.group("g").syncStateSet().members());
    }

    @Test
    void aRestartedSlaveJoinsAlthoughTheMasterHasWrittenMoreSince() {
        slaveLeavesAndReturnsWith(END - 1);
        agents.pass(1_000);
        one.broker.maxOffset = 2 * END;
        askForSet(1, 2);
        agents.pass(1_000);
        two.broker.maxOffset = END;
        agents.pass(900);
        one.kill();
        agents.pass(100);
        isMaster(two);
    }

    @Test
    void aRestartedSlaveNeedsNoPartialMessageThatItsMasterHasTruncated() {
        slaveLeavesAndReturnsWith(END - 1);
        agents.pass(1_000);
        one.broker.maxOffset = END - 1;
        agents.pass(1_000);
        askForSet(1, 2);
        assertEquals(ids(1, 2), h.group("g").syncStateSet().members());
    }

    private void slaveLeavesAndReturnsWith(long offset) {
        group(2);
        askForSet(1).value();
        two.broker.epoch = 1;
        returns(two, offset, false);
    }

    private Answer<RoleView> askForSet(long... members) {
        return h.alter("g", 1, 1, ids(members), h.group("g").syncStateSet().epoch());
    }

    @Test
    void theLongestLogWinsAsSoonAsAllMembersAreBackWhateverTheirEpochFilesSay() {
        group(2);
        bothDie();
        one.broker.epoch = 1;
        returns(one, END - 100, false);
        agents.pass(WAIT_MS / 2);
        waits(Why.ELECTION_WAITS);
        returns(two, END - 50, false);
        isMaster(two);
    }

    @Test
    void theWaitForOtherMembersIsBounded() {
        group(2);
        bothDie();
        returns(two, END - 100, false);
        agents.pass(WAIT_MS - 10);
        waits(Why.ELECTION_WAITS);
        agents.pass(10);
        isMaster(two);
        assertEquals("g MASTER_MISSING 2", h.observer.elections.get(h.observer.elections.size() - 1));
    }

    @Test
    void anOperatorEndsTheWait() {
        group(2);
        bothDie();
        returns(two, END - 100, false);
        h.designate("g", 2).value();
        isMaster(two);
    }

    @Test
    void aMemberThatCanHaveLostNothingIsElectedImmediately() {
        group(2);
        bothDie();
        returns(two, END, true);
        isMaster(two);
    }

    @Test
    void aGracefulStopDoesNotHideThePowerCutBeforeIt() {
        group(2);
        bothDie();
        returns(two, END, false);
        returns(two, END, true);
        waits(Why.ELECTION_WAITS);
    }

    @Test
    void aSlaveThatMerelyLagsIsElectedImmediately() {
        group(2);
        one.broker.maxOffset = 100 * END;
        agents.pass(3_000);
        one.kill();
        agents.pass(100);
        isMaster(two);
    }

    @Test
    void uncleanElectionsTakeALostLogButSaySo() {
        h = new CoreHarness(new UncleanPolicy());
        h.lead(1);
        agents = new Agents(h);
        group(2);
        bothDie();
        returns(two, 0, true);
        isMaster(two);
        assertTrue(h.observer.elections.contains("g MASTER_MISSING 2 unclean"));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, END - 1})
    void anUnmodifiedBrokerMustReturnWithWhatItReportedLongAgo(long left) {
        h.group("g", 2);
        h.brokers.values().forEach(broker -> broker.maxOffset = END);
        h.pass(left == 0 ? 3_000 : 20_000);
        Broker slave = h.broker("g", 2);
        h.kill(slave);
        h.kill(h.broker("g", 1));
        h.pass(100);
        slave.maxOffset = left;
        slave.beating = true;
        h.register(slave);
        h.pass(3 * WAIT_MS);
        waits(Why.SET_LOST);
    }

    @Test
    void aWinnerThatNeverAnswersLeavesTheFormerMembersElectable() throws IOException {
        group(2);
        two.freeze();
        one.kill();
        agents.pass(100);
        isMaster(two);
        powerCut();
        agents.pass(6_000);
        waits(Why.SET_DEAD);
        assertEquals(CoreHarness.ids(1, 2), h.group("g").syncStateSet().members());
        returns(one, END, true);
        isMaster(one);
    }

    @Test
    void theThirdReplicaTakesOverWhenTheMasterAndItsSuccessorDieTogether() {
        group(3);
        two.freeze();
        one.kill();
        agents.pass(100);
        isMaster(two);
        agents.pass(Agents.LEASE_MS);
        isMaster(three);
    }

    @Test
    void aWinnerThatDoesNotWaitForItsLeaseMayHaveWritten() {
        group(3);
        three.candidacy = Candidacy.UNKNOWN;
        three.broker.priority = 1;
        agents.pass(2_000);
        three.freeze();
        one.kill();
        agents.pass(6_000);
        waits(Why.SET_DEAD);
        assertEquals(CoreHarness.ids(3), h.group("g").syncStateSet().members());
    }

    @Test
    void aLeaderElectsNoAgentBeforeOneHeartbeatHasCheckedItsRecord() throws IOException {
        group(2);
        powerCut();
        one.ended(h.group("g").masterEpoch());
        agents.pass(500);
        isMaster(one);
        assertTrue(h.electForNobody("g").message().contains("has not received a heartbeat"));
        two.broker.maxOffset = END;
        two.beat();
        isMaster(two);
    }

    @Test
    void marksAreRecordedWhileAControllerIsDown() {
        h.raft.commonFormat = 8;
        group(2);
        agents.pass(2_000);
        one.broker.maxOffset = 2 * END;
        agents.pass(2_000);
        assertEquals(2 * END, h.group("g").replicas().get(one.id()).mark().writtenOffset());
    }

    @Test
    void aReplicaThatLacksUnconsumedMessagesIsTheLastChoice() {
        group(3);
        two.candidacy = new Candidacy(500, FLUSHED, 500, false, true);
        two.broker.priority = 1;
        two.beat();
        one.kill();
        agents.pass(100);
        isMaster(three);
    }

    @Test
    void noPlannedChangeGoesToAReplicaThatLacksUnconsumedMessagesUnlessTheLossIsAllowed() {
        group(2);
        two.candidacy = new Candidacy(500, FLUSHED, 500, false, true);
        two.beat();
        assertTrue(switchOver(two, false).message().startsWith("LACKS_BACKLOG: "));
        assertTrue(h.designate("g", 2).message().startsWith("LACKS_BACKLOG: "));
        Drain drain = new Drain(
                new Drain.OneReplica(CoreHarness.key("g"), new BrokerId(1)), Drain.Action.BEGIN_ALLOWING_DOWNTIME);
        h.ask(RequestHandler::drain, drain).value();
        agents.pass(1_000);
        assertTrue(h.ask(RequestHandler::drain, drain)
                .value()
                .getReplicas(0)
                .getHindrance()
                .startsWith("LACKS_BACKLOG: "));
        assertTrue(switchOver(two, true).isWaiting());
    }

    @Test
    void aGroupIsNotOkWhileASlaveLacksUnconsumedMessages() {
        group(2);
        two.candidacy = new Candidacy(500, FLUSHED, 500, false, true);
        agents.pass(2_000);
        assertEquals("NO_OTHER_IN_SYNC", h.status("g").getProblem().getCode());
        assertFalse(h.status("g").getReplicas(1).getCanTakeOver());

        one.candidacy = new Candidacy(0, FLUSHED, 500, false, true);
        agents.pass(2_000);
        assertEquals(List.of(), h.problems().getWorstList());
    }

    @Test
    void aLaterBeginningIsHarmlessOnceTheMessagesBeforeItAreConsumed() {
        group(2);
        two.candidacy = new Candidacy(500, FLUSHED, 500, false, true);
        one.candidacy = new Candidacy(0, FLUSHED, 500, false, true);
        agents.pass(500);
        assertTrue(switchOver(two, false).isWaiting());
    }

    private Answer<Elected> switchOver(Agent to, boolean mayLose) {
        return h.ask(RequestHandler::switchOver, new SwitchOver(CoreHarness.ref("g"), to.id(), 3_000, 1_000, mayLose));
    }
}
