package io.mqcontroller.agent.core;

import static io.mqcontroller.agent.core.AgentHarness.*;
import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the steps of a shutdown: prepare, pause, let the slaves catch up, fence the broker, give the role back, end. */
class ShutdownTest {
    private final AgentHarness agent = new AgentHarness();

    private AgentHarness stop() {
        return agent.on(new AgentEvent.StopRequested());
    }

    /** Stops the master of three replicas. The leader chooses this successor; 0: it chooses none. */
    private AgentHarness stopFor(long successor) {
        agent.grantsMs = 2_000;
        agent.master(1, 2, 3).lease(2_000);
        assertTrue(stop().request(ControllerRequest.Heartbeat.class).handOver().seeksSuccessor());
        Optional<HandOverOrder> order =
                successor == 0 ? Optional.empty() : Optional.of(new HandOverOrder(0, successor, 0, 0, 4_000));
        return agent.answer(
                ControllerRequest.Heartbeat.class,
                new ControllerAnswer.Heartbeat(view(1, 5, 8, 1, 2, 3), 2_000, AckRule.ALL_IN_SYNC, order));
    }

    private AgentHarness pausedWith(long ackOfTwo, long ackOfThree) {
        agent.maxOffset = 110;
        agent.slaves = List.of(slave(2, ackOfTwo), slave(3, ackOfThree));
        return agent.on(agent.writesEnded());
    }

    private void resignedFor(long successor) {
        ControllerRequest.Heartbeat heartbeat = agent.is(AgentState.FENCED).request(ControllerRequest.Heartbeat.class);
        assertTrue(heartbeat.resigns());
        assertEquals(5, heartbeat.roleEpoch());
        assertEquals(0, heartbeat.handOver().to());
        assertEquals(successor, heartbeat.handOver().successor());
    }

    @Test
    void masterPreparesPausesResignsAndLearnsTheWinner() {
        assertEquals("b3:10911", stopFor(3).last(AgentAction.Prepare.class).successorAddress());
        assertFalse(agent.did(AgentAction.PauseWrites.class));
        agent.prepared();
        assertTrue(pausedWith(100, 110).pass(50).isWritable(), "replica 2 is elected if the successor fails");
        agent.slaves = List.of(slave(2, 110), slave(3, 110));
        agent.tick().after(5);
        assertEquals(0, agent.indexOf(AgentAction.Fence.class));
        resignedFor(3);
        agent.answer(ControllerRequest.Heartbeat.class, granted(view(1, 5, 8, 1, 2, 3), 0));
        agent.push(view(3, 6, 9, 3)).is(AgentState.STOPPED);
        assertEquals("b3:10911", agent.last(AgentAction.AnnounceMaster.class).address());
        assertTrue(agent.did(AgentAction.Stopped.class));
        assertFalse(agent.did(AgentAction.BecomeSlave.class));
    }

    @Test
    void guessedSuccessorIsPreparedButNotNamed() {
        assertEquals("b2:10911", stopFor(0).last(AgentAction.Prepare.class).successorAddress());
        agent.prepared();
        pausedWith(110, 110).pass(5);
        resignedFor(0);
        agent.answer(ControllerRequest.Heartbeat.class, granted(view(1, 5, 8, 1, 2, 3), 0));
        agent.pass(250).is(AgentState.STOPPED);
    }

    @Test
    void silentLeaderDoesNotPreventThePreparation() {
        agent.master(1, 2).answering = false;
        assertTrue(stop().pass(500).did(AgentAction.Prepare.class));
    }

    @Test
    void failedPreparationStillHandsEverythingOver() {
        stopFor(3).on(new AgentEvent.Prepared(0, "connection refused"));
        pausedWith(110, 110).pass(5);
        resignedFor(3);
    }

    @Test
    void slowPreparationIsCancelled() {
        assertFalse(stopFor(3).pass(2_999).did(AgentAction.PauseWrites.class));
        assertTrue(agent.pass(1).did(AgentAction.CancelPreparation.class));
        assertTrue(agent.did(AgentAction.PauseWrites.class));
    }

    /** Appended later, it would wait for a slave that has left, for longer than its client waits. */
    @Test
    void writeThatHasPassedThePermitIsCopiedBeforeTheRoleIsGivenBack() {
        AgentEvent writesEnded = stopFor(3).prepared().writesEnded();
        agent.pass(100).is(AgentState.MASTER);
        agent.on(writesEnded).pass(5);
        resignedFor(3);
    }

    @Test
    void successorThatLagsIsNotNamed() {
        stopFor(3).prepared();
        pausedWith(110, 100).pass(1_010);
        resignedFor(0);
    }

    @Test
    void otherSlaveThatLagsDoesNotDisplaceTheSuccessor() {
        stopFor(3).prepared();
        pausedWith(100, 110).pass(1_005);
        resignedFor(3);
    }

    @Test
    void slavesThatDoNotCatchUpAreNotWaitedForLong() {
        stopFor(3).prepared();
        pausedWith(100, 100).pass(1_999).is(AgentState.FENCED);
        assertFalse(agent.request(ControllerRequest.Heartbeat.class).resigns());
        agent.pass(1);
        resignedFor(0);
    }

    @Test
    void leaderThatDoesNotAnswerIsNotWaitedForLong() {
        agent.master(1);
        stop();
        agent.on(new AgentEvent.ConnectionLost(agent.connection, "gone")).pass(2_010);
        assertTrue(agent.did(AgentAction.Stopped.class));
    }

    @Test
    void newMasterEndsTheWait() {
        stopFor(3).pass(100);
        agent.push(view(2, 6, 9, 2));
        assertTrue(agent.did(AgentAction.Stopped.class));
        assertFalse(agent.did(AgentAction.BecomeSlave.class));
    }

    @Test
    void slaveStopsAtOnce() {
        agent.registered(view(2, 5, 8, 1, 2)).done();
        stop();
        assertTrue(agent.did(AgentAction.Stopped.class));
        assertTrue(agent.did(AgentAction.HangUp.class));
    }

    @Test
    void stoppedAgentDoesNothingMore() {
        agent.registered(view(2, 5, 8, 1, 2)).done();
        stop();
        agent.pass(60_000);
        assertEquals(List.of(), agent.actions);
        agent.on(new AgentEvent.PeerAsked(1, 2, 5, 1, 2_000, AckRule.WEAKER));
        assertFalse(agent.last(AgentAction.AnswerPeer.class).confirmed());
    }
}
