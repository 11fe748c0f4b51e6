package io.mqcontroller.agent.core;

import static io.mqcontroller.agent.core.AgentHarness.*;
import static org.junit.jupiter.api.Assertions.*;

import io.mqcontroller.agent.core.ControllerAnswer.Reason;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests finding the leader of the controllers, and leaving a controller that does not lead. */
class LeaderSearchTest {
    private final AgentHarness agent = new AgentHarness();

    @Test
    void controllerThatDoesNotLeadSaysWhoDoes() {
        agent.start(identity(1));
        AgentAction.Dial first = agent.last(AgentAction.Dial.class);
        assertEquals(LEADER, first.address());
        agent.on(new AgentEvent.Greeted(first.connection(), false, "n7:9877"));
        assertEquals(first.connection(), agent.last(AgentAction.HangUp.class).connection());
        assertEquals("n7:9877", agent.last(AgentAction.Dial.class).address());
        assertEquals("", agent.core.status().controller());
        agent.greetedByLeader();
        assertEquals("n7:9877", agent.core.status().controller());
    }

    @Test
    void brokenConnectionIsFollowedByTheNextAddressAtOnceAndByAPauseAfterARound() {
        agent.start(identity(1));
        StringBuilder dialed = new StringBuilder();
        for (int i = 0; i < 3; i++) {
            AgentAction.Dial dial = agent.last(AgentAction.Dial.class);
            dialed.append(dial.address()).append(' ');
            agent.on(new AgentEvent.ConnectionLost(dial.connection(), "refused"));
        }
        assertEquals(LEADER + " " + OTHER + " " + LEADER + " ", dialed.toString());
        assertFalse(agent.did(AgentAction.Dial.class));
        agent.after(50);
        assertTrue(agent.did(AgentAction.Dial.class));
    }

    @Test
    void greetingThatDoesNotComeIsNotWaitedFor() {
        agent.start(identity(1)).after(1_000);
        assertTrue(agent.did(AgentAction.HangUp.class));
        assertEquals(OTHER, agent.last(AgentAction.Dial.class).address());
    }

    /** It has just started, and its first TLS connections take long. */
    @Test
    void leaderThatGreetsLateIsGivenMoreTimeWhenAnotherStillNamesIt() {
        agent.start(identity(1));
        agent.pass(1_000);
        anotherNamesTheLeader();
        leaderIsGivenUpAfter(2_000);
        agent.pass(50);
        anotherNamesTheLeader();
        leaderIsGivenUpAfter(4_000);
        anotherNamesTheLeader();
        agent.pass(100);
        anotherNamesTheLeader();
        leaderIsGivenUpAfter(8_000);
        anotherNamesTheLeader();
        assertFalse(agent.did(AgentAction.Dial.class), "it counts as silent now");
    }

    /** The broker's own machine is overworked, or far away, and a TLS handshake takes longer than a request may. */
    @ParameterizedTest
    @ValueSource(longs = {1_500, 3_500})
    void leaderIsFoundWhenAllGreetLate(long greetingMs) {
        agent.start(identity(1));
        AgentAction.Dial dial = agent.last(AgentAction.Dial.class);
        long waitedMs = 0;
        for (long ms = 0; ms < 20_000 && agent.core.status().controller().isEmpty(); ms += 50) {
            agent.pass(50);
            waitedMs += 50;
            if (waitedMs == greetingMs && !agent.did(AgentAction.Dial.class)) {
                agent.on(
                        new AgentEvent.Greeted(dial.connection(), dial.address().equals(LEADER), LEADER));
            }
            if (agent.did(AgentAction.Dial.class)) {
                dial = agent.last(AgentAction.Dial.class);
                waitedMs = 0;
            }
        }
        assertEquals(LEADER, agent.core.status().controller());
    }

    @Test
    void frozenControllerCostsASecondAgainOnceAnotherHasGreeted() {
        agent.start(identity(1)).pass(60_000).greetedByLeader();
        agent.on(new AgentEvent.ConnectionLost(agent.connection, "reset"));
        agent.pass(1_000);
        assertTrue(agent.did(AgentAction.HangUp.class));
    }

    @Test
    void aSlowGreetingIsNotReportedAsAMissingAddress() {
        // After a minute without greetings, a controller that is named as the leader gets 8 s.
        agent.start(identity(1)).pass(60_000).greetedByLeader();
        String successor = agent.core.status().controller().equals(LEADER) ? OTHER : LEADER;
        agent.answer(ControllerRequest.Register.class, new ControllerAnswer.NotDone(Reason.NOT_LEADER, "", successor));
        agent.pass(5_000);
        String problem = agent.core.status().problem();
        assertTrue(problem.contains("found for 5 s: no controller has responded as the leader;"), problem);
    }

    private void leaderIsGivenUpAfter(long ms) {
        assertEquals(LEADER, agent.last(AgentAction.Dial.class).address());
        agent.pass(ms - 1);
        assertFalse(agent.did(AgentAction.HangUp.class));
        agent.pass(1);
        assertTrue(agent.did(AgentAction.HangUp.class));
    }

    private void anotherNamesTheLeader() {
        AgentAction.Dial other = agent.last(AgentAction.Dial.class);
        assertEquals(OTHER, other.address());
        agent.on(new AgentEvent.Greeted(other.connection(), false, LEADER));
    }

    @Test
    void controllerThatKnowsOfNoLeaderIsStayedWithUntilItDoes() {
        agent.start(identity(1));
        AgentAction.Dial first = agent.last(AgentAction.Dial.class);
        agent.on(new AgentEvent.Greeted(first.connection(), false, ""));
        assertFalse(agent.did(AgentAction.HangUp.class));
        assertEquals("", agent.core.status().controller());
        agent.on(new AgentEvent.Greeted(first.connection(), false, "n7:9877"));
        assertEquals("n7:9877", agent.last(AgentAction.Dial.class).address());
    }

    @Test
    void controllerThatBecomesLeaderIsServedByTheConnectionThatIsThere() {
        agent.start(identity(1));
        AgentAction.Dial first = agent.last(AgentAction.Dial.class);
        agent.on(new AgentEvent.Greeted(first.connection(), false, ""));
        agent.on(new AgentEvent.Greeted(first.connection(), true, LEADER));
        assertEquals(LEADER, agent.core.status().controller());
        assertTrue(agent.asks(ControllerRequest.Register.class));
    }

    @Test
    void controllerThatNeverHearsOfALeaderIsLeftAfterAWhile() {
        agent.start(identity(1));
        AgentAction.Dial first = agent.last(AgentAction.Dial.class);
        agent.on(new AgentEvent.Greeted(first.connection(), false, ""));
        agent.pass(49);
        assertFalse(agent.did(AgentAction.Dial.class));
        agent.pass(1);
        assertEquals(OTHER, agent.last(AgentAction.Dial.class).address());
    }

    @Test
    void leaderThatIsGoneIsNotDialedAgainAndAgainBecauseAnotherDoesNotKnowYet() {
        agent.registered(view(2, 5, 8, 2));
        agent.on(new AgentEvent.ConnectionLost(agent.connection, "reset"));
        AgentAction.Dial other = agent.last(AgentAction.Dial.class);
        assertEquals(OTHER, other.address());
        agent.on(new AgentEvent.Greeted(other.connection(), false, LEADER));
        assertFalse(agent.did(AgentAction.Dial.class));
        agent.on(new AgentEvent.Greeted(other.connection(), false, LEADER));
        assertEquals(LEADER, agent.last(AgentAction.Dial.class).address(), "it is told so by itself: that is news");
    }

    @Test
    void controllerThatDoesNotAnswerIsPassedOverForAWhile() {
        agent.registered(view(2, 5, 8, 2));
        agent.answering = false;
        agent.after(1_000);
        AgentAction.Dial other = agent.last(AgentAction.Dial.class);
        agent.on(new AgentEvent.Greeted(other.connection(), false, LEADER));
        agent.after(50);
        other = agent.last(AgentAction.Dial.class);
        assertEquals(OTHER, other.address());
        agent.on(new AgentEvent.Greeted(other.connection(), false, ""));
        agent.after(3_000);
        assertEquals(LEADER, agent.last(AgentAction.Dial.class).address());
    }

    /** It could not reach the other controllers for a moment, and answers nothing as long as it can't. */
    @Test
    void leaderThatOthersStillNameSoonAfterIsAskedAgainBeforeTheLeaseIsOver() {
        agent.registered(view(2, 5, 8, 2));
        agent.answering = false;
        agent.after(1_000);
        for (int i = 0; i < 3; i++) {
            AgentAction.Dial other = agent.last(AgentAction.Dial.class);
            assertEquals(OTHER, other.address());
            agent.on(new AgentEvent.Greeted(other.connection(), false, LEADER));
            assertFalse(agent.did(AgentAction.Dial.class));
            agent.after(500);
        }
        AgentAction.Dial other = agent.last(AgentAction.Dial.class);
        agent.on(new AgentEvent.Greeted(other.connection(), false, LEADER));
        assertEquals(LEADER, agent.last(AgentAction.Dial.class).address());
    }

    @Test
    void leaderIsNotLeftForWhatItSaysByItself() {
        agent.registered(view(2, 5, 8, 2));
        agent.on(new AgentEvent.Greeted(agent.connection, false, OTHER));
        assertEquals(LEADER, agent.core.status().controller());
    }

    /** It may only be slow, and would take the end of the connection for that of the broker. */
    @Test
    void leaderThatDoesNotAnswerIsLeftAndHungUpOnWhenALeaderAnswers() {
        agent.registered(view(2, 5, 8, 2));
        long slow = agent.connection;
        agent.answering = false;
        agent.after(1_000);
        assertEquals(OTHER, agent.last(AgentAction.Dial.class).address());
        assertFalse(agent.did(AgentAction.HangUp.class));

        agent.greetedByLeader();
        assertFalse(agent.did(AgentAction.HangUp.class), "the new leader does not know the broker yet");
        agent.answer(ControllerRequest.Heartbeat.class, granted(view(2, 5, 8, 2), 0));
        assertEquals(slow, agent.last(AgentAction.HangUp.class).connection());
    }

    /** A new connection would take too long on a slow line. */
    @Test
    void leaderThatAnswersLateIsAskedAgainAtOnce() {
        AgentAction.Ask late = leaveSlowLeader();
        anotherNamesTheLeader();
        assertFalse(agent.did(AgentAction.Dial.class));

        agent.answer(late, granted(view(2, 5, 8, 2), 0));
        assertFalse(agent.did(AgentAction.Dial.class));
        assertEquals(
                late.connection(), agent.ask(ControllerRequest.Heartbeat.class).connection());
        assertEquals(LEADER, agent.core.status().controller());
    }

    @Test
    void lateAnswerOfADeposedLeaderDoesNotEndTheSearch() {
        AgentAction.Ask late = leaveSlowLeader();
        agent.answer(late, new ControllerAnswer.NotDone(Reason.NOT_LEADER, "", ""));
        assertEquals("", agent.core.status().controller());
    }

    @Test
    void silentLeaderGetsHeartbeatsForFiveSeconds() {
        AgentAction.Ask late = leaveSlowLeader();
        assertEquals(
                late.connection(),
                agent.pass(1_000).ask(ControllerRequest.Heartbeat.class).connection());
        agent.pass(3_000);
        assertFalse(agent.pass(2_000).asks(ControllerRequest.Heartbeat.class));
    }

    @Test
    void silentLeaderGetsNoHeartbeatsFromAMasterThatCannotWrite() {
        agent.master(1, 2).lease(2_000).answering = false;
        assertFalse(agent.pass(2_000).isWritable());
        assertFalse(agent.pass(2_000).asks(ControllerRequest.Heartbeat.class));
    }

    @Test
    void latencyAboveTheTimeoutIsReportedWithTheKeyToRaise() {
        AgentAction.Ask late = leaveSlowLeader();
        agent.after(600).answer(late, granted(view(2, 5, 8, 2), 0));
        String problem = problems().get(0).text();
        assertTrue(problem.contains("after 1600 ms") && problem.contains("masterLeaseMillis"), problem);
        agent.pass(2_000);
        assertEquals(LEADER, agent.core.status().controller(), "the timeout has grown");
    }

    /** Returns the request that it has not answered. */
    private AgentAction.Ask leaveSlowLeader() {
        AgentAction.Ask heartbeat = agent.registered(view(2, 5, 8, 2)).ask(ControllerRequest.Heartbeat.class);
        agent.answering = false;
        agent.after(1_000);
        return heartbeat;
    }

    @Test
    void answerNotLeaderMovesToTheHint() {
        agent.registered(view(2, 5, 8, 2)).heartbeat();
        agent.answer(ControllerRequest.Heartbeat.class, new ControllerAnswer.NotDone(Reason.NOT_LEADER, "", "n7:9877"));
        assertEquals("n7:9877", agent.last(AgentAction.Dial.class).address());
        agent.greetedByLeader();
        assertTrue(agent.asks(ControllerRequest.Heartbeat.class), "the new leader hears of the replica at once");
    }

    @Test
    void whatAnOldConnectionSaysDoesNotCount() {
        agent.registered(view(2, 5, 8, 2)).done();
        agent.on(new AgentEvent.Pushed(agent.connection + 1, view(1, 6, 9, 1)));
        assertFalse(agent.did(AgentAction.BecomeMaster.class));
        agent.on(new AgentEvent.ConnectionLost(agent.connection - 1, "late"));
        assertFalse(agent.did(AgentAction.Dial.class));
    }

    @Test
    void emptyResolutionKeepsTheLastGoodList() {
        agent.start(identity(1)).on(new AgentEvent.ControllersResolved(List.of()));
        agent.on(new AgentEvent.ConnectionLost(agent.core.status().brokerId(), "refused"));
        assertTrue(agent.did(AgentAction.Dial.class));
    }

    @Test
    void firstResolutionMayComeLate() {
        agent.on(new AgentEvent.Started(
                Optional.of(identity(1)), "x;1", List.of(), ControllerList.NONE, agent.report()));
        assertFalse(agent.did(AgentAction.Dial.class));
        agent.on(new AgentEvent.ControllersResolved(List.of("n5:1")));
        assertEquals("n5:1", agent.last(AgentAction.Dial.class).address());
    }

    @Test
    void addressesThatControllersTellAreDialedToo() {
        agent.registered(view(2, 5, 8, 2));
        agent.answer(ControllerRequest.GetCluster.class, new ControllerAnswer.Members("", List.of("n9:1", LEADER)));
        assertEquals(Set.of(LEADER, OTHER, "n9:1"), dialedWhileAllRefuse());
    }

    /** Those of the configuration may all have been replaced. */
    @Test
    void toldAddressesOutlastAResolutionOfTheConfiguredOnes() {
        agent.registered(view(2, 5, 8, 2));
        agent.answer(ControllerRequest.GetCluster.class, new ControllerAnswer.Members("", List.of("n9:1")));
        agent.on(new AgentEvent.ControllersResolved(List.of(OTHER)));
        assertEquals(Set.of(OTHER, "n9:1"), dialedWhileAllRefuse());
    }

    @Test
    void aToldAddressIsForgottenWhenItIsNoMemberAnyMore() {
        agent.registered(view(2, 5, 8, 2));
        agent.answer(ControllerRequest.GetCluster.class, new ControllerAnswer.Members("", List.of("n9:1", LEADER)));
        // Until the leader was asked again.
        agent.pass(11_000);
        assertEquals(Set.of(LEADER, OTHER), dialedWhileAllRefuse());
    }

    /** Ends the connection to the leader, and each that is tried in the round after it. */
    private Set<String> dialedWhileAllRefuse() {
        Set<String> dialed = new HashSet<>();
        agent.on(new AgentEvent.ConnectionLost(agent.connection, "reset"));
        for (int dials = 0; agent.did(AgentAction.Dial.class); dials++) {
            assertTrue(dials < 10, "a round ends with a pause");
            AgentAction.Dial dial = agent.last(AgentAction.Dial.class);
            dialed.add(dial.address());
            agent.on(new AgentEvent.ConnectionLost(dial.connection(), "refused"));
        }
        return dialed;
    }

    @Test
    void aLeaderThatIsNotFoundIsReportedSoonThenSeldomAndNoMoreWhenItIsThere() {
        agent.start(identity(1));
        agent.on(
                new AgentEvent.ConnectionLost(agent.last(AgentAction.Dial.class).connection(), LEADER + ": refused"));
        agent.pass(4_999);
        assertEquals(List.of(), problems());
        agent.pass(1);
        assertEquals(1, problems().size());
        String problem = agent.core.status().problem();
        assertTrue(problem.contains("for 5 s: " + LEADER + " does not answer, " + OTHER), problem);

        agent.pass(599_999);
        assertEquals(List.of(), problems());
        agent.pass(1);
        assertEquals(1, problems().size());

        agent.pass(8_000).greetedByLeader();
        assertEquals("", agent.core.status().problem());
    }

    private List<AgentAction.Note> problems() {
        return agent.actions.stream()
                .filter(AgentAction.Note.class::isInstance)
                .map(AgentAction.Note.class::cast)
                .filter(note -> note.kind() == AgentAction.Note.Kind.PROBLEM)
                .toList();
    }
}
