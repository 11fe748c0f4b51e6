package io.mqcontroller.agent.core;

import static io.mqcontroller.agent.core.AgentHarness.*;
import static org.junit.jupiter.api.Assertions.*;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a slave tells a new leader about its master. */
class MasterWatchTest {
    private final AgentHarness agent = new AgentHarness();

    /** Slave of replica 2 under epoch 5, for a while. */
    private void slave() {
        agent.registered(view(2, 5, 8, 1, 2)).done();
        agent.pass(10_000);
    }

    private void newLeader() {
        agent.on(new AgentEvent.ConnectionLost(agent.connection, "reset"));
        agent.greetedByLeader();
    }

    private AgentAction.ProbePort probe() {
        return agent.last(AgentAction.ProbePort.class);
    }

    private boolean says() {
        return agent.request(ControllerRequest.Heartbeat.class).masterGone();
    }

    @Test
    void whoFindsALeaderLooksForItsMasterAndSaysAtOnceThatNobodyIsThere() {
        slave();
        newLeader();
        assertFalse(says());
        assertEquals("b2:10911", probe().address());
        agent.on(new AgentEvent.PortProbed(probe().number(), PortState.REFUSED));
        assertTrue(says());
    }

    /** Whether the master is reported as gone after a probe has ended this way. */
    private boolean missesAfter(long ms, PortState state) {
        long number = agent.after(200).last(AgentAction.ProbePort.class).number();
        agent.pass(ms - 200);
        agent.on(new AgentEvent.PortProbed(number, state));
        return agent.asks(ControllerRequest.Heartbeat.class) && says();
    }

    @Test
    void anUnreachableMasterIsMissedAfterHalfItsTimeout() {
        slave();
        newLeader();
        assertFalse(missesAfter(400, PortState.UNREACHABLE));
        assertFalse(missesAfter(400, PortState.UNREACHABLE));
        assertTrue(missesAfter(400, PortState.UNREACHABLE));
    }

    @Test
    void singleFailedProbesProveNothing() {
        slave();
        newLeader();
        assertFalse(missesAfter(1_100, PortState.UNREACHABLE));
        assertFalse(missesAfter(200, PortState.OPEN));
        assertFalse(missesAfter(1_100, PortState.UNREACHABLE));
    }

    @ParameterizedTest
    @CsvSource({"WEAKER, 1", "ALL_IN_SYNC, 3"})
    void anUnreachableMasterThatDoesNotNeedThisSlaveIsNotMissed(AckRule rule, long member) {
        agent.wanted = rule;
        agent.registered(view(2, 5, 8, 2, member)).done();
        newLeader();
        for (int i = 0; i < 4; i++) {
            assertFalse(missesAfter(600, PortState.UNREACHABLE));
        }
    }

    @Test
    void aMasterThatListensIsNotMissed() {
        slave();
        newLeader();
        agent.on(new AgentEvent.PortProbed(probe().number(), PortState.OPEN));
        assertFalse(agent.heartbeat().masterGone());
    }

    @Test
    void aMasterThatDiesALittleLaterIsMissedAsWell() {
        slave();
        newLeader();
        agent.on(new AgentEvent.PortProbed(probe().number(), PortState.OPEN));
        agent.pass(200);
        agent.on(new AgentEvent.PortProbed(probe().number(), PortState.REFUSED));
        assertTrue(says());
    }

    @Test
    void aMasterThatListensAgainIsNotMissedAnyMore() {
        slave();
        newLeader();
        agent.on(new AgentEvent.PortProbed(probe().number(), PortState.REFUSED));
        agent.pass(200);
        agent.on(new AgentEvent.PortProbed(probe().number(), PortState.OPEN));
        assertFalse(says());
    }

    @Test
    void whatIsKnownOfTheMasterIsForgottenWithTheLeader() {
        slave();
        newLeader();
        agent.on(new AgentEvent.PortProbed(probe().number(), PortState.REFUSED));
        newLeader();
        assertFalse(says());
    }

    @Test
    void whoHasBeenWithALeaderForAWhileLooksNoMore() {
        slave();
        newLeader();
        agent.pass(3_000);
        agent.pass(60_000);
        assertFalse(agent.did(AgentAction.ProbePort.class));
    }

    @Test
    void anAnswerAboutAnEarlierMasterSaysNothing() {
        slave();
        newLeader();
        AgentAction.ProbePort before = probe();
        agent.push(view(3, 6, 9, 3)).done();
        agent.on(new AgentEvent.PortProbed(before.number(), PortState.REFUSED));
        assertFalse(agent.heartbeat().masterGone());
    }

    @Test
    void aMasterLooksForNobody() {
        agent.master(1, 2);
        newLeader();
        assertFalse(agent.did(AgentAction.ProbePort.class));
    }

    @Test
    void heartbeatsTellForHowLongTheProcessHasBeenRegistered() {
        agent.registered(view(2, 5, 8, 1, 2)).done();
        long sinceMs = agent.nowMs;
        agent.pass(7_000);
        newLeader();
        long registeredMs = agent.request(ControllerRequest.Heartbeat.class).registeredMs();
        assertEquals(agent.nowMs - sinceMs, registeredMs);
    }
}
