package io.mqcontroller.controller.status;

import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.controller.liveness.AgentCondition;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.mastership.Elections;
import io.mqcontroller.controller.mastership.GroupAssessor;
import io.mqcontroller.controller.mastership.IdentityConflicts;
import io.mqcontroller.controller.mastership.IdentityConflicts.Claimant;
import io.mqcontroller.controller.mastership.SwitchOvers;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.controller.state.ReplicaState;
import io.mqcontroller.controller.status.GroupInputs.Link;
import io.mqcontroller.controller.status.GroupInputs.OfReplica;
import io.mqcontroller.controller.status.GroupInputs.Particulars;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.Flapping;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.SlaveLag;
import io.mqcontroller.proto.controller.SlaveStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Reads a group's {@link GroupInputs} and counters from the loop's tables. It runs for every group each second, so it must stay cheap. */
@NullMarked
public final class GroupReader {
    private static final long OLD_DRAIN_MS = Duration.ofHours(1).toMillis();

    private final LoopClock clock;
    private final DecisionLog log;
    private final ReplicaLiveness liveness;
    private final AgentStatuses agents;
    private final SlaveLags lags;
    private final Elections elections;
    private final SwitchOvers switchOvers;
    private final IdentityConflicts identities;
    private final GroupAssessor assessor;
    private final Supplier<Quorum> quorum;
    private Set<String> withOneReplica = Set.of();
    private Map<ReplicaKey, List<String>> copies = Map.of();
    private GroupInputs.Cluster cluster;

    /** @param counters of each replica; none on a follower */
    record Reading(GroupInputs inputs, List<ReplicaCounters> counters, long longestSilenceMs) {}

    public GroupReader(
            LoopClock clock,
            DecisionLog log,
            ReplicaLiveness liveness,
            AgentStatuses agents,
            SlaveLags lags,
            Elections elections,
            SwitchOvers switchOvers,
            IdentityConflicts identities,
            GroupAssessor assessor,
            Supplier<Quorum> quorum) {
        this.clock = clock;
        this.log = log;
        this.liveness = liveness;
        this.agents = agents;
        this.lags = lags;
        this.elections = elections;
        this.switchOvers = switchOvers;
        this.identities = identities;
        this.assessor = assessor;
        this.quorum = quorum;
        cluster = new GroupInputs.Cluster(false, elections.policy(), Quorum.NONE, withOneReplica);
    }

    /** Takes the value of {@code groupsWithOneReplica}. */
    public void expectOneReplicaIn(Collection<String> names) {
        withOneReplica = Set.copyOf(names);
    }

    /** Reads what all groups have in common. It must precede {@link #read} in each turn. */
    GroupInputs.Cluster readCluster() {
        copies = identities.copies().stream()
                .collect(Collectors.groupingBy(
                        Claimant::replica, Collectors.mapping(Claimant::address, Collectors.toList())));
        boolean leading = log.isLeading();
        GroupInputs.Cluster now = new GroupInputs.Cluster(
                leading, elections.policy(), leading ? quorum.get() : Quorum.NONE, withOneReplica);
        // The same object makes the comparison of each group's inputs cheap.
        cluster = now.equals(cluster) ? cluster : now;
        return cluster;
    }

    Reading read(BrokerGroup group, ClusterMetadata state) {
        if (!cluster.leading()) {
            List<OfReplica> unknown =
                    group.replicas().keySet().stream().map(GroupReader::unknown).toList();
            return new Reading(
                    inputs(
                            group,
                            state,
                            unknown,
                            Collections.nCopies(unknown.size(), Particulars.UNKNOWN),
                            Optional.empty(),
                            Optional.empty()),
                    List.of(),
                    0);
        }
        LivenessView live = liveness.view(group.key(), clock.nowMs());
        boolean masterAlive = live.isMasterAlive(group);
        List<OfReplica> replicas = new ArrayList<>(group.replicas().size());
        List<Particulars> particulars = new ArrayList<>(group.replicas().size());
        List<ReplicaCounters> counters = new ArrayList<>(group.replicas().size());
        long longestSilenceMs = 0;
        boolean offsetsDecide = !masterAlive || group.promotion().isPresent();
        boolean hasFindings = false;
        // A pass over all groups keeps an older state, beside which an agent could seem to be ahead.
        SettingsStatus settings = SettingsStatus.of(log.speculative().settings(), group.key());
        for (Replica replica : group.replicas().values()) {
            ReplicaKey key = new ReplicaKey(group.key(), replica.id());
            // The log of a dead master does not grow, so a lag behind it says nothing.
            SlaveLag lag = masterAlive && !group.isMaster(replica.id())
                    ? lags.of(group, replica.id(), clock.nowMs())
                    : SlaveLags.UNKNOWN;
            OfReplica inputs = read(group, replica, key, live, lag, settings);
            replicas.add(inputs);
            AgentStatus status = agents.withoutLease(key);
            particulars.add(
                    new Particulars(liveness.sourceOf(key), status.getCertificateExpiryMs(), liveness.whyDown(key)));
            counters.add(ReplicaCounters.of(lag, status));
            if (inputs.isAlive()) {
                longestSilenceMs =
                        Math.max(longestSilenceMs, live.of(replica.id()).silentMs());
            }
            offsetsDecide |= replica.mark().hasRestarted();
            hasFindings |= inputs.agent().filter(AgentCondition::hasFindings).isPresent();
        }
        return new Reading(
                inputs(
                        group,
                        state,
                        replicas,
                        particulars,
                        offsetsDecide ? Optional.of(withoutAges(live)) : Optional.empty(),
                        hasFindings ? Optional.of(checks(group)) : Optional.empty()),
                List.copyOf(counters),
                longestSilenceMs);
    }

    private GroupInputs inputs(
            BrokerGroup group,
            ClusterMetadata state,
            List<OfReplica> replicas,
            List<Particulars> particulars,
            Optional<LivenessView> logs,
            Optional<GroupInputs.Checks> checks) {
        return new GroupInputs(
                cluster,
                group,
                // The assessment goes by the speculative pause too.
                log.speculative().pauseOf(group),
                state.lifecycleOf(group.key()),
                cluster.leading() ? elections.flappingOf(group.key()) : Flapping.getDefaultInstance(),
                switchOvers.targetOf(group.key()),
                List.copyOf(replicas),
                List.copyOf(particulars),
                logs,
                checks);
    }

    private static OfReplica unknown(BrokerId id) {
        return new OfReplica(
                id,
                ReplicaState.UNKNOWN,
                false,
                false,
                Fitness.FIT,
                false,
                false,
                false,
                "",
                Link.NONE,
                SlaveLags.UNKNOWN,
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    private OfReplica read(
            BrokerGroup group,
            Replica replica,
            ReplicaKey key,
            LivenessView live,
            SlaveLag lag,
            SettingsStatus settings) {
        ReplicaReport report = live.of(replica.id());
        boolean lacksBacklog = false;
        for (BrokerId member : group.syncStateSet().members()) {
            lacksBacklog |= report.candidacy().lacksBacklogOf(live.of(member).candidacy());
        }
        Optional<AgentCondition> agent = agents.conditionOf(key, group.masterEpoch());
        return new OfReplica(
                replica.id(),
                stateOf(group, replica.id(), report, lag),
                !report.alive()
                        && agents.starting()
                                .at(group.key(), replica.address(), report.silentMs(), clock.nowMs())
                                .isPresent(),
                report.silentMs() >= 0,
                report.fitness(),
                report.epoch() > group.masterEpoch(),
                lacksBacklog,
                replica.drained()
                        && (replica.drainedAtWallMs() == 0
                                || clock.wallMs() - replica.drainedAtWallMs() >= OLD_DRAIN_MS),
                liveness.zoneOf(key),
                agents.asSlave(group, replica.id())
                        .filter(SlaveStatus::getConnected)
                        .map(GroupReader::linkOf)
                        .orElse(Link.NONE),
                SlaveLags.rounded(lag),
                copies.isEmpty() ? List.of() : copies.getOrDefault(key, List.of()),
                agent,
                settings.judge(replica.agent(), report.alive(), agent));
    }

    private static Link linkOf(SlaveStatus slave) {
        return slave.getLagBytes() > GroupAssessment.Options.DEFAULT.maxLagBytes()
                ? Link.TOO_FAR_FOR_A_SWITCHOVER
                : Link.CLOSE;
    }

    private ReplicaState stateOf(BrokerGroup group, BrokerId id, ReplicaReport report, SlaveLag lag) {
        if (!report.alive()) {
            return ReplicaState.DEAD;
        } else if (lag.getSource() == LagSource.NOT_CONNECTED) {
            return ReplicaState.DISCONNECTED;
        } else if (agents.isCatchingUp(group, id)) {
            return ReplicaState.COPYING;
        }
        return group.syncStateSet().contains(id) || report.fitness() == Fitness.LEARNER
                ? ReplicaState.RUNNING
                : ReplicaState.OUT_OF_SYNC;
    }

    private static LivenessView withoutAges(LivenessView live) {
        SortedMap<BrokerId, ReplicaReport> reports = new TreeMap<>();
        live.reports()
                .forEach((id, report) -> reports.put(
                        id,
                        new ReplicaReport(
                                report.alive(),
                                report.epoch(),
                                report.highestEpoch(),
                                report.maxOffset(),
                                report.priority(),
                                Math.min(0, report.silentMs()),
                                report.fitness(),
                                report.candidacy(),
                                Math.min(1, report.waitLeftMs()),
                                false)));
        return new LivenessView(reports, live.unready());
    }

    private GroupInputs.Checks checks(BrokerGroup group) {
        GroupAssessment assessment = assessor.assess(group);
        Set<BrokerId> ids = group.replicas().keySet();
        return new GroupInputs.Checks(
                assessment.problems(_ -> false),
                ids.stream().map(assessment::unfitnessOf).toList(),
                ids.stream().map(assessment::canTakeOver).toList());
    }
}
