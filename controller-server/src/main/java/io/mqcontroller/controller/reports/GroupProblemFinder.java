package io.mqcontroller.controller.reports;

import io.mqcontroller.controller.api.GroupProblems;
import io.mqcontroller.controller.api.ReplicaProblem;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.GroupAssessment.Finding;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.mastership.FlappingBrake;
import io.mqcontroller.controller.mastership.GroupAssessor;
import io.mqcontroller.controller.mastership.IdentityConflicts;
import io.mqcontroller.controller.mastership.IdentityConflicts.Claimant;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.Replica;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Finds the groups that are not well, and remembers since when. A follower knows no liveness, so it finds only what the
 * replicated state tells; thus a new leader knows since when a group has had no master.
 */
public final class GroupProblemFinder {
    private static final Comparator<GroupProblem> WORST_FIRST = Comparator.comparing(GroupProblem::reason)
            .thenComparingLong(GroupProblem::sinceMs)
            .thenComparing(problem -> problem.group().key());

    private final ReplicaLiveness liveness;
    private final AgentStatuses agents;
    private final GroupAssessor assessor;
    private final IdentityConflicts identities;
    private final FlappingBrake brake;
    private final DecisionLog log;
    private Map<ReplicaKey, List<String>> copies = Map.of();
    private Map<GroupKey, GroupProblem> known = Map.of();

    public GroupProblemFinder(
            ReplicaLiveness liveness,
            AgentStatuses agents,
            GroupAssessor assessor,
            IdentityConflicts identities,
            FlappingBrake brake,
            DecisionLog log) {
        this.liveness = liveness;
        this.agents = agents;
        this.assessor = assessor;
        this.identities = identities;
        this.brake = brake;
        this.log = log;
    }

    /**
     * Looks at the groups that may not be well. With ten thousand groups that must be quick, so only problems that may be
     * explained get the liveness of their replicas.
     *
     * @param suspects all groups for which {@link #isWhole} is false
     */
    GroupProblems find(ClusterMetadata state, List<BrokerGroup> suspects, long nowMs) {
        refreshCopies();
        Collection<BrokerGroup> all = suspects;
        if (!copies.isEmpty()) {
            all = new LinkedHashSet<>(suspects);
            copies.keySet().stream()
                    .flatMap(key -> state.group(key.group()).stream())
                    .forEach(all::add);
        }
        List<GroupProblem> problems = new ArrayList<>();
        // In some clusters all groups have this problem. It takes no sorting: they come in the order of their names.
        List<GroupProblem> alone = new ArrayList<>();
        Map<GroupKey, GroupProblem> now = new HashMap<>(2 * all.size());
        for (BrokerGroup group : all) {
            Optional<GroupProblem> found = find(group, nowMs, LivenessView.EMPTY);
            if (found.isPresent()) {
                now.put(group.key(), found.get());
                (found.get().reason() == Reason.ONE_REPLICA ? alone : problems).add(found.get());
            }
        }
        known = now;
        problems.sort(WORST_FIRST);
        addLiveness(problems, nowMs);
        int worse = 0;
        while (worse < problems.size() && problems.get(worse).reason().compareTo(Reason.ONE_REPLICA) < 0) {
            worse++;
        }
        problems.addAll(worse, alone);
        return new GroupProblems(nowMs, problems, ofReplicas(problems), brake.flappingGroups());
    }

    /** Reads which rejected copies run now. */
    void refreshCopies() {
        copies = identities.copies().stream()
                .collect(Collectors.groupingBy(
                        Claimant::replica,
                        LinkedHashMap::new,
                        Collectors.mapping(Claimant::address, Collectors.toList())));
    }

    /** The addresses of the rejected copies of this replica. */
    List<String> copiesOf(ReplicaKey key) {
        return copies.getOrDefault(key, List.of());
    }

    private List<ReplicaProblem> ofReplicas(List<GroupProblem> problems) {
        List<ReplicaProblem> found = new ArrayList<>();
        copies.keySet()
                .forEach(key ->
                        found.add(new ReplicaProblem(key.group(), key.id(), ReplicaProblem.Kind.IDENTITY_CONFLICT)));
        for (GroupProblem problem : problems) {
            BrokerGroup group = problem.group();
            if (problem.reason() != Reason.ONE_REPLICA) {
                unfitSlaves(group)
                        .forEach(id -> found.add(new ReplicaProblem(group.key(), id, ReplicaProblem.Kind.UNFIT)));
            }
        }
        return found;
    }

    private void addLiveness(List<GroupProblem> problems, long nowMs) {
        for (int i = 0; i < Math.min(problems.size(), ProblemReport.MAX_EXPLAINED); i++) {
            GroupProblem problem = problems.get(i);
            problems.set(i, problem.with(liveOf(problem.group(), nowMs)));
        }
    }

    /** The worst problem of a group. */
    Optional<GroupProblem> find(BrokerGroup group, long nowMs) {
        return find(group, nowMs, liveOf(group, nowMs));
    }

    private LivenessView liveOf(BrokerGroup group, long nowMs) {
        return log.isLeading() ? liveness.view(group.key(), nowMs) : LivenessView.EMPTY;
    }

    /** All problems of the assessed group, the worst first. */
    List<Finding> findings(GroupAssessment assessment) {
        return assessment.problems(
                id -> copies.containsKey(new ReplicaKey(assessment.group().key(), id)));
    }

    private Optional<GroupProblem> find(BrokerGroup group, long nowMs, LivenessView live) {
        if (group.replicas().size() == 1 && copies.isEmpty() && isUneventful(group)) {
            return Optional.of(new GroupProblem(
                    group,
                    live,
                    Reason.ONE_REPLICA,
                    List.of(),
                    sinceMs(group, Reason.ONE_REPLICA, nowMs),
                    Optional.empty(),
                    Optional.empty(),
                    GroupProblem.Copies.ONE,
                    ""));
        }
        GroupAssessment assessment = assessor.assess(group);
        BiFunction<Finding, Optional<GroupProblem>, GroupProblem> dated = (finding, hidden) -> new GroupProblem(
                group,
                live,
                finding.reason(),
                finding.replicas(),
                sinceMs(group, finding.reason(), nowMs),
                log.speculative().pauseOf(group),
                hidden,
                assessment.copies(),
                finding.detail());
        List<Finding> all = findings(assessment);
        Optional<GroupProblem> ofReplicas = all.stream()
                .filter(finding -> finding.reason().isOfReplicas())
                .findFirst()
                .map(finding -> dated.apply(finding, Optional.empty()));
        return all.isEmpty() || all.get(0).reason().isOfReplicas()
                ? ofReplicas
                : Optional.of(dated.apply(all.get(0), ofReplicas));
    }

    private long sinceMs(BrokerGroup group, Reason reason, long nowMs) {
        for (GroupProblem before = known.get(group.key());
                before != null;
                before = before.hidden().orElse(null)) {
            if (before.reason().effect() == reason.effect()) {
                return before.sinceMs();
            }
        }
        return nowMs;
    }

    private List<BrokerId> unfitSlaves(BrokerGroup group) {
        GroupAssessment assessment = assessor.assess(group);
        return group.syncStateSet().members().stream()
                .filter(id -> !group.isMaster(id) && assessment.isUnfitMember(id))
                .toList();
    }

    /** Whether the group needs no assessment unless a replica is copied. Nearly all groups are so, nearly always. */
    boolean isWhole(BrokerGroup group) {
        return group.replicas().size() > 1 && isUneventful(group);
    }

    /** A cheap filter, because assessing 100,000 groups each second would overload the loop. In doubt it returns false. */
    private boolean isUneventful(BrokerGroup group) {
        if (group.master().isEmpty()
                || group.hasOpenLoss()
                || log.speculative().pauseOf(group).isPresent()
                || group.syncStateSet().members().size() < group.replicas().size()) {
            return false;
        }
        if (log.isLeading()) {
            for (Replica replica : group.replicas().values()) {
                if (replica.mark().hasRestarted()
                        || !liveness.isAlive(group.key(), replica.id())
                        || !liveness.reportsNothingUnusual(group, replica.id())
                        || !agents.reportsNothingUnusual(group, replica.id())) {
                    return false;
                }
            }
        }
        return true;
    }
}
