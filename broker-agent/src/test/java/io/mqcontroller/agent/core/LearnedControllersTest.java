package io.mqcontroller.agent.core;

import static io.mqcontroller.agent.core.AgentHarness.LEADER;
import static io.mqcontroller.agent.core.AgentHarness.OTHER;
import static io.mqcontroller.agent.core.AgentHarness.granted;
import static io.mqcontroller.agent.core.AgentHarness.identity;
import static io.mqcontroller.agent.core.AgentHarness.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks which controllers the core takes from the leader, and in which order it dials them and its seeds. */
@NullMarked
class LearnedControllersTest {
    private static final GroupView VIEW = view(2, 5, 8, 2);
    private static final List<String> GONE = List.of("gone0:1", "gone1:1", "gone2:1");
    private static final List<String> MEMBERS = List.of("m0:1", "m1:1", "m2:1");

    private final AgentHarness agent = new AgentHarness();
    private final List<String> dialled = new ArrayList<>();

    @Test
    void aHeartbeatsResponseReplacesTheListAndEndsThePolls() {
        register();
        name(LEADER, "n9:1");
        assertEquals(new ControllerList("c", List.of(LEADER, "n9:1"), true), agent.core.controllers());

        for (int beats = 0; beats < 60; beats++) {
            name(LEADER, "n8:1");
        }
        assertEquals(List.of(LEADER, "n8:1"), agent.core.controllers().members());
    }

    @Test
    void aPollThatIsAnsweredLaterDoesNotReplaceIt() {
        agent.registered(VIEW);
        AgentAction.Ask poll = agent.ask(ControllerRequest.GetCluster.class);
        agent.answer(ControllerRequest.Heartbeat.class, naming(LEADER, "n9:1"));
        agent.answer(poll, new ControllerAnswer.Members("c", List.of(LEADER, OTHER)));
        assertEquals(List.of(LEADER, "n9:1"), agent.core.controllers().members());
    }

    @Test
    void aFormerLeadersLateResponseDoesNotReplaceIt() {
        agent.registered(VIEW);
        AgentAction.Ask unanswered = agent.ask(ControllerRequest.Heartbeat.class);
        agent.answering = false;
        agent.after(1_100).greetedByLeader().answer(ControllerRequest.Heartbeat.class, naming(OTHER, "n9:1"));
        agent.answer(unanswered, naming(LEADER, OTHER));
        assertEquals(List.of(OTHER, "n9:1"), agent.core.controllers().members());
    }

    @Test
    void aLeaderThatRemovesItselfLeavesTheMembersPreferred() {
        register();
        name(LEADER, "n9:1");
        name("n9:1");
        name("n9:1");
        agent.on(new AgentEvent.ConnectionLost(agent.connection, "reset"));
        assertEquals("n9:1", agent.last(AgentAction.Dial.class).address());
    }

    @Test
    void theSeedsStayPreferredBehindNat() {
        agent.registered(VIEW).answer(ControllerRequest.Heartbeat.class, naming("10.0.0.1:1", "10.0.0.2:1"));
        agent.on(new AgentEvent.ConnectionLost(agent.connection, "reset"));
        assertEquals(OTHER, agent.last(AgentAction.Dial.class).address());
    }

    @Test
    void anElectionOfTheLeaderWaitsForNoDeadSeed() {
        restart();
        search(2_900, MEMBERS::contains, _ -> false);
        assertEquals(Set.copyOf(MEMBERS), Set.copyOf(dialled));
    }

    @Test
    void deadSeedsAreRationedWhileAllControllersAreDown() {
        restart();
        search(60_000, _ -> false, MEMBERS::contains);

        assertTrue(dialled.containsAll(GONE), dialled::toString);
        assertTrue(dialled.stream().filter(GONE::contains).count() <= 15, "at most a second in each four");
    }

    /** As after a restore on the machines of the seeds, while a former member runs on alone. */
    @Test
    void theSeedsAreTriedWhenNoMemberKnowsALeader() {
        restart();
        search(5_000, MEMBERS::contains, GONE::contains);
        assertTrue(dialled.containsAll(GONE), dialled::toString);
    }

    private void register() {
        agent.registered(VIEW).pass(1_000);
        agent.answering = false;
    }

    private void restart() {
        agent.on(new AgentEvent.Started(
                Optional.of(identity(1)), "x;1", GONE, new ControllerList("c", MEMBERS, true), agent.report()));
    }

    private static ControllerAnswer naming(String... members) {
        return granted(VIEW, 0).with(Optional.of(new ControllerAnswer.Members("c", List.of(members))));
    }

    /** Responds to the next heartbeat with these members, and to the polls of the group. */
    private void name(String... members) {
        for (AgentAction action : List.copyOf(agent.after(500).actions)) {
            if (action instanceof AgentAction.Ask ask) {
                assertFalse(ask.content() instanceof ControllerRequest.GetCluster);
                boolean heartbeat = ask.content() instanceof ControllerRequest.Heartbeat;
                agent.answer(ask, heartbeat ? naming(members) : AgentHarness.group(VIEW));
            }
        }
    }

    /** Lets the agent search for so long. Addresses that neither greet, without a leader, nor refuse are silent. */
    private void search(long forMs, Predicate<String> greets, Predicate<String> refuses) {
        long endMs = agent.nowMs + forMs;
        while (agent.nowMs < endMs) {
            if (agent.did(AgentAction.Dial.class)) {
                AgentAction.Dial dial = agent.last(AgentAction.Dial.class);
                dialled.add(dial.address());
                if (greets.test(dial.address())) {
                    agent.on(new AgentEvent.Greeted(dial.connection(), false, ""));
                    continue;
                } else if (refuses.test(dial.address())) {
                    agent.on(new AgentEvent.ConnectionLost(dial.connection(), "refused"));
                    continue;
                }
            }
            agent.after(agent.core.nextDueMs() - agent.nowMs);
        }
    }
}
