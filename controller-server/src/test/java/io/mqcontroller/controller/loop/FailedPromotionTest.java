package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.ControllerService.SwitchOver;
import io.mqcontroller.controller.api.Drain;
import io.mqcontroller.controller.api.HandOverOrder;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.api.KnownState;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.loop.CoreHarness.Answer;
import io.mqcontroller.controller.replication.SnapshotCodec;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.GroupProblem;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.proto.controller.DrainedReplica;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests what the leader does when an elected replica does not become master. */
class FailedPromotionTest {
    private static final String CAUSE = "its switch to master failed: disk";

    private static final Candidacy AWAITS_LEASE = new Candidacy(-1, -1, -1, false, true);

    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private Agent one;
    private Agent two;
    private Agent three;

    private void group(AckRule rule) {
        List<Agent> members = agents.group("g", 3);
        one = members.get(0);
        two = members.get(1);
        three = members.get(2);
        for (Agent agent : members) {
            agent.rule = rule;
            agent.broker.maxOffset = 1_000;
            agent.candidacy = AWAITS_LEASE;
            agent.handOver = new HandOverReport(true, 0, Optional.empty(), "");
        }
        one.status = Agents.status(List.of(Agents.slave(2, 0), Agents.slave(3, 0)));
        agents.pass(Agents.COUNTED_MS + 3_000);
    }

    private Answer<Elected> askForTwo() {
        return h.ask(RequestHandler::switchOver, new SwitchOver(CoreHarness.ref("g"), two.id(), 3_000, 1_000, false));
    }

    /** Replica 1 carries out its order; replica 2 is elected and begins its switch. */
    private void handOver() {
        HandOverOrder order = one.beat().value().handOver().orElseThrow();
        two.fenced = true;
        one.resigns = true;
        one.handOver = new HandOverReport(true, order.number(), Optional.of(order.to()), "");
        one.beat();
        one.resigns = false;
        one.handOver = new HandOverReport(true, order.number(), Optional.empty(), "");
        isMaster(two);
    }

    private Answer<Elected> switchOverToTwo() {
        Answer<Elected> answer = askForTwo();
        handOver();
        return answer;
    }

    private void failOverToTwo() {
        two.fenced = true;
        one.kill();
        agents.pass(100);
        isMaster(two);
    }

    private int epoch() {
        return h.group("g").masterEpoch();
    }

    private static void givesBack(Agent agent) {
        agent.fenced = true;
        agent.resigns = true;
        agent.unfit = CAUSE;
        agent.beat();
    }

    private void isMaster(Agent agent) {
        assertEquals(Optional.of(agent.id()), h.group("g").master());
    }

    private void hasNoMaster(long... syncStateSet) {
        assertEquals(Optional.empty(), h.group("g").master());
        assertEquals(CoreHarness.ids(syncStateSet), h.group("g").syncStateSet().members());
    }

    @Test
    void aSwitchoverSucceedsOnlyWhenTheNewMasterAcceptsWrites() {
        group(AckRule.WEAKER);
        Answer<Elected> answer = switchOverToTwo();
        agents.pass(1_000);
        assertTrue(answer.isWaiting());
        assertTrue(askForTwo().message().startsWith("UNDER_WAY: "), "a retry must not report success either");
        two.fenced = false;
        two.known = new KnownState(Optional.empty(), 0, SyncStateSet.EMPTY, true);
        two.beat();
        assertTrue(answer.isWaiting());
        two.known = KnownState.UNKNOWN;
        two.beat();
        assertTrue(answer.value().changed());
    }

    @Test
    void theOutcomeIsUnknownIfThePromotionDoesNotEndOrTheLeaderChanges() {
        group(AckRule.WEAKER);
        Answer<Elected> answer = switchOverToTwo();
        agents.pass(5_100);
        assertTrue(answer.isIndeterminate());
        Answer<Elected> retry = askForTwo();
        assertTrue(retry.isWaiting());
        h.follow(CoreHarness.OTHER);
        assertTrue(retry.isIndeterminate());
    }

    @Test
    void theOldMasterGetsTheRoleBackEvenIfOnlyALaggingSlaveIsFit() {
        group(AckRule.WEAKER);
        three.broker.maxOffset = 900;
        three.beat();
        Answer<Elected> answer = switchOverToTwo();
        one.unfit = "it lacks the metadata of its master";
        one.beat();
        int failedEpoch = epoch();
        givesBack(two);
        isMaster(one);
        assertEquals(failedEpoch + 1, epoch());
        assertEquals(Refusal.SWITCH_OVER_REFUSED, answer.refusal());
        assertTrue(answer.message().startsWith("PROMOTION_FAILED: "), answer.message());
        assertTrue(answer.message().contains(CAUSE + "; replica 1 is master"), answer.message());
    }

    @Test
    void anOldMasterThatHasLostTheEndOfItsLogIsNotPreferred() {
        group(AckRule.ALL_IN_SYNC);
        switchOverToTwo();
        one.broker.maxOffset = 900;
        one.register();
        one.beat();
        givesBack(two);
        isMaster(three);
    }

    @Test
    void aNewLeaderGivesTheRoleBack() {
        group(AckRule.WEAKER);
        switchOverToTwo();
        h.follow(CoreHarness.OTHER);
        h.lead(7);
        givesBack(two);
        isMaster(two);
        agents.pass(Agents.COUNTED_MS);
        isMaster(one);
    }

    @Test
    void aLeaderThatKnowsTheElectionOnlyFromASnapshotGivesTheRoleBack() throws IOException {
        group(AckRule.ALL_IN_SYNC);
        switchOverToTwo();
        h.follow(CoreHarness.OTHER);
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        SnapshotCodec.write(h.core.state(), snapshot);
        h.deliver(new ControllerEvent.Restore(new ByteArrayInputStream(snapshot.toByteArray()), failure -> {}));
        h.lead(7);
        givesBack(two);
        agents.pass(Agents.COUNTED_MS);
        isMaster(one);
    }

    @Test
    void aMasterThatMayHaveAcceptedAWriteIsNotReplacedFromThePreviousSet() {
        group(AckRule.WEAKER);
        switchOverToTwo();
        two.fenced = false;
        two.beat();
        givesBack(two);
        hasNoMaster(2);
    }

    @Test
    void writesUnderAnEarlierEpochOfTheSameWinnerCount() {
        group(AckRule.WEAKER);
        switchOverToTwo();
        two.fenced = false;
        two.beat();
        two.fenced = true;
        two.register();
        two.beat();
        isMaster(two);
        givesBack(two);
        hasNoMaster(2);
    }

    @Test
    void aWinnerThatFallsSilentIsReplacedByTheOldMaster() {
        group(AckRule.WEAKER);
        switchOverToTwo();
        two.freeze();
        agents.pass(3_000);
        isMaster(one);
    }

    @Test
    void afterAFailoverTheNextMemberIsElectedAndThenTheSetWaitsForAnyMember() {
        group(AckRule.ALL_IN_SYNC);
        failOverToTwo();
        givesBack(two);
        isMaster(three);
        givesBack(three);
        agents.pass(Agents.COUNTED_MS);
        hasNoMaster(1, 2, 3);
        one.beat();
        isMaster(one);
    }

    @Test
    void aMemberThatHasRestartedWaitsForTheLeaseOfTheMasterBeforeTheFailedOne() {
        group(AckRule.ALL_IN_SYNC);
        one.beat();
        three.register();
        three.beat();
        failOverToTwo();
        givesBack(two);
        isMaster(two);
        agents.pass(Agents.COUNTED_MS);
        isMaster(three);
    }

    @Test
    void aReplicaThatWasOutsideTheSetOrWasEmptiedIsNotElected() {
        group(AckRule.ALL_IN_SYNC);
        agents.inSync("g", 1, 2);
        failOverToTwo();
        one.broker.maxOffset = 0;
        one.register();
        one.beat();
        givesBack(two);
        agents.pass(30_000);
        hasNoMaster(1, 2);
    }

    @Test
    void aFailedFirstMasterIsReplacedOnlyAmongEmptyLogs() {
        one = agents.unregistered("g", 1);
        two = agents.unregistered("g", 2);
        three = agents.unregistered("g", 3);
        two.broker.maxOffset = 500;
        one.fenced = true;
        one.candidacy = AWAITS_LEASE;
        one.broker.maxOffset = 0;
        three.broker.maxOffset = 0;
        for (Agent agent : List.of(one, two, three)) {
            h.apply(agent.broker).value();
            agent.register().value();
            agent.beat().value();
            if (agent == one) {
                h.designate("g", 1).value();
            }
        }
        isMaster(one);
        givesBack(one);
        isMaster(three);
    }

    @Test
    void aDrainIsNotFinishedByASwitchoverThatFails() {
        group(AckRule.WEAKER);
        Drain drain = new Drain(
                new Drain.OneReplica(CoreHarness.key("g"), new BrokerId(1)), Drain.Action.BEGIN_ALLOWING_DOWNTIME);
        h.ask(RequestHandler::drain, drain).value();
        h.pass(600);
        handOver();
        assertTrue(h.ask(RequestHandler::drain, drain).value().getReplicas(0).getMaster());
        givesBack(two);
        isMaster(one);
        DrainedReplica drained = h.ask(RequestHandler::drain, drain).value().getReplicas(0);
        assertTrue(drained.getMaster());
        assertTrue(drained.getHindrance().startsWith("PROMOTION_FAILED: "), drained.getHindrance());
    }

    @Test
    void anUnfitSlaveIsNotElectableAndAGroupWithoutAFitSlaveIsNotOk() {
        group(AckRule.WEAKER);
        two.unfit = CAUSE;
        agents.pass(2_000);
        assertTrue(h.details("g").getReplicas(1).getNotElectable().endsWith(CAUSE));
        assertTrue(askForTwo().message().endsWith(CAUSE));
        assertEquals(
                GroupProblem.Reason.REPLICA_UNFIT.name(),
                h.details("g").getProblem().getCode());
        three.unfit = CAUSE;
        agents.pass(2_000);
        assertEquals(
                GroupProblem.Reason.NO_OTHER_IN_SYNC.name(),
                h.details("g").getProblem().getCode());
        assertEquals("NO_SUCCESSOR", h.problems().getCode());
        two.unfit = "";
        three.unfit = "";
        agents.pass(2_000);
        assertEquals("ALL_WELL", h.problems().getCode());
    }
}
