package io.mqcontroller.agent.core;

import static io.mqcontroller.agent.core.AgentHarness.*;
import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A master's role goes to one other replica that has everything, or stays. */
class HandOverTest {
    private static final HandOverOrder ORDER = new HandOverOrder(9, 2, 300, 50, 4_000);

    private final AgentHarness agent = new AgentHarness();

    private AgentHarness ordered(HandOverOrder order, long ackOfTwo) {
        agent.slaves = List.of(slave(2, ackOfTwo), slave(3, 100));
        agent.tick();
        return order(order).did(AgentAction.Prepare.class) ? agent.prepared() : agent;
    }

    private AgentHarness order(HandOverOrder order) {
        agent.heartbeat();
        return agent.answer(
                ControllerRequest.Heartbeat.class,
                new ControllerAnswer.Heartbeat(view(1, 5, 8, 1, 2, 3), 2_000, AckRule.ALL_IN_SYNC, Optional.of(order)));
    }

    private AgentHarness paused() {
        return agent.on(new AgentEvent.WritesPaused(ORDER.number()));
    }

    private HandOverReport reported() {
        return agent.request(ControllerRequest.Heartbeat.class).handOver();
    }

    private void failedWith(String reason) {
        HandOverReport report = reported();
        assertEquals(ORDER.number(), report.order());
        assertEquals(0, report.to());
        assertTrue(report.failed().startsWith(reason + ": "), report.failed());
        assertFalse(agent.request(ControllerRequest.Heartbeat.class).resigns());
        agent.is(AgentState.MASTER);
        assertTrue(agent.isWritable());
    }

    @Test
    void writesPauseUntilTheOtherHasEverythingThenTheRoleGoesToIt() {
        agent.master(1, 2, 3).lease(2_000);
        ordered(ORDER, 90).is(AgentState.MASTER);
        assertTrue(agent.did(AgentAction.PauseWrites.class));
        assertTrue(agent.isWritable(), "what has begun may be acknowledged");
        paused();
        agent.pass(50).is(AgentState.MASTER);
        agent.slaves = List.of(slave(2, 100), slave(3, 95));
        agent.pass(10).is(AgentState.FENCED);
        assertTrue(agent.indexOf(AgentAction.Fence.class) < agent.indexOf(AgentAction.Ask.class));
        assertTrue(agent.indexOf(AgentAction.Ask.class) < agent.indexOf(AgentAction.Note.class), "no log delays it");
        ControllerRequest.Heartbeat heartbeat = agent.request(ControllerRequest.Heartbeat.class);
        assertTrue(heartbeat.resigns());
        assertEquals(5, heartbeat.roleEpoch());
        long pausedMs = heartbeat.handOver().pausedMs();
        assertTrue(pausedMs > 0);
        assertEquals(new HandOverReport(9, 2, "", false, 0, pausedMs), heartbeat.handOver());
        agent.push(view(2, 6, 9, 2));
        assertTrue(agent.indexOf(AgentAction.AnnounceMaster.class) < agent.indexOf(AgentAction.BecomeSlave.class));
        assertTrue(agent.did(AgentAction.BecomeSlave.class));
        agent.done().is(AgentState.SLAVE);
    }

    @Test
    void whatIsBeingAppendedIsWaitedFor() {
        agent.master(1, 2, 3).lease(2_000);
        ordered(ORDER, 100);
        agent.pass(100).is(AgentState.MASTER);
        paused();
        agent.maxOffset = 103;
        agent.pass(50).is(AgentState.MASTER);
        agent.slaves = List.of(slave(2, 103), slave(3, 100));
        agent.pass(10).is(AgentState.FENCED);
    }

    @Test
    void masterGoesOnWhenTheOtherDoesNotCatchUpInTime() {
        agent.master(1, 2, 3).lease(2_000);
        ordered(ORDER, 90);
        paused();
        agent.pass(299);
        assertFalse(agent.did(AgentAction.ResumeWrites.class));
        agent.pass(1);
        assertTrue(agent.did(AgentAction.ResumeWrites.class));
        failedWith("NOT_EQUAL");
        order(ORDER);
        assertFalse(agent.did(AgentAction.Prepare.class), "an order is carried out once");
        order(new HandOverOrder(10, 2, 300, 50, 4_000)).prepared();
        assertTrue(agent.did(AgentAction.PauseWrites.class));
    }

    @Test
    void theLastResponsesLeaveWhileTheMetadataIsHandedOver() {
        agent.master(1, 2, 3).lease(2_000);
        ordered(ORDER, 100);
        agent.slaves = List.of(new SlaveProgress(2, true, 100, false, false, -1, 0), slave(3, 100));
        paused();
        agent.pass(10).is(AgentState.MASTER);

        agent.slaves = List.of(slave(2, 100), slave(3, 100));
        agent.tick().is(AgentState.FENCED);
    }

    @Test
    void whoHasTheLogButNotTheOffsetsOfConsumersIsWaitedFor() {
        agent.master(1, 2, 3).lease(2_000);
        ordered(ORDER, 100);
        agent.slaves = List.of(new SlaveProgress(2, true, 100, false, false, -1, 0), slave(3, 100));
        paused();
        agent.pass(100).is(AgentState.MASTER);
        agent.slaves = List.of(slave(2, 100), slave(3, 100));
        agent.pass(10).is(AgentState.FENCED);
    }

    @Test
    void masterGoesOnWhenTheOffsetsOfConsumersDoNotArriveInTime() {
        agent.master(1, 2, 3).lease(2_000);
        ordered(ORDER, 100);
        agent.slaves = List.of(new SlaveProgress(2, true, 100, false, false, -1, 0), slave(3, 100));
        paused();
        agent.pass(300);
        assertTrue(agent.did(AgentAction.ResumeWrites.class));
        failedWith("NOT_EQUAL");
        assertTrue(reported().failed().contains("consumer offsets"), reported().failed());
    }

    @Test
    void writesThatDoNotEndAreNotWaitedForLongerThanThat() {
        agent.master(1, 2, 3).lease(2_000);
        ordered(ORDER, 100);
        agent.pass(300);
        failedWith("NOT_EQUAL");
        paused();
        agent.pass(100).is(AgentState.MASTER);
    }

    @Test
    void whoIsTooFarBehindOrNotThereIsRefusedBeforeWritesArePaused() {
        agent.master(1, 2, 3).lease(2_000);
        ordered(ORDER, 49);
        assertFalse(agent.did(AgentAction.PauseWrites.class));
        failedWith("TOO_FAR_BEHIND");
    }

    @Test
    void whoIsNotInTheSetIsRefused() {
        agent.master(1, 3).lease(2_000);
        agent.slaves = List.of(slave(3, 100));
        agent.tick();
        agent.heartbeat();
        agent.answer(
                ControllerRequest.Heartbeat.class,
                new ControllerAnswer.Heartbeat(view(1, 5, 8, 1, 3), 2_000, AckRule.ALL_IN_SYNC, Optional.of(ORDER)));
        failedWith("NOT_IN_SYNC");
    }

    @Test
    void theOthersEndEndsIt() {
        agent.master(1, 2, 3).lease(2_000);
        ordered(ORDER, 90);
        paused();
        agent.slaves = List.of(gone(2), slave(3, 100));
        agent.pass(10);
        assertTrue(agent.did(AgentAction.ResumeWrites.class));
        failedWith("NOT_CONNECTED");
    }

    @Test
    void aNewerEpochEndsIt() {
        agent.master(1, 2, 3).lease(2_000);
        ordered(ORDER, 90);
        paused();
        agent.push(view(3, 6, 9, 3));
        assertTrue(agent.did(AgentAction.ResumeWrites.class));
        agent.done().is(AgentState.SLAVE);
    }

    @Test
    void stopInTheMiddleKeepsTheTarget() {
        agent.master(1, 2, 3).lease(2_000);
        ordered(ORDER, 90);
        paused();
        agent.on(new AgentEvent.StopRequested());
        assertFalse(agent.did(AgentAction.ResumeWrites.class));
        agent.slaves = List.of(slave(2, 100), slave(3, 100));
        agent.pass(10);
        assertEquals(2, reported().successor());
        ControllerRequest.Heartbeat heartbeat = agent.request(ControllerRequest.Heartbeat.class);
        assertTrue(heartbeat.resigns());
        assertEquals(0, heartbeat.handOver().to());
    }

    @Test
    void masterThatIsElectedAgainTakesWritesUnderTheNewEpoch() {
        agent.master(1, 2, 3).lease(2_000);
        ordered(ORDER, 100);
        paused();
        agent.pass(20).is(AgentState.FENCED);
        agent.push(view(1, 6, 9, 1));
        agent.promoted().is(AgentState.MASTER);
        assertTrue(agent.isWritable());
        assertFalse(agent.heartbeat().resigns());
    }

    private AgentHarness preparing(HandOverOrder order) {
        agent.grantsMs = 2_000;
        agent.master(1, 2, 3).lease(2_000);
        return order(order);
    }

    private void rejectedWithoutAPause(String reason) {
        assertFalse(agent.did(AgentAction.PauseWrites.class));
        assertTrue(agent.did(AgentAction.CancelPreparation.class));
        failedWith(reason);
    }

    @Test
    void writesContinueDuringThePreparationAndTheLimitCountsFromThePause() {
        preparing(new HandOverOrder(9, 2, 300, 50, 8_000));
        assertEquals(new AgentAction.Prepare(9, "b2:10911"), agent.last(AgentAction.Prepare.class));
        assertFalse(agent.did(AgentAction.PauseWrites.class));
        assertFalse(agent.on(new AgentEvent.Prepared(8, "")).pass(7_000).did(AgentAction.PauseWrites.class));
        assertTrue(agent.on(new AgentEvent.Prepared(9, "")).tick().did(AgentAction.PauseWrites.class));
        assertFalse(agent.pass(299).did(AgentAction.ResumeWrites.class));
        assertTrue(agent.pass(1).did(AgentAction.ResumeWrites.class));
    }

    @Test
    void failedPreparationRejectsTheSwitchoverWithItsReason() {
        preparing(ORDER).on(new AgentEvent.Prepared(9, "connection refused"));
        rejectedWithoutAPause("NOT_PREPARED");
        assertTrue(reported().failed().endsWith("connection refused"));
    }

    @Test
    void slowPreparationIsRejectedAtTheLimitOfTheOrder() {
        preparing(ORDER).pass(4_000);
        rejectedWithoutAPause("NOT_PREPARED");
        assertFalse(agent.on(new AgentEvent.Prepared(9, "")).tick().did(AgentAction.PauseWrites.class));
    }

    @Test
    void writesDoNotPauseForATargetThatLacksTheMetadata() {
        preparing(ORDER).slaves = List.of(new SlaveProgress(2, true, 100, false, false, -1, 0), slave(3, 100));
        agent.prepared().pass(4_000);
        rejectedWithoutAPause("NOT_PREPARED");
    }

    @Test
    void targetThatFellBehindDuringThePreparationCatchesUpBeforeThePause() {
        preparing(ORDER).maxOffset = 200;
        assertFalse(agent.prepared().did(AgentAction.PauseWrites.class));
        agent.slaves = List.of(slave(2, 190), slave(3, 190));
        assertTrue(agent.pass(10).did(AgentAction.PauseWrites.class));
    }

    @Test
    void lossOfTheTargetEndsThePreparation() {
        preparing(ORDER).slaves = List.of(gone(2), slave(3, 100));
        agent.tick();
        rejectedWithoutAPause("NOT_CONNECTED");
    }

    @Test
    void writesDoNotPauseWithoutALeader() {
        preparing(ORDER).on(new AgentEvent.ConnectionLost(agent.connection, "gone"));
        assertFalse(agent.on(new AgentEvent.Prepared(9, "")).pass(4_000).did(AgentAction.PauseWrites.class));
        assertTrue(agent.did(AgentAction.CancelPreparation.class));
    }

    @Test
    void stopShortensThePreparationOfASwitchover() {
        preparing(ORDER).on(new AgentEvent.StopRequested());
        assertTrue(agent.pass(3_000).did(AgentAction.PauseWrites.class));
    }
}
