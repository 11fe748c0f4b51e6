package io.mqcontroller.controller.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.HandOverReport;
import io.mqcontroller.controller.loop.Agents.Agent;
import io.mqcontroller.controller.state.AckRule;
import io.mqcontroller.proto.controller.DroppedMessages;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.FailedAddress;
import io.mqcontroller.proto.controller.HeldFiles;
import io.mqcontroller.proto.controller.OverdueAges;
import io.mqcontroller.proto.controller.PullCounts;
import io.mqcontroller.proto.controller.ReplicaHealth;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SendCounts;
import io.mqcontroller.proto.controller.UnfitCode;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what follows from the measurements of three agents with the recommended settings. */
@NullMarked
class MeasuredHealthTest {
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
            agent.handOver = new HandOverReport(true, 0, Optional.empty(), "");
            agent.report(2, 1, List.of(Agents.slave(1, 0), Agents.slave(2, 0), Agents.slave(3, 0)));
        }
        report(healthy(), one, two, three);
        agents.pass(4_000);
    }

    @AfterEach
    void stop() {
        ctl.close();
    }

    private ReplicaHealth.Builder healthy() {
        return ReplicaHealth.newBuilder()
                .setSyncStateSetEpoch(h.group("g").syncStateSet().epoch());
    }

    private ReplicaHealth.Builder slow(long waitMs) {
        return healthy().setSlowDisk(true).setSyncWaitMs(waitMs);
    }

    private ReplicaHealth.Builder failing(long sends) {
        SendCounts counts = SendCounts.newBuilder().setRejected(sends).build();
        return healthy()
                .setSends(counts)
                .setRecentSends(counts)
                .setSendsFail(true)
                .setSendFailure("a new cause");
    }

    private ReplicaHealth.Builder missing(long id) {
        return healthy()
                .addFailedChecks(FailedAddress.newBuilder()
                        .setBrokerId(id)
                        .setAddress("host:1")
                        .setReason("timed out"));
    }

    private void report(ReplicaHealth.Builder health, Agent... senders) {
        for (Agent agent : senders) {
            agent.status = agent.status.toBuilder().setHealth(health).build();
        }
        agents.pass(2_000);
    }

    private void expectMaster(Agent expected) {
        agents.pass(5_000);
        assertEquals(Optional.of(expected.id()), h.group("g").master());
    }

    @Test
    void failingSendsAreReportedWhateverTheCauseAndChangeNoMaster() {
        report(failing(7), one);
        ctl.expect(1, "health", "has failing sends");
        ctl.expect(1, "group check g", "fails most sends");
        ctl.expect(0, "group describe g", "on replica 1: a new cause", "7 rejected", "SendsFail");
        expectMaster(one);
        report(healthy(), one);
        ctl.expect(0, "health");
    }

    @Test
    void sendsToASlaveCountOnlyIfTheyAreTheMajority() {
        report(failing(7), two);
        ctl.expect(1, "health");
        report(healthy().setRecentSends(SendCounts.newBuilder().setAcknowledged(8)), one);
        ctl.expect(0, "health");
    }

    @Test
    void anUnreachableSlaveIsNoTargetAndTheLastChoice() {
        report(missing(2), three);
        ctl.expect(0, "group describe g", "replica 3 cannot use replica 2 at host:1: timed out", "as a last resort");
        assertTrue(h.ask(
                        RequestHandler::switchOver,
                        ControllerService.SwitchOver.byDefault(CoreHarness.key("g"), two.id()))
                .message()
                .startsWith("NOT_ELIGIBLE"));
        one.kill();
        expectMaster(three);
    }

    @Test
    void findingsUnderAnOlderSyncStateSetBlockNothing() {
        report(missing(2).setSendsFail(true), one);
        agents.inSync("g", 1, 3);
        agents.inSync("g", 1, 2, 3);
        ctl.expect(0, "group describe g", "C/g is ok");
        ctl.expect(0, "group switchover g --to 2 --dry-run");
    }

    @Test
    void aReadOnlySlaveIsStillElectedIfThereIsNoOtherAndIsReported() {
        report(healthy().setReadOnly(true), two, three);
        ctl.expect(0, "group describe g", "no replica could take over", "brokerPermission of replica 2");
        ReplicaStatus slave = h.details("g").getReplicas(1);
        assertEquals(UnfitCode.UNFIT_READ_ONLY, slave.getUnfitCode());
        assertEquals("the brokerPermission of replica 2 forbids writes", slave.getUnfit());
        one.kill();
        expectMaster(two);
        ctl.expect(0, "group describe g", "accepts no writes: the brokerPermission");
    }

    @Test
    void aGroupThatIsClosedOnEveryReplicaCanStillBeSwitchedOver() {
        report(healthy().setReadOnly(true), one, two, three);
        ctl.expect(0, "group switchover g --to 1");
        ctl.expect(0, "group switchover g --to 2 --dry-run");
    }

    @Test
    void oneLostNameServerIsNamedAndTheLastOneIsCritical() {
        report(missing(0), one, two, three);
        ctl.expect(0, "health");
        ctl.expect(0, "group describe g", "a background check fails", "the name server host:1: timed out");
        report(missing(0).setNoRoute(true), one, two, three);
        ctl.expect(1, "health");
        ctl.expect(0, "group switchover g --to 2 --dry-run");
    }

    @Test
    void aSlowMasterIsReplacedButSlownessThatFollowsTheRoleChangesNothingMore() {
        report(slow(7_000), one);
        expectMaster(two);
        report(healthy(), one);
        agents.inSync("g", 1, 2, 3);
        report(slow(7_000), two);
        agents.pass(120_000);
        expectMaster(two);
        report(healthy(), two);
        agents.pass(60_000);
        report(slow(7_000), two);
        expectMaster(one);
    }

    @Test
    void aSlowMasterStaysUnlessEnoughSlavesAreKnownToBeFaster() {
        report(slow(3_500), two);
        report(slow(7_000), one);
        expectMaster(one);
        ctl.expect(0, "group describe g", "the commit log of replica 1 waits up to");
        two.status = two.status.toBuilder().clearHealth().build();
        expectMaster(one);
    }

    @Test
    void anElectionShowsOnlyTheSendsThatFailedAroundIt() {
        agents.pass(40_000); // The first election is long over.
        report(failing(100), one);
        agents.pass(20_000);
        report(failing(103), one);
        one.kill();
        expectMaster(two);
        report(failing(4), two);
        agents.pass(40_000);
        report(failing(50), two);
        assertEquals(
                7, h.history.all().stream().mapToLong(Event::getFailedSends).sum());
    }

    @Test
    void aMasterThatNeitherItsSlavesNorAnySendReachesIsCritical() {
        ReplicaHealth.Builder missing = missing(1);
        missing.getFailedChecksBuilder(0)
                .setAddress(h.group("g").masterReplica().orElseThrow().address());
        report(missing, two);
        ctl.expect(0, "health");
        report(missing, three);
        ctl.expect(1, "health", "has failing sends");
        report(healthy().setRecentSends(SendCounts.newBuilder().setAcknowledged(1)), one);
        ctl.expect(0, "health");
    }

    @Test
    void healthWarnsIfAFailoverWouldFail() {
        report(healthy().setReadOnly(true), two, three);
        ctl.expect(0, "health", "take over");
    }

    private ReplicaHealth.Builder overdue(long delayedMs, boolean isProblem) {
        return healthy()
                .setOverdue(OverdueAges.newBuilder().setPoppedMs(3_000).setDelayedMs(delayedMs))
                .setDeliveriesOverdue(isProblem);
    }

    @Test
    void overdueDeliveriesAreCriticalAndChangeNoMaster() {
        report(overdue(5_000, false), one);
        ctl.expect(0, "group describe g", "C/g is ok", "have been waiting: delayed 5");

        report(overdue(40_000, true), one);
        ctl.expect(1, "health", "has failing deliveries");
        ctl.expect(1, "group check g", "has overdue deliveries");
        ctl.expect(0, "group describe g", "the oldest is a delayed message", "delayed 40", "DeliveriesFail");
        ctl.expect(0, "group describe g -o json", "DELIVERIES_OVERDUE", "delayedMs", "40000");
        ctl.expect(0, "group switchover g --to 2 --dry-run");
        expectMaster(one);

        report(healthy(), one);
        ctl.expect(0, "health");
    }

    @Test
    void onlyTheMastersRejectedPullsCount() {
        ReplicaHealth.Builder rejecting = healthy()
                .setRecentPulls(
                        PullCounts.newBuilder().setServed(1).setRejected(3).setInvalid(9))
                .setPullsFail(true)
                .setPullFailure("a new cause");
        report(rejecting, two);
        ctl.expect(0, "health");

        report(rejecting, one);
        ctl.expect(1, "health", "has failing deliveries");
        ctl.expect(0, "group describe g", "rejects most pulls and pops", "75% of the valid ones", "a new cause");
    }

    @Test
    void aWriteOnlyReplicaIsTheLastChoiceAndCriticalAsMasterWithoutAnyPull() {
        report(healthy().setWriteOnly(true), two);
        ctl.expect(0, "health");

        one.kill();
        expectMaster(three);
        report(healthy().setWriteOnly(true), three);
        ctl.expect(0, "group describe g -o json", "PULLS_FAIL");
    }

    @Test
    void droppedMessagesAreALossThatOutlastsTheRoleAndHidesNoOtherProblem() {
        report(healthy().setDropped(DroppedMessages.newBuilder().setCount(3).setLast("it is unreadable")), two);

        ctl.expect(0, "health", "has dropped acknowledged messages");
        ctl.expect(0, "group list", "has dropped acknowledged messages");
        ctl.expect(0, "group describe g", "replica 2 has dropped 3 messages", "it is unreadable", "MessagesLost");
        ctl.expect(0, "group check g");

        three.kill();
        agents.pass(5_000);
        ctl.expect(0, "group describe g", "has dropped acknowledged messages", "replica 3 is down");
    }

    @Test
    void deletedUnconsumedMessagesFailTheHealthAndNameTheirConsumerGroup() {
        String deleted = "5 unconsumed messages of the consumer group shop";
        DroppedMessages.Builder dropped = DroppedMessages.newBuilder()
                .setCount(6)
                .setLast("it is unreadable")
                .setUnconsumed(deleted);
        report(healthy().setDropped(dropped), one);

        ctl.expect(1, "health", "has deleted unconsumed messages");
        ctl.expect(0, "group describe g", deleted, "replica 1 has dropped 6 messages", "MessagesLost");
        ctl.expect(0, "group check g");
    }

    @Test
    void heldFilesAreShownAndAreNoProblem() {
        HeldFiles.Builder held = HeldFiles.newBuilder()
                .setCause("a timed message")
                .setBytes(1 << 30)
                .setUntilWallMs(1);
        report(healthy().setRetentionHold(held), one);

        ctl.expect(0, "group describe g", "C/g is ok", "expired commit log files for a timed message, until 19");
    }

    private void setClocks(long... offsetsMs) {
        for (int i = 0; i < offsetsMs.length; i++) {
            agents.all.get(i).clockOffsetMs = OptionalLong.of(offsetsMs[i]);
        }
        agents.pass(4_000);
    }

    @Test
    void aSlaveWithAnotherClockIsReportedAndTheLastChoice() {
        setClocks(0, 28_800_000, 1_000);
        ctl.expect(0, "health");
        ctl.expect(0, "group describe g", "the clock of replica 2 is ahead of the others'", "as a last resort");

        one.kill();
        expectMaster(three);
    }

    @Test
    void aCorrectedClockCountsFromTheNextHeartbeat() {
        setClocks(0, 28_800_000, 0);
        two.clockOffsetMs = OptionalLong.of(0);
        agents.pass(Agents.BEAT_MS);

        ctl.expect(0, "group switchover g --to 2 --dry-run");
    }

    @Test
    void theLeadersClockDecidesBetweenTwoReplicasAndTheLastOneIsStillElected() {
        three.kill();
        setClocks(0, -60_000);
        agents.inSync("g", 1, 2);
        ctl.expect(0, "group describe g", "the clock of replica 2 is behind the others'");

        one.kill();
        expectMaster(two);
    }

    @Test
    void aMasterWithAnotherClockIsReportedAndKeepsItsRole() {
        setClocks(60_000, 0, 0);

        ctl.expect(0, "group describe g", "a background check fails: the clock of replica 1 is ahead");
        ctl.expect(0, "group switchover g --to 2 --dry-run");
        expectMaster(one);
    }

    @Test
    void theLeadersClockAloneAccusesNoReplica() {
        setClocks(60_000);
        ctl.expect(0, "group describe g", "C/g is ok");

        setClocks(60_000, 60_000, 60_000);
        ctl.expect(0, "group describe g", "C/g is ok");
    }

    @Test
    void ifAllClocksDifferAllAreReportedAndNoneRanksLower() {
        setClocks(60_000, 120_000, 180_000);

        ctl.expect(0, "group describe g", "the clock of replica 1", "the clock of replica 3");
        ctl.expect(0, "group switchover g --to 2 --dry-run");
    }

    @Test
    void delayedHeartbeatsAreNoWrongClock() {
        setClocks(0, 0, 0);
        while (two.delayMs < 20_000) {
            two.delayMs += Agents.BEAT_MS;
            agents.pass(Agents.BEAT_MS);
        }

        ctl.expect(0, "group describe g", "C/g is ok");
    }
}
