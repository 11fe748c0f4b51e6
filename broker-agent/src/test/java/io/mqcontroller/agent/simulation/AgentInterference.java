package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.AgentAction;
import io.mqcontroller.agent.core.AgentCore;
import io.mqcontroller.agent.core.AgentEvent;
import io.mqcontroller.agent.core.ControllerAnswer;
import io.mqcontroller.agent.core.GroupView;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Hooks by which a mutant changes events and actions on their way to and from an agent's core. By default everything
 * passes unchanged. Each life of an agent has a new one.
 */
class AgentInterference {
    /** Lets the agent take one step. */
    List<AgentAction> step(AgentCore agent, long nowMs, AgentEvent event) {
        return onActions(agent, nowMs, agent.step(nowMs, onEvent(nowMs, event)));
    }

    AgentEvent onEvent(long nowMs, AgentEvent event) {
        return event;
    }

    List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
        return actions;
    }

    /** Changes all events of one kind. */
    static <E extends AgentEvent> AgentInterference altering(Class<E> kind, UnaryOperator<E> change) {
        return new AgentInterference() {
            @Override
            AgentEvent onEvent(long nowMs, AgentEvent event) {
                return kind.isInstance(event) ? change.apply(kind.cast(event)) : event;
            }
        };
    }

    /** Changes the group that a controller tells in this event; events that tell none stay as they are. */
    static AgentEvent withGroup(AgentEvent event, UnaryOperator<GroupView> change) {
        if (event instanceof AgentEvent.Pushed pushed) {
            return new AgentEvent.Pushed(pushed.connection(), change.apply(pushed.group()));
        } else if (event instanceof AgentEvent.Answered answered) {
            return new AgentEvent.Answered(
                    answered.connection(), answered.request(), withGroup(answered.answer(), change));
        }
        return event;
    }

    private static ControllerAnswer withGroup(ControllerAnswer answer, UnaryOperator<GroupView> change) {
        if (answer instanceof ControllerAnswer.Group group) {
            return new ControllerAnswer.Group(change.apply(group.group()));
        } else if (answer instanceof ControllerAnswer.Heartbeat heartbeat) {
            return new ControllerAnswer.Heartbeat(
                    change.apply(heartbeat.group()),
                    heartbeat.leaseMs(),
                    heartbeat.ackRule(),
                    heartbeat.handOver(),
                    heartbeat.hasFormerMembers(),
                    heartbeat.groupMinimum());
        }
        return answer;
    }
}
