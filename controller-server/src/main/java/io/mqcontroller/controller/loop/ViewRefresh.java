package io.mqcontroller.controller.loop;

import io.mqcontroller.controller.api.ControllerView;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.reports.GroupProblemFinder;
import io.mqcontroller.controller.reports.SlaveLags;
import io.mqcontroller.controller.reports.ViewBuilder;
import io.mqcontroller.controller.state.ClusterMetadata;

/**
 * Keeps the {@link ControllerView} fresh. Some groups are looked at in each turn, so that heartbeats and elections don't wait
 * until all have been; and less often when there are many, so that the share of the loop's time stays the same.
 */
final class ViewRefresh {
    private static final long INTERVAL_MS = 1_000;
    private static final int GROUPS_AN_INTERVAL = 20_000;
    private static final int GROUPS_A_TURN = 1_000;

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final AgentStatuses agents;
    private final SlaveLags lags;
    private final GroupProblemFinder problems;
    private ControllerView view = ControllerView.EMPTY;
    private ViewBuilder underWay;
    private long dueMs = Long.MIN_VALUE;

    ViewRefresh(
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            AgentStatuses agents,
            SlaveLags lags,
            GroupProblemFinder problems) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.agents = agents;
        this.lags = lags;
        this.problems = problems;
    }

    ControllerView view() {
        return view;
    }

    long dueMs() {
        return dueMs;
    }

    /** Begins anew at once: the leader has changed, or the whole state. */
    void beginAnew() {
        underWay = null;
        dueMs = clock.nowMs();
    }

    /** Does what is due in this turn. */
    void advance() {
        if (clock.nowMs() < dueMs) {
            return;
        }
        if (underWay == null) {
            ClusterMetadata metadata = log.committed().metadata();
            if (isIdle(metadata)) {
                dueMs = clock.nowMs() + INTERVAL_MS;
                return;
            }
            underWay = new ViewBuilder(log, liveness, lags, problems, clock.nowMs());
        }
        if (underWay.addSome(GROUPS_A_TURN)) {
            view = underWay.build(log, agents);
            underWay = null;
            int groups = view.metadata().groups().size();
            dueMs = clock.nowMs() + Math.max(INTERVAL_MS, INTERVAL_MS * groups / GROUPS_AN_INTERVAL);
        }
    }

    /** A follower's view changes only with the replicated state: it does not say who is alive. */
    private boolean isIdle(ClusterMetadata metadata) {
        return !log.isLeading()
                && !view.leading()
                && view.metadata() == metadata
                && view.leader().equals(log.leader());
    }
}
