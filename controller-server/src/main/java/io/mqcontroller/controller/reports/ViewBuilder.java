package io.mqcontroller.controller.reports;

import io.mqcontroller.controller.api.AgentsView;
import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.api.SlaveLag;
import io.mqcontroller.controller.api.SlaveView;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.Replica;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Builds a {@link ControllerView}, with its counts; in parts, because there may be many groups. */
public final class ViewBuilder {
    private final ReplicaLiveness liveness;
    private final SlaveLags lags;
    private final GroupProblemFinder problems;
    private final boolean leading;
    private final long nowMs;
    private int replicas;
    private int replicasAlive;
    private long longestSilenceMs;
    private int neverElected;
    private int withoutMaster;
    private int withDeadMaster;
    private int withAgent;
    private int mixed;
    private int smallestSet = Integer.MAX_VALUE;
    private final List<SlaveView> slaves = new ArrayList<>();
    private final List<BrokerGroup> suspects = new ArrayList<>();

    private final ClusterMetadata metadata;
    private final Iterator<BrokerGroup> left;

    /** Begins a view of the committed state as it is now. */
    public ViewBuilder(
            DecisionLog log, ReplicaLiveness liveness, SlaveLags lags, GroupProblemFinder problems, long nowMs) {
        this.liveness = liveness;
        this.lags = lags;
        this.problems = problems;
        this.leading = log.isLeading();
        this.nowMs = nowMs;
        metadata = log.committed().metadata();
        left = metadata.groups().values().iterator();
    }

    /** Adds up to so many more groups. Returns whether all have been added. */
    public boolean addSome(int atMost) {
        for (int added = 0; added < atMost && left.hasNext(); added++) {
            add(left.next());
        }
        return !left.hasNext();
    }

    /** The view, once all groups have been added. */
    public ControllerView build(DecisionLog log, AgentStatuses agents) {
        AgentsView agentsView = agents.view(liveness, slaves);
        return new ControllerView(
                metadata,
                log.isLeading(),
                log.term(),
                log.leader(),
                replicas,
                replicasAlive,
                longestSilenceMs,
                neverElected,
                withoutMaster,
                withDeadMaster,
                smallestSet == Integer.MAX_VALUE ? 0 : smallestSet,
                log.inflightProposals(),
                log.pendingReplies(),
                withAgent,
                mixed,
                agentsView,
                problems.find(metadata, suspects, nowMs),
                liveness.waiting().all(nowMs));
    }

    private void add(BrokerGroup group) {
        replicas += group.replicas().size();
        int agents = 0;
        for (Replica replica : group.replicas().values()) {
            BrokerId id = replica.id();
            agents += replica.agent() ? 1 : 0;
            if (leading && liveness.isAlive(group.key(), id)) {
                replicasAlive++;
                longestSilenceMs = Math.max(longestSilenceMs, liveness.silentMsOf(group.key(), id, nowMs));
            }
            if (leading && group.everElected() && !group.isMaster(id)) {
                slaves.add(slave(group, id));
            }
        }
        withAgent += agents;
        mixed += group.isMixed() ? 1 : 0;
        if (!problems.isWhole(group)) {
            suspects.add(group);
        }
        if (group.master().isPresent()) {
            smallestSet = Math.min(smallestSet, group.syncStateSet().members().size());
            withDeadMaster +=
                    leading && !liveness.isAlive(group.key(), group.master().get()) ? 1 : 0;
        } else if (group.everElected()) {
            withoutMaster++;
        } else {
            neverElected++;
        }
    }

    /** The lag is known only while the master is alive: the log of a dead one stands still. */
    private SlaveView slave(BrokerGroup group, BrokerId id) {
        boolean masterAlive = group.master()
                .filter(master -> liveness.isAlive(group.key(), master))
                .isPresent();
        SlaveLag lag = masterAlive ? lags.of(group, id, nowMs) : SlaveLag.UNKNOWN;
        return new SlaveView(group.key(), id, stateOf(group, id, lag), lag);
    }

    private SlaveView.State stateOf(BrokerGroup group, BrokerId id, SlaveLag lag) {
        if (!liveness.isAlive(group.key(), id)) {
            return SlaveView.State.DEAD;
        } else if (lag.source() == SlaveLag.Source.NOT_CONNECTED) {
            return SlaveView.State.DISCONNECTED;
        } else if (lags.isCatchingUp(group, id)) {
            return SlaveView.State.COPYING;
        }
        boolean inPlace =
                group.syncStateSet().members().contains(id) || liveness.fitnessOf(group.key(), id) == Fitness.LEARNER;
        return inPlace ? SlaveView.State.RUNNING : SlaveView.State.OUT_OF_SYNC;
    }
}
