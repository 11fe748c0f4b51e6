package io.mqcontroller.agent.core;

import static io.mqcontroller.agent.core.AgentHarness.*;
import static org.junit.jupiter.api.Assertions.*;

import io.mqcontroller.shared.net.PortState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a slave tells the leader about its master. */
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

    /** Lets the log grow for this long, and answers every probe. Returns their number. */
    private int replicate(long ms, long gapMs) {
        int probes = 0;
        for (long passedMs = 10; passedMs <= ms; passedMs += 10) {
            agent.maxOffset += passedMs % gapMs == 0 ? 1 : 0;
            if (agent.after(10).did(AgentAction.ProbePort.class)) {
                agent.on(new AgentEvent.PortProbed(probe().number(), PortState.OPEN));
                probes++;
            }
        }
        return probes;
    }

    private AgentAction.ProbePort nextProbe() {
        for (int i = 0; i < 300 && !agent.did(AgentAction.ProbePort.class); i++) {
            agent.pass(10);
        }
        return probe();
    }

    private void timesOut() {
        AgentAction.ProbePort probe = nextProbe();
        agent.nowMs += probe.timeoutMs();
        agent.on(new AgentEvent.PortProbed(probe.number(), PortState.UNREACHABLE));
    }

    private boolean saysUnreachable() {
        return agent.request(ControllerRequest.Heartbeat.class).masterUnreachable();
    }

    @Test
    void aSilentMasterIsReportedAfterTwoUnansweredProbesAndUntilItAnswers() {
        slave();
        replicate(5_000, 10);
        long lostMs = agent.nowMs;
        timesOut();
        assertFalse(saysUnreachable());
        timesOut();
        assertTrue(saysUnreachable());
        assertFalse(says());
        assertEquals(300, agent.nowMs - lostMs);
        agent.on(new AgentEvent.PortProbed(nextProbe().number(), PortState.OPEN));
        assertFalse(saysUnreachable());
    }

    @Test
    void aPausedMasterIsProbedOnceAndNotReported() {
        slave();
        replicate(5_000, 10);
        assertEquals(1, replicate(60_000, Long.MAX_VALUE));
        assertFalse(agent.heartbeat().masterUnreachable());
    }

    @ParameterizedTest
    @CsvSource({"10, 0", "300, 15", "1000, 25"})
    void needlessProbesAreRareUnderAnyLoad(long gapMs, int mostInAMinute) {
        slave();
        replicate(10_000, gapMs);
        int probes = replicate(60_000, gapMs);
        assertTrue(probes <= mostInAMinute, probes + " probes");
    }

    @Test
    void aFalseAlarmMakesProbesMorePatientForAWhile() {
        slave();
        replicate(5_000, 10);
        timesOut();
        replicate(1_000, 10);
        assertEquals(200, nextProbe().timeoutMs());
        replicate(60_000, 10);
        assertEquals(100, nextProbe().timeoutMs());
    }

    @Test
    void aDistantMasterGetsTimeForItsRoundTrips() {
        slave();
        agent.maxOffset++;
        long measurement = agent.tick().last(AgentAction.ProbePort.class).number();
        agent.nowMs += 150;
        agent.maxOffset++;
        agent.on(new AgentEvent.PortProbed(measurement, PortState.OPEN));
        assertEquals(400, nextProbe().timeoutMs());
    }

    @Test
    void aPortThatHasNeverAnsweredProvesNothing() {
        slave();
        agent.maxOffset++;
        for (int i = 0; i < 4; i++) {
            timesOut();
            agent.tick();
        }
        assertFalse(agent.heartbeat().masterUnreachable());
    }

    @ParameterizedTest
    @CsvSource({"WEAKER, 1", "ALL_IN_SYNC, 3"})
    void aSlaveThatItsMasterDoesNotNeedDoesNotWatchItsLog(AckRule rule, long member) {
        agent.wanted = rule;
        agent.registered(view(2, 5, 8, 2, member)).done();
        agent.pass(10_000);
        assertEquals(0, replicate(5_000, 1_000));
    }

    @Test
    void aLeaderThatIsSilentWithTheMasterIsLeftEarly() {
        slave();
        replicate(5_000, 10);
        agent.answering = false;
        timesOut();
        assertTrue(agent.pass(200).did(AgentAction.Dial.class));
    }

    @Test
    void aLeaderThatIsFoundAfterTheMastersLossGetsTheUsualTime() {
        slave();
        replicate(5_000, 10);
        timesOut();
        newLeader();
        agent.answering = false;
        assertFalse(agent.pass(AgentSettings.REQUEST_TIMEOUT_MS - 1).did(AgentAction.Dial.class));
    }

    @Test
    void theSuccessorOfALostMasterLeavesClientsTimeToCloseTheirConnections() {
        slave();
        replicate(5_000, 10);
        timesOut();
        timesOut();
        agent.push(view(1, 6, 9, 1));
        assertEquals(1_300, agent.last(AgentAction.DelayRoute.class).ms());
        assertTrue(agent.indexOf(AgentAction.DelayRoute.class) < agent.indexOf(AgentAction.BecomeMaster.class));
    }

    @Test
    void theSuccessorOfAReachableMasterRegistersImmediately() {
        slave();
        replicate(5_000, 10);
        assertFalse(agent.push(view(1, 6, 9, 1)).did(AgentAction.DelayRoute.class));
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
