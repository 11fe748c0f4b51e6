package io.mqcontroller.controller.status;

import static io.mqcontroller.controller.status.StateMessages.id;
import static io.mqcontroller.controller.status.StateMessages.ids;

import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.decide.Candidates;
import io.mqcontroller.controller.decide.Decision;
import io.mqcontroller.controller.decide.ElectMaster;
import io.mqcontroller.controller.decide.ElectionPolicy.Ballot;
import io.mqcontroller.controller.decide.EligibilityReport;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.LossAccounting;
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
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.controller.status.GroupStatusBuilder.Judged;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.Assessment;
import io.mqcontroller.proto.controller.ElectionForecast;
import io.mqcontroller.proto.controller.Eligibility;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.proto.controller.ReplicaStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Answers a request for groups. It adds to each group's status what only operators need, and what changes every second: the problems
 * in words, the forecasts of elections and switchovers, offsets, ages and the agents' measurements.
 */
@NullMarked
public final class GroupDetails {
    static final int MAX_PAGE = 500;

    private final LoopClock clock;
    private final ReplicaLiveness liveness;
    private final Elections elections;
    private final MasterLeases leases;
    private final AgentStatuses agents;
    private final GroupAssessor assessor;
    private final LogContradictions logs;
    private final GroupReader reader;
    private final GroupStatusBuilder builder;
    private final ViewRefresh view;

    public GroupDetails(
            LoopClock clock,
            ReplicaLiveness liveness,
            Elections elections,
            MasterLeases leases,
            AgentStatuses agents,
            GroupAssessor assessor,
            LogContradictions logs,
            GroupReader reader,
            GroupStatusBuilder builder,
            ViewRefresh view) {
        this.clock = clock;
        this.liveness = liveness;
        this.elections = elections;
        this.leases = leases;
        this.agents = agents;
        this.assessor = assessor;
        this.logs = logs;
        this.reader = reader;
        this.builder = builder;
        this.view = view;
    }

    public GroupsReply page(ClusterMetadata state, GroupQuery query) {
        int limit = query.limit() <= 0 ? MAX_PAGE : Math.min(query.limit(), MAX_PAGE);
        reader.readCluster();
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
        Stream<BrokerGroup> also = query.also().stream().limit(MAX_PAGE).flatMap(key -> state.group(key).stream());
        Set<GroupKey> added = new HashSet<>();
        Stream.concat(found.stream().limit(limit), also)
                .filter(group -> added.add(group.key()))
                .forEach(group -> reply.addGroups(details(group, state, query)));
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

    private void addForecasts(Assessment.Builder message, GroupAssessment assessment, GroupAssessment.Options options) {
        BrokerGroup group = assessment.group();
        message.addAllSuccessors(ids(assessment.successors(options)))
                .setUncleanSuccessor(id(assessment.uncleanSuccessor()))
                .addAllStoppedWithEverything(ids(new Candidates(group, assessment.live()).stoppedWithEverything()))
                .setOpenElection(election(assessment, Optional.empty(), false));
        for (BrokerId id : group.replicas().keySet()) {
            message.putReplicas(
                    id.value(),
                    Eligibility.newBuilder()
                            .setSwitchoverObstacle(
                                    assessment.whyNoSwitchover(id, options).orElse(""))
                            .setElection(election(assessment, Optional.of(id), options.mayLose()))
                            .build());
        }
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
        GroupReader.Reading reading = reader.read(group, state);
        GroupInputs inputs = reading.inputs();
        Optional<Judged> last = view.lastOf(group.key());
        // A list saves time with the statuses that are still valid. Tools act on a single group, so that is always
        // judged again.
        Judged judged = query.brokerName().isEmpty()
                ? last.filter(known -> known.inputs().equals(inputs)).orElseGet(() -> builder.build(inputs, last))
                : builder.buildAnew(inputs, last);
        GroupAssessment assessment = assessor.assess(group);
        Explanation trouble = whyNoMaster(group, assessment.live());
        GroupStatus.Builder message = judged.status().toBuilder()
                .setLeaseLeftMs(leases.leftMs(group, clock.nowMs()))
                .setLeaseGivenBack(leases.table().isGivenBack(group))
                .setTrouble(trouble.text())
                .setTroubleReason(trouble.reason())
                .clearReplicas();
        addForecasts(message.getAssessmentBuilder(), assessment, query.options());
        for (int i = 0; i < inputs.replicas().size(); i++) {
            message.addReplicas(details(assessment, judged.status().getReplicas(i))
                    .setLag(reading.counters().get(i).lag()));
        }
        if (message.hasProblem()) {
            message.setProblem(builder.explain(judged, message.getProblem(), query.site()));
        }
        if (message.hasReplicaProblem()) {
            boolean isWorst = message.getReplicaProblem()
                    .getCode()
                    .equals(message.getProblem().getCode());
            message.setReplicaProblem(
                    isWorst
                            ? message.getProblem()
                            : builder.explain(judged, message.getReplicaProblem(), query.site()));
        }
        return message;
    }

    private ReplicaStatus.Builder details(GroupAssessment assessment, ReplicaStatus status) {
        BrokerGroup group = assessment.group();
        BrokerId id = new BrokerId(status.getBrokerId());
        Replica replica = Objects.requireNonNull(group.replicas().get(id));
        ReplicaKey key = new ReplicaKey(group.key(), id);
        ReplicaReport report = assessment.live().of(id);
        LivenessDetails life = liveness.lifeOf(key);
        Explanation notElectable = assessment.whyNotElectable(id);
        Explanation notInSync = whyNotInSync(group, id, report.alive(), status.getUnfit());
        ReplicaStatus.Builder message = status.toBuilder()
                .setHaAddress(life.haAddress())
                .setSilentMs(report.silentMs())
                .setTimeoutMs(life.timeoutMs())
                .setLastEpoch(report.epoch())
                .setMaxOffset(report.maxOffset())
                .setKnownMaxOffset(LossAccounting.knownEnd(replica, report))
                .setConfirmOffset(life.confirmOffset())
                .setPriority(report.priority())
                .setNotElectable(notElectable.text())
                .setNotElectableReason(notElectable.reason())
                .setNotInSync(notInSync.text())
                .setNotInSyncReason(notInSync.reason())
                .setLeaseRemainingMs(agents.leaseRemainingMs(key));
        if (report.alive() && agents.registeredMs(key) > 0) {
            message.setRegisteredMs(agents.registeredMs(key) + report.silentMs());
        }
        if (report.candidacy().minOffset() >= 0) {
            message.setMinOffset(report.candidacy().minOffset());
        }
        life.through().forEach(node -> message.addHeardThrough(node.value()));
        addMeasurements(message, agents.withoutLease(key));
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

    private static void addMeasurements(ReplicaStatus.Builder message, AgentStatus status) {
        message.setFencings(status.getFencings())
                .setServesTruncations(message.getAlive() && status.hasTruncations())
                .setCutOff(status.getCutOff())
                .addAllWork(status.getWorkList());
        if (status.hasHealth()) {
            message.setHealth(status.getHealth());
        }
        if (status.hasLogComparison()) {
            message.setLogComparison(status.getLogComparison());
        }
    }
}
