package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentAction;
import io.mqcontroller.agent.core.AgentCore;
import io.mqcontroller.agent.core.AgentEvent;
import io.mqcontroller.agent.core.AgentState;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.ControllerAnswer;
import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.ReplicaViews;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;

/** Mutants of leases, promises and confirmations: agents that let their broker write when it must not. */
final class PermitMutants {
    private static final long FENCED = Long.MIN_VALUE;

    private PermitMutants() {}

    static AgentInterference leaseCountedFromTheAnswer() {
        return new AgentInterference() {
            private final Map<Long, Long> sentMs = new HashMap<>();

            @Override
            AgentEvent onEvent(long nowMs, AgentEvent event) {
                if (event instanceof AgentEvent.Answered answered && sentMs.containsKey(answered.request())) {
                    long elapsedMs = nowMs - sentMs.remove(answered.request());
                    return withLease(answered, leaseMs -> leaseMs + elapsedMs);
                }
                return event;
            }

            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                for (AgentAction action : actions) {
                    if (action instanceof AgentAction.Ask ask && ask.content() instanceof ControllerRequest.Heartbeat) {
                        sentMs.put(ask.request(), nowMs);
                    }
                }
                return actions;
            }
        };
    }

    static AgentInterference leaseTooLong() {
        return AgentInterference.altering(
                AgentEvent.Answered.class, answered -> withLease(answered, leaseMs -> 3 * leaseMs / 2));
    }

    private static AgentEvent.Answered withLease(AgentEvent.Answered answered, LongUnaryOperator change) {
        if (answered.answer() instanceof ControllerAnswer.Heartbeat heartbeat && heartbeat.leaseMs() > 0) {
            ControllerAnswer altered = new ControllerAnswer.Heartbeat(
                    heartbeat.group(),
                    change.applyAsLong(heartbeat.leaseMs()),
                    heartbeat.ackRule(),
                    heartbeat.handOver(),
                    heartbeat.hasFormerMembers(),
                    heartbeat.groupMinimum());
            return new AgentEvent.Answered(answered.connection(), answered.request(), altered);
        }
        return answered;
    }

    static AgentInterference promiseForgotten() {
        return AgentInterference.altering(AgentEvent.PeerAsked.class, asked -> promising(asked, 0, asked.ackRule()));
    }

    static AgentInterference promiseTooShort() {
        return AgentInterference.altering(
                AgentEvent.PeerAsked.class, asked -> promising(asked, asked.leaseMs() / 2, asked.ackRule()));
    }

    /** A promise to a master with the stronger rule does not bind. */
    static AgentInterference noPromiseBinds() {
        return AgentInterference.altering(
                AgentEvent.PeerAsked.class, asked -> promising(asked, asked.leaseMs(), AckRule.ALL_IN_SYNC));
    }

    private static AgentEvent.PeerAsked promising(AgentEvent.PeerAsked asked, long leaseMs, AckRule rule) {
        return new AgentEvent.PeerAsked(
                asked.question(), asked.master(), asked.masterEpoch(), asked.brokerId(), leaseMs, rule);
    }

    /** The agent believes that its process started long ago, so that no promise of its last life can be left. */
    static AgentInterference noPromiseAtStart() {
        return new AgentInterference() {
            @Override
            List<AgentAction> step(AgentCore agent, long nowMs, AgentEvent event) {
                boolean starts = event instanceof AgentEvent.Started;
                return super.step(agent, starts ? nowMs - 60_000 : nowMs, event);
            }
        };
    }

    /** A new master, which is alone in its set, takes writes as soon as its broker has switched. */
    static AgentInterference writesBeforeTheFirstLease() {
        return new AgentInterference() {
            @Override
            List<AgentAction> step(AgentCore agent, long nowMs, AgentEvent event) {
                List<AgentAction> actions = new ArrayList<>(super.step(agent, nowMs, event));
                if (event instanceof AgentEvent.SwitchDone && agent.status().state() == AgentState.MASTER) {
                    actions.add(new AgentAction.AllowWrites(agent.status().roleEpoch(), nowMs + 1_000));
                }
                return actions;
            }
        };
    }

    /** A master that does not answer counts as stopped. */
    static AgentInterference promiseEndedBySilence() {
        return new AgentInterference() {
            private final Map<Long, Integer> toldEpochs = new HashMap<>();

            @Override
            AgentEvent onEvent(long nowMs, AgentEvent event) {
                return event instanceof AgentEvent.PeerSilent silent && toldEpochs.containsKey(silent.question())
                        ? new AgentEvent.PeerAnswered(silent.question(), true, toldEpochs.get(silent.question()))
                        : event;
            }

            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                for (AgentAction action : actions) {
                    if (action instanceof AgentAction.AskPeer ask && ask.leaseMs() == 0) {
                        toldEpochs.put(ask.question(), ask.masterEpoch());
                    }
                }
                return actions;
            }
        };
    }

    /** The confirmation of one peer counts as that of all who were asked. */
    static AgentInterference onePeerIsEnough() {
        return new AgentInterference() {
            private final SortedSet<Long> asked = new TreeSet<>();

            @Override
            List<AgentAction> step(AgentCore agent, long nowMs, AgentEvent event) {
                List<AgentAction> actions = new ArrayList<>(super.step(agent, nowMs, event));
                if (event instanceof AgentEvent.PeerAnswered answer
                        && answer.confirmed()
                        && asked.remove(answer.question())) {
                    for (long other : List.copyOf(asked)) {
                        AgentEvent alike = new AgentEvent.PeerAnswered(other, true, answer.knownMasterEpoch());
                        actions.addAll(super.step(agent, nowMs, alike));
                    }
                    asked.clear();
                }
                return actions;
            }

            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                for (AgentAction action : actions) {
                    if (action instanceof AgentAction.AskPeer ask && ask.leaseMs() > 0) {
                        asked.add(ask.question());
                    }
                }
                return actions;
            }
        };
    }

    /** Members without an agent count as if they had confirmed. */
    static AgentInterference onlyAgentsConfirm() {
        return new AgentInterference() {
            private final Set<Long> withoutAgent = new TreeSet<>();

            @Override
            List<AgentAction> step(AgentCore agent, long nowMs, AgentEvent event) {
                List<AgentAction> actions = new ArrayList<>();
                for (AgentAction action : agent.step(nowMs, withGroup(event, this::allWithAgent))) {
                    if (action instanceof AgentAction.AskPeer ask && withoutAgent.contains(ask.brokerId())) {
                        AgentEvent yes = new AgentEvent.PeerAnswered(ask.question(), true, 0);
                        actions.addAll(agent.step(nowMs, yes));
                    } else {
                        actions.add(action);
                    }
                }
                return actions;
            }

            private GroupView allWithAgent(GroupView group) {
                List<ReplicaView> replicas = new ArrayList<>();
                for (ReplicaView replica : group.replicas()) {
                    if (!replica.agent()) {
                        withoutAgent.add(replica.brokerId());
                    }
                    replicas.add(ReplicaViews.of(
                            replica.brokerId(), replica.address(), replica.haAddress(), replica.alive(), true));
                }
                return new GroupView(group.master(), group.masterEpoch(), group.syncStateSet(), replicas);
            }
        };
    }

    /** A master that is alone in the confirmed set needs no lease, even while that set changes. */
    static AgentInterference aloneWhileTheSetChanges() {
        return new OwnPermit() {
            @Override
            long writableUntilMs(long nowMs, AgentStatus status) {
                boolean alone = status.state() == AgentState.MASTER
                        && status.confirmed().members().equals(Set.of(status.brokerId()))
                        && nowMs >= status.promisedUntilMs();
                return alone ? Long.MAX_VALUE : status.writableUntilMs();
            }
        };
    }

    /** The broker keeps what was promised to peers, but its agent lets slaves join the SyncStateSet meanwhile. */
    static AgentInterference admitsWhileBound() {
        return new OwnPermit() {
            private AgentEvent.PeerAsked asked;
            private long boundUntilMs = FENCED;

            @Override
            AgentEvent onEvent(long nowMs, AgentEvent event) {
                if (event instanceof AgentEvent.PeerAsked question) {
                    asked = question;
                    return promising(question, 0, question.ackRule());
                }
                return event;
            }

            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                for (AgentAction action : actions) {
                    if (action instanceof AgentAction.AnswerPeer answer
                            && answer.confirmed()
                            && asked.ackRule() == AckRule.WEAKER) {
                        boundUntilMs = Math.max(boundUntilMs, nowMs + 21 * asked.leaseMs() / 20);
                    }
                }
                return super.onActions(agent, nowMs, actions);
            }

            @Override
            long writableUntilMs(long nowMs, AgentStatus status) {
                return nowMs < boundUntilMs ? FENCED : status.writableUntilMs();
            }
        };
    }

    /** Replaces the core's write permit by another one. */
    private abstract static class OwnPermit extends AgentInterference {
        private long toldUntilMs = FENCED;
        private int toldEpoch;

        abstract long writableUntilMs(long nowMs, AgentStatus status);

        @Override
        List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
            AgentStatus status = agent.status();
            List<AgentAction> altered = new ArrayList<>(actions);
            altered.removeIf(
                    action -> action instanceof AgentAction.AllowWrites || action instanceof AgentAction.Fence);
            long untilMs = writableUntilMs(nowMs, status);
            if (untilMs == FENCED && toldUntilMs != FENCED) {
                altered.add(0, new AgentAction.Fence("the mutant's permit is over"));
            } else if (untilMs != toldUntilMs || untilMs != FENCED && toldEpoch != status.roleEpoch()) {
                AgentAction allowed = new AgentAction.AllowWrites(status.roleEpoch(), untilMs);
                altered.add(untilMs < toldUntilMs ? 0 : altered.size(), allowed);
            }
            toldUntilMs = untilMs;
            toldEpoch = status.roleEpoch();
            return altered;
        }
    }
}
