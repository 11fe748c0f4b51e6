package io.mqcontroller.agent.core;

import static io.mqcontroller.agent.core.AgentHarness.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Tests when the agent changes the group's minimum in its broker. */
@NullMarked
class GroupMinimumTest {

    private final AgentHarness agent = new AgentHarness();

    private void answerHeartbeat(GroupView view, int minimum) {
        agent.answering = false;
        agent.after(500);
        agent.answer(
                ControllerRequest.Heartbeat.class,
                new ControllerAnswer.Heartbeat(view, 2_000, AckRule.ALL_IN_SYNC, Optional.empty(), false, minimum));
    }

    private int used() {
        return agent.last(AgentAction.UseGroupMinimum.class).minimum();
    }

    private void assertRaisedBefore(Class<? extends AgentAction> other) {
        assertEquals(2, used());
        assertTrue(
                agent.actions.indexOf(new AgentAction.UseGroupMinimum(2)) < agent.actions.indexOf(agent.last(other)));
    }

    @Test
    void theThirdMemberRaisesItBeforeTheSetIsUsed() {
        agent.master(1, 2).push(view(1, 5, 9, 1, 2, 3));

        assertRaisedBefore(AgentAction.UseSyncStateSet.class);
    }

    @Test
    void aRestartedMasterHasItBeforeItsFirstPermit() {
        agent.registered(view(0, 4, 7, 1)).promiseOver();
        agent.push(view(1, 5, 8, 1)).done();

        agent.answer(
                ControllerRequest.Heartbeat.class,
                new ControllerAnswer.Heartbeat(
                        view(1, 5, 8, 1), 2_000, AckRule.ALL_IN_SYNC, Optional.empty(), false, 2));

        assertRaisedBefore(AgentAction.AllowWrites.class);
    }

    @Test
    void onlyACurrentResponseWithAMasterLowersIt() {
        agent.registered(view(2, 5, 9, 1, 2, 3)).done();

        answerHeartbeat(view(2, 5, 8, 1, 2), 1);
        assertFalse(agent.did(AgentAction.UseGroupMinimum.class));
        answerHeartbeat(view(0, 6, 10, 2), 1);
        assertFalse(agent.did(AgentAction.UseGroupMinimum.class));

        answerHeartbeat(view(2, 7, 11, 2), 1);
        assertEquals(1, used());
    }

    @Test
    void underALeaderThatSendsNoneThreeReplicasGetTwo() {
        GroupView three = view(2, 5, 9, 2);
        agent.registered(three).done();

        answerHeartbeat(three, 0);
        assertEquals(2, used());

        List<ReplicaView> pair = three.replicas().subList(0, 2);
        answerHeartbeat(new GroupView(2, 5, three.syncStateSet(), pair), 0);
        assertEquals(1, used());
    }
}
