package io.mqcontroller.controller.mastership;

import io.mqcontroller.controller.api.AssessedView;
import io.mqcontroller.controller.decide.AgentFacts;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Candidacy;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.ReplicaReport;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Gathers the inputs of a {@link GroupAssessment}. The result reads the loop's tables, so it must not outlive the turn. */
@NullMarked
public final class GroupAssessor {
    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final AgentStatuses agents;
    private final Elections elections;
    private final SwitchOvers switchOvers;

    public GroupAssessor(
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            AgentStatuses agents,
            Elections elections,
            SwitchOvers switchOvers) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.agents = agents;
        this.elections = elections;
        this.switchOvers = switchOvers;
    }

    public GroupAssessment assess(BrokerGroup group) {
        boolean leading = log.isLeading();
        return new GroupAssessment(
                group,
                leading ? liveness.view(group.key(), clock.nowMs()) : presumedHealthy(group),
                id -> leading ? agents.factsOf(group, id) : AgentFacts.unreported(OptionalLong.empty()),
                elections.policy(),
                elections.isPaused(group),
                switchOvers.targetOf(group.key()));
    }

    public AssessedView viewOf(BrokerGroup group) {
        GroupAssessment assessment = assess(group);
        return new AssessedView(
                RoleViews.of(group, liveness),
                group.replicas().keySet().stream()
                        .filter(id -> assessment.without(List.of(id)).acceptsWrites())
                        .toList());
    }

    /** A follower knows no liveness, so it must find only what the replicated state tells. */
    private LivenessView presumedHealthy(BrokerGroup group) {
        SortedMap<BrokerId, ReplicaReport> reports = new TreeMap<>();
        for (BrokerId id : group.replicas().keySet()) {
            Fitness fitness = liveness.fitnessOf(group.key(), id) == Fitness.LEARNER ? Fitness.LEARNER : Fitness.FIT;
            reports.put(
                    id, new ReplicaReport(true, -1, -1, Long.MAX_VALUE, 0, 0, fitness, Candidacy.UNKNOWN, 0, false));
        }
        return new LivenessView(reports);
    }
}
