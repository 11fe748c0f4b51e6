package io.mqcontroller.agent.core;

import static io.mqcontroller.agent.core.AgentHarness.*;
import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Tests switches to the recorded role: done only on success, tried again, given back, superseded. */
class RoleSwitchTest {
    private final AgentHarness agent = new AgentHarness();

    @Test
    void becomesMasterOnlyWhenTheSwitchHasSucceeded() {
        agent.registered(view(0, 4, 7, 1)).push(view(1, 5, 8, 1)).is(AgentState.FENCED);
        AgentAction.BecomeMaster become = agent.last(AgentAction.BecomeMaster.class);
        assertEquals(5, become.masterEpoch());
        assertEquals(SyncStateSet.of(8, List.of(1L)), become.syncStateSet());
        agent.switchAttempt();
        ControllerRequest.Heartbeat during = agent.heartbeat();
        assertEquals(ControllerRequest.Role.FENCED, during.role());
        assertEquals(0, during.roleEpoch());
        assertEquals(5, during.knownMasterEpoch());

        agent.done().is(AgentState.MASTER);
        assertEquals(ControllerRequest.Role.MASTER, agent.heartbeat().role());
        assertEquals(5, agent.heartbeat().roleEpoch());
    }

    @Test
    void becomesSlaveOfTheRecordedMasterAndCopiesFromItsHaAddress() {
        agent.registered(view(2, 5, 8, 2));
        AgentAction.BecomeSlave become = agent.last(AgentAction.BecomeSlave.class);
        assertEquals(new AgentAction.BecomeSlave(1, 5, 2, "b2:10911", "b2:10912", 0), become);
        agent.done().is(AgentState.SLAVE);
        assertEquals(5, agent.core.status().roleEpoch());
    }

    @Test
    void theComparisonWaitsOnlyIfTheFirstWritesDoNotNeedIt() {
        agent.minimum = 2;
        assertEquals(0, comparisonDelayMs(agent.registered(view(2, 5, 8, 2, 3))), "a start is no election");
        assertEquals(RoleSwitch.FIRST_WRITES_MS, comparisonDelayMs(agent.done().push(view(3, 6, 9, 1, 3))));
        assertEquals(0, comparisonDelayMs(agent.done().push(view(2, 7, 10, 2))), "the master is alone");

        agent.minimum = 3;
        assertEquals(0, comparisonDelayMs(agent.done().tick().push(view(3, 8, 11, 2, 3))), "the master needs a third");
    }

    private static long comparisonDelayMs(AgentHarness switching) {
        return switching.last(AgentAction.BecomeSlave.class).compareAfterMs();
    }

    @Test
    void haAddressThatComesLaterIsFollowed() {
        GroupView without = new GroupView(
                2, 5, SyncStateSet.of(8, List.of(2L)), List.of(ReplicaViews.of(2, "b2:10911", "", true, true)));
        agent.registered(without).done();
        assertFalse(agent.did(AgentAction.FollowHaAddress.class));
        agent.push(view(2, 5, 8, 2));
        assertEquals("b2:10912", agent.last(AgentAction.FollowHaAddress.class).haAddress());
        agent.tick();
        assertFalse(agent.did(AgentAction.FollowHaAddress.class), "told twice");
    }

    @Test
    void failedSwitchIsTriedAgain() {
        agent.registered(view(2, 5, 8, 2)).failed();
        assertTrue(agent.core.status().problem().contains("disk"));
        agent.is(AgentState.REGISTERED).after(199);
        assertFalse(agent.did(AgentAction.BecomeSlave.class));
        agent.after(1);
        assertTrue(agent.did(AgentAction.BecomeSlave.class));
        agent.done().is(AgentState.SLAVE);
        assertEquals("", agent.core.status().problem());
    }

    @Test
    void switchToMasterThatFailsRepeatedlyIsGivenBack() {
        agent.registered(view(0, 4, 7, 1, 2)).push(view(1, 5, 8, 1)).failed();
        agent.pass(200).failed();
        agent.pass(400);
        assertTrue(agent.did(AgentAction.BecomeMaster.class));
        agent.failed();
        ControllerRequest.Heartbeat heartbeat = agent.heartbeat();
        assertTrue(heartbeat.resigns());
        assertEquals(5, heartbeat.roleEpoch());
        agent.pass(10_000);
        assertFalse(agent.did(AgentAction.BecomeMaster.class), "takes up again what it gave back");

        agent.push(view(1, 6, 9, 1));
        assertTrue(agent.did(AgentAction.BecomeMaster.class), "a new epoch is a new attempt");
        agent.done().is(AgentState.MASTER);
        assertFalse(agent.heartbeat().resigns());
    }

    /** Fails the switch that has begun, and its two retries. */
    private void failThrice() {
        agent.failed().pass(200).failed().pass(400).failed();
    }

    /** Lets time pass while the leader answers heartbeats; returns for how long they met the condition. */
    private long heartbeatsWhile(Predicate<ControllerRequest.Heartbeat> condition) {
        long sinceMs = agent.nowMs;
        while (condition.test(agent.pass(1).heartbeat())) {
            assertTrue(agent.nowMs - sinceMs < 3_600_000, "it never ends");
        }
        return agent.nowMs - sinceMs;
    }

    @Test
    void aSlaveWhoseSwitchKeepsFailingIsUnfitUntilItSucceeds() {
        AgentHarness once = new AgentHarness().registered(view(2, 5, 8, 2)).failed();
        assertEquals(Optional.empty(), once.heartbeat().unfit(), "a single failure is only retried");
        agent.registered(view(2, 5, 8, 2));
        failThrice();
        assertEquals(
                Unfitness.Code.ROLE_SWITCH_FAILED.because("its switch to slave failed: disk"),
                agent.heartbeat().unfit());
        agent.pass(800).done();
        assertEquals(Optional.empty(), agent.heartbeat().unfit());
    }

    @Test
    void failuresAsSlaveDoNotDelayAPromotion() {
        agent.registered(view(2, 5, 8, 1, 2));
        failThrice();
        assertTrue(agent.push(view(1, 6, 9, 1)).did(AgentAction.BecomeMaster.class));
    }

    @Test
    void aMasterThatIsBoundByAPromiseReportsThatItIsBlocked() {
        agent.registered(view(0, 4, 7, 1)).push(view(1, 5, 8, 1)).promoted();
        assertFalse(agent.isWritable());
        assertTrue(agent.heartbeat().writesBlocked());
        heartbeatsWhile(ControllerRequest.Heartbeat::writesBlocked);
        assertTrue(agent.isWritable());
    }

    @Test
    void electionsAreDeclinedLongerAfterEachFailedPromotionUpToALimit() {
        agent.registered(view(0, 4, 7, 1));
        int epoch = 4;
        for (long seconds : List.of(1L, 2L, 4L, 8L, 16L, 30L, 30L)) {
            agent.push(view(1, ++epoch, epoch, 1));
            failThrice();
            agent.push(view(0, ++epoch, epoch, 1));
            assertEquals(seconds, heartbeatsWhile(ControllerRequest.Heartbeat::resigns) / 1_000);
        }
    }

    @Test
    void aFailedPromotionMakesASlaveUnfitForAWhile() {
        agent.registered(view(0, 4, 7, 1, 2)).push(view(1, 5, 8, 1));
        failThrice();
        agent.push(view(2, 6, 10, 2)).done().is(AgentState.SLAVE);
        assertEquals(
                Unfitness.Code.ROLE_SWITCH_FAILED.because("its switch to master failed: disk"),
                agent.heartbeat().unfit());
        assertEquals(30, heartbeatsWhile(heartbeat -> !heartbeat.unfit().isEmpty()) / 1_000);
    }

    @Test
    void aPromotionIsNotGivenBackWhileItMakesProgress() {
        agent.registered(view(0, 4, 7, 1, 2)).push(view(1, 5, 8, 1));
        for (int second = 0; second < 100; second++) {
            agent.pass(1_000);
            assertFalse(agent.heartbeat().resigns());
            agent.switchProgress++;
        }
        assertEquals(30, heartbeatsWhile(heartbeat -> !heartbeat.resigns()) / 1_000);
    }

    @Test
    void aPromotionThatHangsIsGivenBackAndDoesNotCountWhenItEnds() {
        agent.registered(view(0, 4, 7, 1, 2)).push(view(1, 5, 8, 1));
        long attempt = agent.switchAttempt();
        assertEquals(30, heartbeatsWhile(heartbeat -> !heartbeat.resigns()) / 1_000);
        assertTrue(agent.heartbeat().unfit().orElseThrow().text().contains("has not finished within 30 s"));
        agent.on(new AgentEvent.SwitchDone(attempt)).is(AgentState.FENCED);
        assertFalse(agent.isWritable());
    }

    @Test
    void newerEpochThatComesDuringTheSwitchIsNext() {
        agent.registered(view(0, 4, 7, 1, 2)).push(view(1, 5, 8, 1));
        long old = agent.switchAttempt();
        agent.push(view(2, 6, 9, 2));
        assertFalse(agent.did(AgentAction.BecomeSlave.class), "two switches at once");
        agent.on(new AgentEvent.SwitchDone(old)).is(AgentState.FENCED);
        assertEquals(6, agent.last(AgentAction.BecomeSlave.class).masterEpoch());
        assertFalse(agent.isWritable());
    }

    @Test
    void masterThatIsSupersededFencesBeforeAnythingElse() {
        agent.master(1);
        assertTrue(agent.isWritable());
        agent.push(view(2, 6, 9, 2)).is(AgentState.FENCED);
        assertEquals(0, agent.indexOf(AgentAction.Fence.class));
        assertTrue(agent.did(AgentAction.BecomeSlave.class));
        assertFalse(agent.isWritable());
    }

    @Test
    void sameMasterUnderANewEpochIsFencedUntilTheSwitchIsDone() {
        agent.master(1).push(view(1, 6, 9, 1)).is(AgentState.FENCED);
        assertFalse(agent.isWritable());
        agent.promoted().is(AgentState.MASTER);
        assertEquals(6, agent.last(AgentAction.AllowWrites.class).masterEpoch());
    }

    @Test
    void olderViewChangesNothing() {
        agent.master(1).push(view(2, 4, 99, 2)).is(AgentState.MASTER);
        agent.push(view(2, 5, 7, 2)).is(AgentState.MASTER);
        assertTrue(agent.isWritable());
    }

    @Test
    void withoutARecordedMasterASlaveStaysAndAMasterStops() {
        agent.registered(view(2, 5, 8, 2)).done().push(view(0, 6, 8, 2)).is(AgentState.SLAVE);
        AgentHarness master = new AgentHarness().master(1);
        master.push(view(0, 6, 8, 1)).is(AgentState.FENCED);
    }

    @Test
    void restartedMasterDoesNotTrustTheEpochOfItsLastLife() {
        agent.registered(view(1, 5, 8, 1)).is(AgentState.REGISTERED);
        assertFalse(agent.did(AgentAction.BecomeMaster.class));
        assertTrue(agent.asks(ControllerRequest.Heartbeat.class), "the election waits for it");
        agent.pass(999);
        assertFalse(agent.asks(ControllerRequest.ElectMaster.class));
        agent.pass(1);
        assertTrue(agent.asks(ControllerRequest.ElectMaster.class), "a leader that does not know of the restart");
        agent.push(view(1, 6, 9, 1));
        assertTrue(agent.did(AgentAction.BecomeMaster.class));
    }

    @Test
    void aSlaveIsUnfitWhileALongPromiseOfItsStartWouldBlockWrites() {
        AgentHarness slave = new AgentHarness(AgentHarness.settings(0, false, LeaseMode.SAFE, 3_000));
        slave.registered(view(2, 5, 8, 2)).done();
        assertEquals(
                Unfitness.Code.JUST_STARTED,
                slave.heartbeat().unfit().orElseThrow().code());
        slave.pass(900);
        assertEquals(Optional.empty(), slave.heartbeat().unfit());
    }

    @Test
    void viewsBeforeTheRegistrationDoNotCount() {
        agent.start(identity(1)).greetedByLeader().push(view(1, 5, 8, 1)).is(AgentState.IDENTIFIED);
        assertFalse(agent.did(AgentAction.BecomeMaster.class));
    }
}
