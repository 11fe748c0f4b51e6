package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentAction;
import io.mqcontroller.agent.core.AgentCore;
import io.mqcontroller.agent.core.AgentEvent;
import io.mqcontroller.agent.core.BrokerReport;
import io.mqcontroller.agent.core.ControllerRequest;
import io.mqcontroller.agent.core.GroupView;
import io.mqcontroller.agent.core.SlaveProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Mutants of roles, hand-overs and SyncStateSets. */
final class RoleMutants {
    private RoleMutants() {}

    /** Only the confirmed set has to acknowledge, whatever change of it is under way. */
    static AgentInterference unionLeftOut() {
        return new AgentInterference() {
            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                return actions.stream()
                        .map(action -> action instanceof AgentAction.UseSyncStateSet use
                                ? using(use, use.confirmed().members())
                                : action)
                        .toList();
            }
        };
    }

    /** A smaller set acknowledges as soon as it is asked for. */
    static AgentInterference shrunkWithoutConfirmation() {
        return new AgentInterference() {
            private AgentAction.UseSyncStateSet last;

            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                List<AgentAction> altered = new ArrayList<>();
                for (AgentAction action : actions) {
                    altered.add(action);
                    if (action instanceof AgentAction.UseSyncStateSet use) {
                        last = use;
                    } else if (action instanceof AgentAction.Ask ask
                            && ask.content() instanceof ControllerRequest.AlterSyncStateSet alter
                            && last.confirmed().members().containsAll(alter.newSet())) {
                        altered.add(using(last, alter.newSet()));
                    }
                }
                return altered;
            }
        };
    }

    private static AgentAction using(AgentAction.UseSyncStateSet use, SortedSet<Long> acking) {
        return new AgentAction.UseSyncStateSet(
                use.masterEpoch(), use.confirmed(), acking, use.counted(), use.withholds());
    }

    /** Slaves outside the set count as caught up when they have reached the master's epoch. */
    static AgentInterference joinsBeforeCaughtUp() {
        return new AgentInterference() {
            private SortedSet<Long> confirmed = new TreeSet<>();

            @Override
            AgentEvent onEvent(long nowMs, AgentEvent event) {
                return withEverything(event, slave -> !confirmed.contains(slave.brokerId()));
            }

            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                confirmed = agent.status().confirmed().members();
                return actions;
            }
        };
    }

    /** While writes are paused for a hand-over, all slaves seem to have everything. */
    static AgentInterference handsOverTooEarly() {
        return new AgentInterference() {
            private boolean paused;

            @Override
            AgentEvent onEvent(long nowMs, AgentEvent event) {
                return withEverything(event, slave -> paused);
            }

            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                for (AgentAction action : actions) {
                    paused = action instanceof AgentAction.PauseWrites
                            || paused && !(action instanceof AgentAction.ResumeWrites);
                }
                return actions;
            }
        };
    }

    private static AgentEvent withEverything(AgentEvent event, Predicate<SlaveProgress> which) {
        if (!(event instanceof AgentEvent.Tick tick)) {
            return event;
        }
        BrokerReport report = tick.broker();
        List<SlaveProgress> slaves = report.slaves().stream()
                .map(slave -> which.test(slave) && slave.ackOffset() >= report.epochStartOffset()
                        ? new SlaveProgress(
                                slave.brokerId(),
                                slave.connected(),
                                Math.max(slave.ackOffset(), report.maxOffset()),
                                slave.learner(),
                                true,
                                -1,
                                0)
                        : slave)
                .toList();
        return new AgentEvent.Tick(with(report, report.wantedAckRule(), slaves));
    }

    private static BrokerReport with(BrokerReport report, AckRule rule, List<SlaveProgress> slaves) {
        return new BrokerReport(
                report.lastEpoch(),
                report.maxOffset(),
                report.confirmOffset(),
                report.epochStartOffset(),
                rule,
                report.minInSyncReplicas(),
                report.unfit(),
                slaves,
                report.switchProgress(),
                report.mayWithhold(),
                report.syncedOffset());
    }

    /** The broker is not fenced when its role is given away. */
    static AgentInterference writesAfterHandingOver() {
        return new AgentInterference() {
            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                return actions.stream().anyMatch(this::handsOver)
                        ? actions.stream()
                                .filter(action -> !(action instanceof AgentAction.Fence))
                                .toList()
                        : actions;
            }

            private boolean handsOver(AgentAction action) {
                return action instanceof AgentAction.Ask ask
                        && ask.content() instanceof ControllerRequest.Heartbeat heartbeat
                        && heartbeat.handOver().to() != 0;
            }
        };
    }

    /** The role holds before the broker's switch has succeeded. */
    static AgentInterference doneBeforeTheSwitch() {
        return new AgentInterference() {
            @Override
            List<AgentAction> step(AgentCore agent, long nowMs, AgentEvent event) {
                List<AgentAction> actions = new ArrayList<>();
                for (AgentAction action : agent.step(nowMs, event)) {
                    actions.add(action);
                    if (action instanceof AgentAction.BecomeMaster begun) {
                        actions.addAll(agent.step(nowMs, new AgentEvent.SwitchDone(begun.attempt())));
                    } else if (action instanceof AgentAction.BecomeSlave begun) {
                        actions.addAll(agent.step(nowMs, new AgentEvent.SwitchDone(begun.attempt())));
                    }
                }
                return actions;
            }
        };
    }

    /** An old view of the group counts as the newest one. */
    static AgentInterference staleViewFollowed() {
        return new AgentInterference() {
            @Override
            List<AgentAction> step(AgentCore agent, long nowMs, AgentEvent event) {
                if (event instanceof AgentEvent.Pushed pushed
                        && pushed.group().masterEpoch() < agent.status().knownMasterEpoch()) {
                    // The agent rejects an old view both by its last view and by the highest epoch that it knows.
                    Object shared = Reflection.field(agent, "shared");
                    Reflection.setField(shared, "view", pushed.group());
                    Reflection.setField(
                            shared, "knownMasterEpoch", pushed.group().masterEpoch());
                }
                return super.step(agent, nowMs, event);
            }
        };
    }

    /** The controllers hear of the stronger rule, whatever the broker acknowledges by. */
    static AgentInterference weakerThanTold() {
        return new AgentInterference() {
            private AckRule wanted = AckRule.ALL_IN_SYNC;

            @Override
            AgentEvent onEvent(long nowMs, AgentEvent event) {
                if (event instanceof AgentEvent.Tick tick) {
                    BrokerReport report = tick.broker();
                    wanted = report.wantedAckRule();
                    return new AgentEvent.Tick(with(report, AckRule.ALL_IN_SYNC, report.slaves()));
                }
                return event;
            }

            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                List<AgentAction> altered = new ArrayList<>(actions);
                if (actions.stream().anyMatch(AgentAction.UseSyncStateSet.class::isInstance)) {
                    altered.add(new AgentAction.UseAckRule(wanted));
                }
                return altered;
            }
        };
    }

    /** A master that has restarted goes on under its old epoch: at registration it does not notice that it has one. */
    static AgentInterference goesOnAfterARestart() {
        return new AgentInterference() {
            private long registration;

            @Override
            List<AgentAction> step(AgentCore agent, long nowMs, AgentEvent event) {
                if (!(event instanceof AgentEvent.Answered answered) || answered.request() != registration) {
                    return super.step(agent, nowMs, event);
                }
                registration = 0;
                List<AgentAction> actions = new ArrayList<>();
                actions.addAll(super.step(agent, nowMs, withGroup(event, this::beforeItsElection)));
                withGroup(event, group -> {
                    actions.addAll(super.step(agent, nowMs, new AgentEvent.Pushed(answered.connection(), group)));
                    return group;
                });
                return actions;
            }

            // Under the same epoch the agent would reject the true view, as one that names a second master.
            private GroupView beforeItsElection(GroupView group) {
                return new GroupView(0, Math.max(0, group.masterEpoch() - 1), group.syncStateSet(), group.replicas());
            }

            @Override
            List<AgentAction> onActions(AgentCore agent, long nowMs, List<AgentAction> actions) {
                for (AgentAction action : actions) {
                    if (action instanceof AgentAction.Ask ask && ask.content() instanceof ControllerRequest.Register) {
                        registration = ask.request();
                    }
                }
                return actions;
            }
        };
    }
}
