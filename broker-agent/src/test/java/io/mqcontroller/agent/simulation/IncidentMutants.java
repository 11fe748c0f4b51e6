package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.AgentAction;
import io.mqcontroller.agent.core.AgentCore;
import io.mqcontroller.agent.core.AgentEvent;
import io.mqcontroller.agent.core.ControllerAnswer;
import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.ReplicaViews;
import java.util.ArrayList;
import java.util.List;

/** Mutants of agents that an {@link Incident} finds. */
final class IncidentMutants {
    private IncidentMutants() {}

    /** The agent ignores that another broker has its id, and takes every role that is recorded for that id. */
    static AgentInterference keepsALostId() {
        return new AgentInterference() {
            private ControllerRequest.Register own;

            @Override
            AgentEvent onEvent(long nowMs, AgentEvent event) {
                if (event instanceof AgentEvent.Answered answered
                        && answered.answer() instanceof ControllerAnswer.NotDone notDone
                        && notDone.reason() == ControllerAnswer.Reason.BROKER_ID_TAKEN
                        && own != null) {
                    ControllerAnswer other = new ControllerAnswer.NotDone(ControllerAnswer.Reason.OTHER, "", "");
                    return new AgentEvent.Answered(answered.connection(), answered.request(), other);
                }
                return withGroup(event, this::atOwnAddress);
            }

            private GroupView atOwnAddress(GroupView group) {
                List<ReplicaView> replicas = group.replicas().stream()
                        .map(replica -> replica.brokerId() == own.brokerId()
                                ? ReplicaViews.of(own.brokerId(), own.address(), own.haAddress(), true, true)
                                : replica)
                        .toList();
                return new GroupView(group.master(), group.masterEpoch(), group.syncStateSet(), replicas);
            }

            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                for (AgentAction action : actions) {
                    if (action instanceof AgentAction.Ask ask
                            && ask.content() instanceof ControllerRequest.Register register) {
                        own = register;
                    }
                }
                return actions;
            }
        };
    }

    /** The agent never uses a connection again on which an answer was late. */
    static AgentInterference leavesASlowLeader() {
        return new AgentInterference() {
            private long dialed;

            @Override
            AgentEvent onEvent(long nowMs, AgentEvent event) {
                return event instanceof AgentEvent.Answered answered && answered.connection() != dialed
                        ? new AgentEvent.Woken()
                        : event;
            }

            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                List<AgentAction> kept = new ArrayList<>();
                for (AgentAction action : actions) {
                    if (action instanceof AgentAction.Dial dial) {
                        dialed = dial.connection();
                    }
                    if (!(action instanceof AgentAction.Ask ask) || ask.connection() == dialed) {
                        kept.add(action);
                    }
                }
                return kept;
            }
        };
    }

    /** The agent adopts the epoch of any request that reaches its broker's port. */
    static AgentInterference believesClaimedEpochs() {
        return new AgentInterference() {
            @Override
            List<AgentAction> step(AgentCore agent, long nowMs, AgentEvent event) {
                List<AgentAction> actions = new ArrayList<>(agent.step(nowMs, event));
                if (event instanceof AgentEvent.PeerAsked asked) {
                    actions.addAll(agent.step(nowMs, new AgentEvent.PeerAnswered(0, false, asked.masterEpoch())));
                }
                return actions;
            }
        };
    }
}
