package io.mqcontroller.controller.reports;

import static io.mqcontroller.controller.reports.StateMessages.id;
import static io.mqcontroller.controller.reports.StateMessages.ids;

import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.api.Flapping;
import io.mqcontroller.controller.api.SlaveLag;
import io.mqcontroller.controller.decide.Candidates;
import io.mqcontroller.controller.decide.Decision;
import io.mqcontroller.controller.decide.ElectMaster;
import io.mqcontroller.controller.decide.ElectionPolicy.Ballot;
import io.mqcontroller.controller.decide.EligibilityReport;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.LossAccounting;
import io.mqcontroller.controller.decide.Quorum;
import io.mqcontroller.controller.liveness.AgentStatuses;
import io.mqcontroller.controller.liveness.LivenessDetails;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.liveness.ReplicaLiveness;
import io.mqcontroller.controller.mastership.Elections;
import io.mqcontroller.controller.mastership.GroupAssessor;
import io.mqcontroller.controller.mastership.LogContradictions;
import io.mqcontroller.controller.mastership.MasterLeases;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.Explanation;
import io.mqcontroller.controller.state.Explanation.Why;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.LossTotal;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.proto.controller.AgentRole;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.Assessment;
import io.mqcontroller.proto.controller.ElectionForecast;
import io.mqcontroller.proto.controller.Eligibility;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.UnfitCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Builds the report of each group for operators: its details, and what keeps replicas from being master or in sync. */
public final class GroupInspection {
    static final int MAX_PAGE = 500;

    private final LoopClock clock;
    private final ReplicaLiveness liveness;
    private final Elections elections;
    private final MasterLeases leases;
    private final AgentStatuses agents;
    private final GroupAssessor assessor;
    private final LogContradictions logs;
    private final SlaveLags lags;
    private final GroupProblemFinder problems;
    private final Supplier<Quorum> quorum;

    public GroupInspection(
            LoopClock clock,
            ReplicaLiveness liveness,
            Elections elections,
            MasterLeases leases,
            AgentStatuses agents,
            GroupAssessor assessor,
            LogContradictions logs,
            SlaveLags lags,
            GroupProblemFinder problems,
            Supplier<Quorum> quorum) {
        this.clock = clock;
        this.liveness = liveness;
        this.elections = elections;
        this.leases = leases;
        this.agents = agents;
        this.assessor = assessor;
        this.logs = logs;
        this.lags = lags;
        this.problems = problems;
        this.quorum = quorum;
    }

    public GroupsReply page(ClusterMetadata state, GroupQuery query) {
        int limit = query.limit() <= 0 ? MAX_PAGE : Math.min(query.limit(), MAX_PAGE);
        problems.refreshCopies();
        List<BrokerGroup> found = new ArrayList<>();
        for (BrokerGroup group : candidates(state, query)) {
            if (found.size() > limit) {
                break;
            } else if (matches(query, group.key())) {
                found.add(group);
            }
        }
        boolean more = found.size() > limit;
        GroupsReply.Builder reply = GroupsReply.newBuilder().setMore(more);
        found.stream().limit(limit).forEach(group -> reply.addGroups(details(group, state, query)));
        state.lifecycles().forEach((key, lifecycle) -> {
            if (!more
                    && state.group(key).isEmpty()
                    && hasName(query, key)
                    && lifecycle.phase() != Lifecycle.Phase.SERVING) {
                reply.addUnregistered(StateMessages.of(key, lifecycle));
            }
        });
        if (!more) {
            reply.addAllStarting(agents.starting()
                    .matching((key, address) -> hasName(query, key) && !isReplica(state, key, address), clock.nowMs()));
        }
        return reply.build();
    }

    /** Elections wait while the loop builds a page, so that must not take a scan of all groups. */
    private static Collection<BrokerGroup> candidates(ClusterMetadata state, GroupQuery query) {
        return query.brokerName().isEmpty()
                ? query.after()
                        .map(state.groups()::tailMap)
                        .orElse(state.groups())
                        .values()
                : state.groupsNamed(query.brokerName());
    }

    private static boolean isReplica(ClusterMetadata state, GroupKey key, String address) {
        return state.group(key).stream()
                .flatMap(group -> group.replicas().values().stream())
                .anyMatch(replica -> replica.address().equals(address));
    }

    private static boolean matches(GroupQuery query, GroupKey key) {
        return hasName(query, key)
                && query.after().map(after -> key.compareTo(after) > 0).orElse(true);
    }

    private static boolean hasName(GroupQuery query, GroupKey key) {
        return (query.cluster().isEmpty() || query.cluster().equals(key.cluster()))
                && (query.brokerName().isEmpty() || query.brokerName().equals(key.brokerName()));
    }

    /** Prefers the reason that the replica's agent reports. */
    private Explanation whyNotInSync(BrokerGroup group, BrokerId id, boolean alive, String cause) {
        boolean out = group.master().isPresent() && !group.syncStateSet().contains(id);
        String unfit = out && alive ? cause : "";
        return unfit.isEmpty() ? logs.whyNotInSync(group, id) : Explanation.of(Why.AGENT_SAYS, unfit, "text", unfit);
    }

    private Assessment.Builder verdicts(GroupAssessment assessment, GroupAssessment.Options options) {
        BrokerGroup group = assessment.group();
        Assessment.Builder message = Assessment.newBuilder()
                .setAcceptsWrites(assessment.acceptsWrites())
                .addAllSuccessors(ids(assessment.successors(options)))
                .setUncleanSuccessor(id(assessment.uncleanSuccessor()))
                .addAllStoppedWithEverything(ids(new Candidates(group, assessment.live()).stoppedWithEverything()))
                .setOpenElection(election(assessment, Optional.empty(), false));
        problems.findings(assessment)
                .forEach(finding -> message.addProblems(finding.reason().name()));
        for (BrokerId id : group.replicas().keySet()) {
            message.putReplicas(
                    id.value(),
                    Eligibility.newBuilder()
                            .setSwitchoverObstacle(
                                    assessment.whyNoSwitchover(id, options).orElse(""))
                            .setElection(election(assessment, Optional.of(id), options.mayLose()))
                            .build());
        }
        return message;
    }

    private ElectionForecast.Builder election(GroupAssessment assessment, Optional<BrokerId> target, boolean mayLose) {
        ElectionForecast.Builder forecast = ElectionForecast.newBuilder();
        Decision<ElectMaster.Election> decision = elections.requested(assessment.group(), target, mayLose);
        if (decision instanceof Decision.Refused<ElectMaster.Election> refused) {
            return forecast.setObstacle(refused.message());
        }
        Decision.Accepted<ElectMaster.Election> accepted = (Decision.Accepted<ElectMaster.Election>) decision;
        Optional<BrokerId> winner = accepted.result().group().master();
        if (winner.isEmpty()) {
            return forecast.setObstacle(EligibilityReport.nobodyIn(assessment.group(), assessment.live()));
        }
        boolean loses = accepted.records().stream()
                .anyMatch(record -> record instanceof MetadataRecord.MasterChanged change
                        && (change.unclean() || assessment.lacksBacklog(winner.get())));
        return forecast.setWinner(id(winner)).setLoses(loses);
    }

    /** Why a group that needs an election has none yet, if it needs one. */
    private Explanation whyNoMaster(BrokerGroup group, LivenessView live) {
        if (live.isMasterAlive(group)) {
            return Explanation.NONE;
        } else if (!elections.whyHeldBack(group).isEmpty()) {
            return elections.whyHeldBack(group);
        } else if (elections.policy().choose(group, live, Ballot.OPEN).isEmpty()) {
            return EligibilityReport.explainNobody(group, live);
        } else if (!group.everElected()) {
            String why = elections.whyFirstElectionWaits(group);
            return why.isEmpty() ? Explanation.NONE : Explanation.of(Why.FIRST_ELECTION_WAITS, why);
        }
        long leaseMs = leases.leftMs(group, clock.nowMs());
        return leaseMs == 0
                ? Explanation.NONE
                : Explanation.of(
                        Why.LEASE_RUNS,
                        "the master " + group.master().orElseThrow() + " of " + group.key()
                                + " may accept writes until its lease expires in " + leaseMs
                                + " ms; then another replica is elected",
                        "master",
                        group.master().orElseThrow(),
                        "ms",
                        leaseMs);
    }

    private GroupStatus.Builder details(BrokerGroup group, ClusterMetadata state, GroupQuery query) {
        GroupAssessment assessment = assessor.assess(group);
        Explanation trouble = whyNoMaster(group, assessment.live());
        GroupStatus.Builder message = GroupStatus.newBuilder()
                .setGroup(StateMessages.of(group.key()))
                .setMaster(id(group.master()))
                .setMasterEpoch(group.masterEpoch())
                .addAllSyncStateSet(ids(group.syncStateSet().members()))
                .setSyncStateSetEpoch(group.syncStateSet().epoch())
                .setEverElected(group.everElected())
                .setLeaseLeftMs(leases.leftMs(group, clock.nowMs()))
                .setLeaseGivenBack(leases.table().isGivenBack(group))
                .setTrouble(trouble.text())
                .setTroubleReason(StateMessages.of(trouble))
                .setAssessment(verdicts(assessment, query.options()));
        group.replicas().values().forEach(replica -> message.addReplicas(details(assessment, replica)));
        group.losses().forEach(loss -> message.addLosses(StateMessages.of(loss)));
        state.pauseOf(group).map(StateMessages::of).ifPresent(message::setPause);
        LossTotal.of(group.losses()).map(StateMessages::of).ifPresent(message::setLost);
        SurvivalMessages.fill(
                message, assessment, id -> liveness.sourceOf(new ReplicaKey(group.key(), id)), quorum.get());
        Flapping flapping = elections.flappingOf(group.key());
        if (flapping.elections() > 0) {
            message.setFlapping(StateMessages.of(flapping));
        }
        Lifecycle lifecycle = state.lifecycleOf(group.key());
        if (lifecycle.phase() != Lifecycle.Phase.SERVING) {
            message.setLifecycle(StateMessages.of(group.key(), lifecycle));
        }
        Optional<GroupProblem> worst = problems.find(group, clock.nowMs());
        worst.flatMap(query.explainer()::explain).ifPresent(message::setProblem);
        worst.flatMap(GroupProblem::ofReplicas)
                .flatMap(query.explainer()::explain)
                .ifPresent(message::setReplicaProblem);
        return message;
    }

    private ReplicaStatus.Builder details(GroupAssessment assessment, Replica replica) {
        BrokerGroup group = assessment.group();
        BrokerId id = replica.id();
        ReplicaKey key = new ReplicaKey(group.key(), id);
        ReplicaReport report = assessment.live().of(id);
        LivenessDetails life = liveness.lifeOf(key);
        Explanation notElectable = assessment.whyNotElectable(id);
        Optional<Unfitness> unfitness = assessment.unfitnessOf(id);
        String unfit = Unfitness.textOf(unfitness);
        Explanation notInSync = whyNotInSync(group, id, report.alive(), unfit);
        ReplicaStatus.Builder message = ReplicaStatus.newBuilder()
                .setBrokerId(id.value())
                .setAddress(replica.address())
                .setHaAddress(life.haAddress())
                .setAgent(replica.agent())
                .setAlive(report.alive())
                .setSilentMs(report.silentMs())
                .setTimeoutMs(life.timeoutMs())
                .setLastEpoch(report.epoch())
                .setMaxOffset(report.maxOffset())
                .setKnownMaxOffset(LossAccounting.knownEnd(replica, report))
                .setConfirmOffset(life.confirmOffset())
                .setPriority(report.priority())
                .setLearner(report.fitness() == Fitness.LEARNER)
                .setZone(liveness.zoneOf(key))
                .setNotElectable(notElectable.text())
                .setNotElectableReason(StateMessages.of(notElectable))
                .setNotInSync(notInSync.text())
                .setNotInSyncReason(StateMessages.of(notInSync))
                .addAllRejectedCopies(problems.copiesOf(key))
                .setUnfit(unfit)
                .setDrained(replica.drained())
                .setDrainedAtWallMs(replica.drainedAtWallMs())
                .setLacksBacklog(assessment.lacksBacklog(id))
                .setLag(StateMessages.of(group.isMaster(id) ? SlaveLag.UNKNOWN : lags.of(group, id, clock.nowMs())));
        unfitness.ifPresent(cause -> message.setUnfitCode(UnfitCode.valueOf("UNFIT_" + cause.code())));
        if (report.alive() && agents.registeredMs(key) > 0) {
            message.setRegisteredMs(agents.registeredMs(key) + report.silentMs());
        }
        StateMessages.ifKnown(report.candidacy().minOffset(), message::setMinOffset);
        life.through().forEach(node -> message.addHeardThrough(node.value()));
        agents.roleOf(key).ifPresent(role -> message.setRole(AgentRole.valueOf(role.name())));
        agents.of(key).ifPresent(status -> addStatus(message, status));
        assessment.health().clockSkewMs(id).ifPresent(message::setClockSkewMs);
        if (!report.alive()) {
            message.clearWork();
            agents.starting()
                    .at(group.key(), replica.address(), report.silentMs(), clock.nowMs())
                    .ifPresent(start -> message.addAllWork(start.getWorkList()));
        }
        agents.asSlave(group, id)
                .ifPresent(slave -> message.setLagKnown(true)
                        .setLagBytes(slave.getLagBytes())
                        .setLagMs(slave.getLagMs())
                        .setConnectedToMaster(slave.getConnected()));
        return message;
    }

    private static void addStatus(ReplicaStatus.Builder message, AgentStatus status) {
        message.setLeaseRemainingMs(status.getLeaseRemainingMs())
                .setFencings(status.getFencings())
                .setServesTruncations(message.getAlive() && status.hasTruncations())
                .setBrokerVersion(status.getBrokerVersion())
                .setBrokerVersionWarning(status.getBrokerVersionWarning())
                .setCertificateExpiryMs(status.getCertificateExpiryMs())
                .setCutOff(status.getCutOff())
                .addAllWork(status.getWorkList());
        if (status.hasHealth()) {
            message.setHealth(status.getHealth());
        }
        if (status.hasDurability()) {
            message.setDurability(status.getDurability());
        }
        if (status.hasLogComparison()) {
            message.setLogComparison(status.getLogComparison());
        }
    }
}
