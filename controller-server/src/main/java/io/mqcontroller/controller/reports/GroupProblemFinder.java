package io.mqcontroller.controller.reports;

import io.mqcontroller.controller.api.GroupProblems;
import io.mqcontroller.controller.api.LogView;
import io.mqcontroller.controller.api.ReplicaProblem;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.mastership.FlappingBrake;
import io.mqcontroller.controller.mastership.IdentityConflicts;
import io.mqcontroller.controller.mastership.IdentityConflicts.Claimant;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.ElectionPause;
import io.mqcontroller.controller.state.Fitness;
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
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the groups that are not well, and remembers since when. A follower knows no liveness, so it finds only what the
 * replicated state tells; thus a new leader knows since when a group has had no master.
 */
public final class GroupProblemFinder {
    private static final Comparator<GroupProblem> WORST_FIRST = Comparator.comparing(GroupProblem::reason)
            .thenComparing(GroupProblem::sinceMs)
            .thenComparing(problem -> problem.group().key());

    private final ReplicaLiveness liveness;
    private final AgentStatuses agents;
    private final IdentityConflicts identities;
    private final FlappingBrake brake;
    private final DecisionLog log;
    private Set<ReplicaKey> damaged = Set.of();
    private Map<ReplicaKey, List<String>> copies = Map.of();
    private Map<GroupKey, GroupProblem> known = Map.of();

    private record Finding(Reason reason, List<BrokerId> replicas) {
        /** Of a group that has no other one. In some clusters all groups are so. */
        private static final Optional<Finding> ONE_REPLICA = Optional.of(new Finding(Reason.ONE_REPLICA, List.of()));
    }

    public GroupProblemFinder(
            ReplicaLiveness liveness,
            AgentStatuses agents,
            IdentityConflicts identities,
            FlappingBrake brake,
            DecisionLog log) {
        this.liveness = liveness;
        this.agents = agents;
        this.identities = identities;
        this.brake = brake;
        this.log = log;
    }

    /**
     * Looks at the groups that may not be well. With ten thousand groups that must be quick, so only problems that may be
     * explained get the liveness of their replicas.
     *
     * @param suspects all groups for which {@link #isWhole} is false
     * @param logs that are damaged, or were lately
     */
    GroupProblems find(ClusterMetadata state, List<BrokerGroup> suspects, List<LogView> logs, long nowMs) {
        damaged = logs.stream()
                .filter(view -> view.log().isDamaged())
                .map(view -> new ReplicaKey(view.group(), view.id()))
                .collect(Collectors.toSet());
        refreshCopies();
        Collection<BrokerGroup> all = suspects;
        if (!damaged.isEmpty() || !copies.isEmpty()) {
            all = new LinkedHashSet<>(suspects);
            Stream.concat(damaged.stream(), copies.keySet().stream())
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

    private Optional<GroupProblem> find(BrokerGroup group, long nowMs, LivenessView live) {
        Optional<ElectionPause> pause = log.speculative().pauseOf(group);
        Optional<GroupProblem> ofReplicas = worst(group)
                .map(finding -> new GroupProblem(
                        group,
                        live,
                        finding.reason,
                        finding.replicas,
                        sinceMs(group, finding.reason, nowMs),
                        pause,
                        Optional.empty()));
        if (pause.isEmpty() && !group.hasOpenLoss()) {
            return ofReplicas;
        }
        Reason reason = group.hasOpenLoss() ? Reason.MESSAGES_LOST : Reason.ELECTIONS_PAUSED;
        if (ofReplicas.isPresent() && ofReplicas.get().reason().compareTo(reason) < 0) {
            return ofReplicas;
        }
        List<BrokerId> holders = those(group, id -> group.losses().stream()
                .anyMatch(loss -> loss.isOpen() && loss.replica().equals(id)));
        return Optional.of(
                new GroupProblem(group, live, reason, holders, sinceMs(group, reason, nowMs), pause, ofReplicas));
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

    private boolean isPaused(BrokerGroup group) {
        return log.speculative().pauseOf(group).isPresent();
    }

    private Optional<Finding> worst(BrokerGroup group) {
        if (isPaused(group)
                && group.everElected()
                && group.master().filter(id -> isAlive(group, id)).isEmpty()) {
            return Optional.of(
                    new Finding(Reason.FAILOVER_PAUSED, group.master().stream().toList()));
        } else if (group.master().isEmpty()) {
            return Optional.of(
                    new Finding(group.everElected() ? Reason.NO_MASTER : Reason.FIRST_ELECTION_WAITS, List.of()));
        } else if (!isAlive(group, group.master().get())) {
            // If no replica can be elected, that is recorded when the lease is over.
            return Optional.of(new Finding(Reason.ELECTION_WAITS, List.of()));
        } else if (isMasterUnconfirmed(group)) {
            return Optional.of(new Finding(
                    Reason.MASTER_NOT_CONFIRMED, List.of(group.master().get())));
        }
        if (group.replicas().size() == 1 && damaged.isEmpty() && copies.isEmpty()) {
            return Finding.ONE_REPLICA;
        }
        List<BrokerId> broken = those(group, id -> damaged.contains(new ReplicaKey(group.key(), id)));
        if (!broken.isEmpty()) {
            return Optional.of(new Finding(Reason.LOG_DAMAGED, broken));
        }
        List<BrokerId> dead = those(group, id -> !isAlive(group, id));
        boolean succeeded = group.syncStateSet().members().stream()
                .anyMatch(id -> !group.isMaster(id) && isAlive(group, id) && isFit(group, id));
        List<BrokerId> others = those(group, id -> !group.isMaster(id) && !isLearner(group, id));
        List<BrokerId> copied = those(group, id -> copies.containsKey(new ReplicaKey(group.key(), id)));
        if (!succeeded && !others.isEmpty()) {
            return Optional.of(new Finding(Reason.NO_OTHER_IN_SYNC, others));
        } else if (!copied.isEmpty()) {
            return Optional.of(new Finding(Reason.IDENTITY_CONFLICT, copied));
        } else if (!succeeded) {
            return Finding.ONE_REPLICA;
        } else if (!dead.isEmpty()) {
            return Optional.of(new Finding(Reason.REPLICA_DEAD, dead));
        }
        List<BrokerId> apart = those(group, id -> !group.syncStateSet().contains(id) && !isLearner(group, id));
        if (!apart.isEmpty()) {
            return Optional.of(new Finding(Reason.REPLICA_NOT_IN_SYNC, apart));
        }
        List<BrokerId> unfit = unfitSlaves(group);
        return unfit.isEmpty() ? Optional.empty() : Optional.of(new Finding(Reason.REPLICA_UNFIT, unfit));
    }

    /** An unmodified broker does not report its role. But if its log has a newer epoch than the record, the record is outdated. */
    private boolean isMasterUnconfirmed(BrokerGroup group) {
        if (!log.isLeading()) {
            return false;
        }
        Replica master = group.masterReplica().orElseThrow();
        return master.agent()
                ? agents.deniesWrites(new ReplicaKey(group.key(), master.id()), group.masterEpoch())
                : liveness.epochOf(group.key(), master.id()) > group.masterEpoch();
    }

    private List<BrokerId> unfitSlaves(BrokerGroup group) {
        return those(
                group,
                id -> !group.isMaster(id)
                        && group.syncStateSet().contains(id)
                        && isAlive(group, id)
                        && !isFit(group, id));
    }

    /** Whether nothing can be wrong with the group but its logs, or a copy. Nearly all groups are so, nearly always. */
    boolean isWhole(BrokerGroup group, boolean allAliveAndFit) {
        return allAliveAndFit
                && !group.hasOpenLoss()
                && !isPaused(group)
                && group.master().isPresent()
                && group.replicas().size() > 1
                && group.syncStateSet().members().size() == group.replicas().size()
                && !isMasterUnconfirmed(group);
    }

    private static List<BrokerId> those(BrokerGroup group, Predicate<BrokerId> wanted) {
        return group.replicas().keySet().stream().filter(wanted).toList();
    }

    private boolean isAlive(BrokerGroup group, BrokerId id) {
        return !log.isLeading() || liveness.isAlive(group.key(), id);
    }

    private boolean isFit(BrokerGroup group, BrokerId id) {
        return !log.isLeading() || liveness.canTakeOver(group, id);
    }

    private boolean isLearner(BrokerGroup group, BrokerId id) {
        return liveness.fitnessOf(group.key(), id) == Fitness.LEARNER;
    }
}
