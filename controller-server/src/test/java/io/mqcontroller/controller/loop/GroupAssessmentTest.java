package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.Elected;
import io.mqcontroller.controller.api.HandOverOrder;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.api.KnownState;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.loop.CoreHarness.Answer;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.LogComparison;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.ReplicaStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what the leader decides, and what {@code mqctl} shows, for three replicas with the recommended settings. */
@NullMarked
class GroupAssessmentTest {
    private final CoreHarness h = CoreHarness.leading();
    private final Agents agents = new Agents(h);
    private final CoreMqctl ctl = new CoreMqctl(h);
    private final Agent one = agents.group("g", 3).get(0);
    private final Agent two = agents.all.get(1);
    private final Agent three = agents.all.get(2);

    @BeforeEach
    void configure() {
        for (Agent agent : agents.all) {
            agent.rule = AckRule.ALL_IN_SYNC;
            agent.broker.epoch = 1;
            agent.broker.maxOffset = 1_000;
            agent.candidacy = new Candidacy(0, -1, 0, false, true);
            agent.handOver = new HandOverReport(true, 0, Optional.empty(), "");
            agent.report(2, 1, List.of());
        }
        one.report(2, 1, List.of(Agents.slave(2, 0), Agents.slave(3, 0)));
        agents.pass(6_000);
    }

    @AfterEach
    void stop() {
        ctl.close();
    }

    private Answer<Elected> switchOver(Agent to) {
        return h.ask(RequestHandler::switchOver, ControllerService.SwitchOver.byDefault(CoreHarness.key("g"), to.id()));
    }

    private void handOver() {
        HandOverOrder order = one.beat().value().handOver().orElseThrow();
        one.resigns = true;
        one.handOver = new HandOverReport(true, order.number(), Optional.of(order.to()), "");
        one.beat();
        one.resigns = false;
    }

    private void pause() {
        h.ask(
                        RequestHandler::pauseElections,
                        new ControllerService.PauseElections(Optional.empty(), 600_000, "ann", ""))
                .value();
    }

    @Test
    void aGroupBelowItsMinimumAcceptsNoWrites() {
        ctl.expect(0, "health");
        agents.inSync("g", 1);
        agents.pass(2_000);
        ctl.expect(1, "health", "accepts no writes");
        ctl.expect(1, "group check g", "C/g: the group accepts no writes");
        ctl.expect(
                0, "group describe g", "accepts no writes: 1 of 2 required replicas in sync", "TooFewInSyncReplicas");
        ctl.expect(0, "group list -o json", "\"acceptsWrites\" : false");
        assertTrue(switchOver(one).message().startsWith("TOO_FEW_REPLICAS"));

        agents.inSync("g", 1, 2);
        agents.pass(2_000);
        ctl.expect(0, "health");
    }

    @Test
    void aGroupWhoseDisksFillUpIsWarnedAboutAndThenAcceptsNoWrites() {
        reportFromAll(agent -> agent.diskNearlyFull = true);
        ctl.expect(0, "health");
        ctl.expect(0, "group describe g", "running out of disk space on replicas 1, 2, 3", "BrokerDiskNearlyFull");

        reportFromAll(agent -> {
            agent.unfit = "its disk is full";
            agent.storeRejection = agent.unfit;
            agent.diskNearlyFull = true;
        });
        ctl.expect(1, "health", "accepts no writes");
        ctl.expect(0, "group describe g", "is full or has failed", "BrokerStoreRejectsWrites");
        ctl.expect(0, "group list -o json", "\"acceptsWrites\" : false");
    }

    @Test
    void aGroupsReportShowsAProblemAtOnceAndTheSummaryWithinASecond() {
        one.storeRejection = "its disk is full";
        one.diskNearlyFull = true;
        one.report(2, 1, one.status.getSlavesList());
        one.beat();
        ctl.expect(0, "group describe g", "is full or has failed");

        agents.pass(1_000);
        ctl.expect(1, "health", "accepts no writes");
    }

    @Test
    void aFeatureWithUnreplicatedStateVoidsTheVerdictsAndIsNamed() {
        reportFromAll(agent -> agent.unreplicatedFeatures = agent == two ? List.of("transRocksDBEnable") : List.of());

        assertEquals(
                List.of("transRocksDBEnable = false"),
                h.details("g").getSurvives(0).getSettingsList());
        assertEquals("NO", h.details("g").getSurvives(0).getVerdict());
        ctl.expect(0, "group describe g", "transRocksDBEnable = false");
    }

    @Test
    void aMasterIsDispensableOnlyIfEnoughFitMembersRemain() {
        assertEquals(List.of(one.id(), two.id(), three.id()), dispensable());

        reportFromAll(agent -> agent.unfit = agent == one ? "" : "its disk is full");
        assertEquals(List.of(two.id(), three.id()), dispensable());

        reportFromAll(agent -> agent.unfit = "");
        three.kill();
        agents.inSync("g", 1, 2);
        agents.pass(2_000);
        assertEquals(List.of(three.id()), dispensable());
    }

    /** A report for an outdated epoch changes nothing. */
    private List<BrokerId> dispensable() {
        return one.ended(0).value().dispensable();
    }

    private void reportFromAll(Consumer<Agent> change) {
        for (Agent agent : agents.all) {
            change.accept(agent);
            agent.report(2, 1, agent.status.getSlavesList());
        }
        agents.pass(2_000);
    }

    @Test
    void silentMembersCountOnlyWhileTheyReplicate() {
        two.kill();
        three.kill();
        agents.pass(2_000);
        ctl.expect(0, "health");
        one.report(2, 1, List.of());
        agents.pass(2_000);
        ctl.expect(1, "health");
    }

    @Test
    void aLoneSurvivorIsNoFailover() {
        three.kill();
        agents.inSync("g", 1, 2);
        agents.pass(2_000);
        ctl.expect(0, "group describe g", "would reject them after a failover", "Restart broker 3");
    }

    @Test
    void aPausedGroupIsNotSaidToFailOver() {
        two.report(1, 1, List.of());
        three.kill();
        pause();
        agents.pass(2_000);
        ctl.expect(0, "group describe g", "would not fail over", "accepts writes, but replica 3 is down");
    }

    @Test
    void aSwitchoverSucceedsOnlyWhenASlaveHasJoined() {
        Answer<Elected> answer = switchOver(two);
        handOver();
        agents.pass(2_000);
        assertTrue(answer.isWaiting());
        agents.inSync("g", 2, 3);
        two.beat();
        assertTrue(answer.value().changed());
    }

    @Test
    void aSwitchoverAfterWhichNoSlaveJoinsSaysSo() {
        Answer<Elected> answer = switchOver(two);
        handOver();
        agents.pass(11_000);
        assertTrue(answer.isIndeterminate());
        assertTrue(answer.get().toString().contains("minInSyncReplicas"));
    }

    @Test
    void aSwitchoverThatCannotReachTheMinimumIsRejected() {
        two.report(3, 1, List.of());
        three.kill();
        agents.pass(1_000);
        ctl.expect(4, "group switchover g --to 2 --dry-run", "TOO_FEW_REPLICAS");
        assertTrue(switchOver(two).message().startsWith("TOO_FEW_REPLICAS"));
    }

    @Test
    void aSlaveThatLacksUnconsumedMessagesDegradesTheGroup() {
        three.candidacy = new Candidacy(500, -1, 500, false, true);
        agents.pass(2_000);
        ctl.expect(0, "group list -o json", "\"state\" : \"degraded\"");
    }

    @Test
    void aCorruptMasterDegradesTheGroup() {
        one.status = AgentStatus.newBuilder()
                .setLogComparison(LogComparison.newBuilder()
                        .setState(LogState.LOG_DAMAGED)
                        .setDifferences(1)
                        .setDamage("bad block"))
                .build();
        agents.pass(2_000);
        ctl.expect(0, "group list -o json", "\"state\" : \"degraded\"");
        assertEquals("DAMAGED_LOG", h.problems().getCode());
    }

    @Test
    void theViewHasTheAssessmentOfEachReplica() {
        two.unfit = "its disk is full";
        one.report(2, 1, List.of());
        agents.pass(2_000);
        List<ReplicaStatus> replicas = h.status("g").getReplicasList();
        assertEquals(
                List.of(false, false, true),
                replicas.stream().map(ReplicaStatus::getCanTakeOver).toList());
        assertTrue(replicas.stream().noneMatch(ReplicaStatus::getSwitchoverTarget), "no slave is connected");
    }

    @Test
    void aDryRunOfADrainKnowsThatNoSlaveReplicates() {
        one.report(2, 1, List.of());
        one.beat();
        ctl.expect(4, "drain --group g --id 1 --dry-run", "NOT_CONNECTED");
    }

    @Test
    void twoCopiesOfThreeWithoutAllAckAreUnsafe() {
        one.rule = AckRule.WEAKER;
        one.report(1, 2, List.of());
        one.beat();
        assertEquals("NO", h.details("g").getSurvives(0).getVerdict());
        one.report(1, 3, List.of());
        one.beat();
        assertEquals("UNKNOWN", h.details("g").getSurvives(0).getVerdict());
    }

    @Test
    void anUncleanElectionDoesNotPreferAnEmptyLogWithANewerEpoch() {
        agents.inSync("g", 1);
        two.broker.epoch = 0;
        three.broker.maxOffset = 0;
        one.kill();
        agents.pass(5_000);
        ctl.expect(0, "group elect g --unclean --dry-run", "replica 2 would become master");
    }

    @Test
    void anUncleanElectionFirstSuggestsTheStoppedReplicasThatHaveEverything() {
        agents.inSync("g", 1, 3);
        one.broker.maxOffset = 2_000;
        three.broker.maxOffset = 2_000;
        agents.pass(1_000);
        three.kill();
        agents.inSync("g", 1);
        one.kill();
        agents.pass(5_000);
        String third = "3 at " + three.broker.address;
        ctl.expect(0, "group elect g --unclean --dry-run", "first try to start", third);
        ctl.expect(2, "group elect g --unclean", "first try to start", third);
        ctl.expect(0, "group describe g", third);
    }

    /** Its longer log is an unacknowledged tail, which no slave can fetch. */
    @Test
    void aMasterThatLostItsReplicationLinksIsReplacedWithoutACatchUp() {
        one.broker.maxOffset = 50_000_000;
        one.report(
                2,
                1,
                List.of(Agents.slave(2, 49_999_000).toBuilder().setLagMs(5_000).build()));
        agents.pass(5_000);
        one.known = new KnownState(Optional.empty(), 0, SyncStateSet.EMPTY, true);
        one.unfit = "it reaches no slave";

        assertEquals(0, one.beat().value().leaseMs());
        assertEquals(2, h.master("g"));
        two.broker.epoch = 2;
        agents.pass(5_000);
        assertEquals(2, h.master("g"));
        assertFalse(h.group("g").hasOpenLoss());
    }

    @Test
    void aFailedSwitchoverReturnsToTheOldMasterDuringAPause() {
        pause();
        Answer<Elected> answer = switchOver(two);
        handOver();
        two.fenced = true;
        two.resigns = true;
        two.beat();
        agents.pass(3_000);
        assertEquals(1, h.master("g"));
        assertTrue(answer.message().startsWith("PROMOTION_FAILED"));
    }

    private void crashAllDuringAPauseAndRestartTheMaster(long logEnd) {
        pause();
        agents.all.forEach(Agent::kill);
        agents.pass(5_000);
        one.broker.maxOffset = logEnd;
        restart(one);
        assertEquals(0, h.master("g"));
    }

    private void restart(Agent agent) {
        agent.fenced = true;
        agent.register().value();
        agent.broker.beating = true;
        agents.pass(1_000);
    }

    @Test
    void aCrashedMasterReturnsAfterTheRestartWaitDuringAPauseEvenUnderANewLeader() {
        crashAllDuringAPauseAndRestartTheMaster(1_000);
        h.follow(CoreHarness.OTHER);
        h.lead(2);
        agents.pass(22_000);
        assertEquals(1, h.master("g"));
    }

    @Test
    void aCrashedMasterReturnsWithItsSlavesDuringAPause() {
        two.broker.priority = 0;
        crashAllDuringAPauseAndRestartTheMaster(1_000);
        restart(two);
        restart(three);
        assertEquals(1, h.master("g"));
    }

    @Test
    void aCrashedMasterWithAShorterLogIsNotElectedDuringAPause() {
        crashAllDuringAPauseAndRestartTheMaster(900);
        agents.pass(30_000);
        assertEquals(0, h.master("g"));
        restart(two);
        restart(three);
        assertEquals(0, h.master("g"));
    }
}
