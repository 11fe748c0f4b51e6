package io.mqcontroller.controller.status;

import static io.mqcontroller.controller.status.StateMessages.id;
import static io.mqcontroller.controller.status.StateMessages.ids;

import com.google.protobuf.Message;
import io.mqcontroller.controller.decide.GroupAssessment;
import io.mqcontroller.controller.decide.GroupAssessment.Finding;
import io.mqcontroller.controller.history.Observations;
import io.mqcontroller.controller.liveness.AgentCondition;
import io.mqcontroller.controller.liveness.Interner;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.mastership.GroupAssessor;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Fitness;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.Lifecycle;
import io.mqcontroller.controller.state.LossTotal;
import io.mqcontroller.controller.state.MessageLoss;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.status.GroupInputs.OfReplica;
import io.mqcontroller.controller.status.GroupInputs.Particulars;
import io.mqcontroller.proto.controller.AgentRole;
import io.mqcontroller.proto.controller.Assessment;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.UnfitCode;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link GroupStatus} of a group: its facts, and every judgement that tools, metrics and the console show.
 *
 * <p>The result has no ages, offsets or long texts, and equal parts of all groups are one object, so that the loop can keep the
 * statuses of 100,000 groups. {@link GroupDetails} adds the rest for a request.
 */
@NullMarked
public final class GroupStatusBuilder {
    private static final int SHARED_MESSAGES = 10_000;

    /** A follower reports only these, because the text of any other problem would claim that the group works. */
    private static final Set<Reason> CERTAIN_WITHOUT_LIVENESS =
            EnumSet.of(Reason.NO_MASTER, Reason.FAILOVER_PAUSED, Reason.FIRST_ELECTION_WAITS, Reason.MESSAGES_LOST);

    private final LoopClock clock;
    private final GroupAssessor assessor;
    private final Interner<Message> messages = new Interner<>(SHARED_MESSAGES);
    private final Map<GroupShape, Judgement> byShape = new HashMap<>();
    private GroupInputs.@Nullable Cluster clusterOfShapes;
    private long judgements;

    /**
     * Holds a status, which is valid for as long as the group's inputs stay equal to these.
     *
     * @param problems the worst problem, and the worst one of the replicas if that is another. A follower also dates those that it
     *     does not report, so that it knows since when they have lasted when it begins to lead.
     */
    record Judged(GroupInputs inputs, GroupStatus status, List<Dated> problems) {}

    /** @param sinceWallMs since when the group has had a problem with this effect */
    record Dated(Finding finding, long sinceWallMs) {
        Reason reason() {
            return finding.reason();
        }
    }

    public GroupStatusBuilder(LoopClock clock, GroupAssessor assessor) {
        this.clock = clock;
        this.assessor = assessor;
    }

    /**
     * Holds the result of the rules.
     *
     * @param verdicts a status that has no recorded facts yet, and the machines of the group that was judged
     */
    private record Judgement(List<OfReplica> replicas, List<Finding> findings, GroupStatus verdicts) {}

    /** How often the rules have run, which is the expensive part of building a status. */
    long judgements() {
        return judgements;
    }

    /**
     * Builds a status with the judgement of any group that has had the same shape.
     *
     * @param inputs read in this turn
     * @param before the group's last result. Its status is returned again if the new one is equal.
     */
    Judged build(GroupInputs inputs, Optional<Judged> before) {
        if (!inputs.cluster().equals(clusterOfShapes) || byShape.size() >= SHARED_MESSAGES) {
            byShape.clear();
            clusterOfShapes = inputs.cluster();
        }
        List<String> machines = GroupShape.machinesOf(inputs.group());
        Judgement judgement = GroupShape.of(inputs, machines)
                .map(shape -> byShape.computeIfAbsent(shape, _ -> judge(inputs)))
                .orElseGet(() -> judge(inputs));
        return build(inputs.sharing(judgement.replicas()), judgement, machines, before);
    }

    /** Builds the same status, but runs the rules in any case. */
    Judged buildAnew(GroupInputs inputs, Optional<Judged> before) {
        return build(inputs, judge(inputs), GroupShape.machinesOf(inputs.group()), before);
    }

    private Judgement judge(GroupInputs inputs) {
        judgements++;
        GroupAssessment assessment = assessor.assess(inputs.group());
        List<Finding> findings = assessment.problems(
                id -> !inputs.replicas().get(inputs.indexOf(id)).copies().isEmpty());
        GroupStatus.Builder status = GroupStatus.newBuilder();
        for (OfReplica replica : inputs.replicas()) {
            ReplicaStatus.Builder message = ReplicaStatus.newBuilder()
                    .setBrokerId(replica.id().value())
                    .setState(replica.state().name());
            status.addReplicas(inputs.cluster().leading() ? judge(message, replica, assessment) : message);
        }
        if (inputs.cluster().leading()) {
            Assessment.Builder verdict = Assessment.newBuilder().setAcceptsWrites(assessment.acceptsWrites());
            findings.forEach(finding -> verdict.addProblems(finding.reason().name()));
            status.setAssessment(shared(verdict.build()));
            survival(status, inputs, assessment);
            RiskRules.of(inputs, status.getSurvivesList()).forEach(risk -> status.addRisks(shared(risk)));
        }
        return new Judgement(inputs.replicas(), findings, status.build());
    }

    private Judged build(GroupInputs inputs, Judgement judgement, List<String> machines, Optional<Judged> before) {
        GroupStatus.Builder status = judgement.verdicts().toBuilder();
        addRecorded(status, inputs);
        int index = 0;
        for (Replica replica : inputs.group().replicas().values()) {
            status.setReplicas(
                    index,
                    withFacts(
                            status.getReplicas(index),
                            replica,
                            inputs.particulars().get(index)));
            index++;
        }
        for (int i = 0; i < Math.min(machines.size(), status.getPlacesCount()); i++) {
            status.setPlaces(i, status.getPlaces(i).toBuilder().setMachine(machines.get(i)));
        }
        List<Dated> problems =
                date(inputs, judgement.findings(), before.map(Judged::problems).orElse(List.of()));
        worst(inputs, problems, _ -> true).map(this::brief).ifPresent(status::setProblem);
        worst(inputs, problems, Reason::isOfReplicas).map(this::brief).ifPresent(status::setReplicaProblem);
        GroupStatus built = status.setState(GroupStates.stateOf(status).code())
                .setCondition(GroupStates.conditionOf(status).code())
                .build();
        return new Judged(
                inputs, before.map(Judged::status).filter(built::equals).orElse(built), problems);
    }

    private void addRecorded(GroupStatus.Builder status, GroupInputs inputs) {
        BrokerGroup group = inputs.group();
        status.setGroup(StateMessages.of(group.key()))
                .setMaster(id(group.master()))
                .setMasterEpoch(group.masterEpoch())
                .addAllSyncStateSet(ids(group.syncStateSet().members()))
                .setSyncStateSetEpoch(group.syncStateSet().epoch())
                .setEverElected(group.everElected());
        group.losses().forEach(loss -> status.addLosses(StateMessages.of(loss)));
        LossTotal.of(group.losses()).map(StateMessages::of).ifPresent(status::setLost);
        inputs.pause().ifPresent(pause -> status.setPause(shared(StateMessages.of(pause))));
        if (inputs.flapping().getElections() > 0) {
            status.setFlapping(shared(inputs.flapping()));
        }
        if (inputs.lifecycle().phase() != Lifecycle.Phase.SERVING) {
            status.setLifecycle(StateMessages.of(group.key(), inputs.lifecycle()));
        }
    }

    private ReplicaStatus.Builder withFacts(ReplicaStatus judged, Replica replica, Particulars particulars) {
        ReplicaStatus.Builder status = judged.toBuilder()
                .setAddress(replica.address())
                .setAgent(replica.agent())
                .setDrained(replica.drained())
                .setDrainedAtWallMs(replica.drainedAtWallMs())
                .setCertificateExpiryMs(particulars.certificateExpiryMs());
        particulars.absence().map(absence -> shared(Observations.of(absence))).ifPresent(status::setDown);
        return status;
    }

    private ReplicaStatus.Builder judge(ReplicaStatus.Builder replica, OfReplica inputs, GroupAssessment assessment) {
        BrokerId id = inputs.id();
        boolean slave = !assessment.group().isMaster(id);
        replica.setAlive(inputs.isAlive())
                .setStarting(inputs.starting())
                .setLearner(inputs.fitness() == Fitness.LEARNER)
                .setZone(inputs.zone())
                .addAllRejectedCopies(inputs.copies())
                .setRoughLag(inputs.roughLag())
                .setLacksBacklog(assessment.lacksBacklog(id))
                .setCanTakeOver(slave && assessment.canTakeOver(id))
                .setSwitchoverTarget(slave
                        && assessment
                                .whyNoSwitchover(id, GroupAssessment.Options.DEFAULT)
                                .isEmpty());
        assessment
                .unfitnessOf(id)
                .ifPresent(cause ->
                        replica.setUnfit(cause.text()).setUnfitCode(UnfitCode.valueOf("UNFIT_" + cause.code())));
        inputs.agent().ifPresent(agent -> addAgent(replica, agent));
        inputs.settings().ifPresent(replica::setSettings);
        return replica;
    }

    private static void addAgent(ReplicaStatus.Builder replica, AgentCondition agent) {
        replica.setRole(AgentRole.valueOf(agent.role().name()))
                .setBrokerVersion(agent.brokerVersion())
                .setBrokerVersionWarning(agent.brokerVersionWarning());
        if (replica.getAlive()) {
            replica.setCompanion(agent.companion());
        }
        agent.durability().ifPresent(replica::setDurability);
    }

    private void survival(GroupStatus.Builder status, GroupInputs inputs, GroupAssessment assessment) {
        SurvivalMessages.fill(
                status,
                assessment,
                id -> inputs.particulars().get(inputs.indexOf(id)).source(),
                inputs.cluster().quorum());
        for (int i = 0; i < status.getSurvivesCount(); i++) {
            status.setSurvives(i, shared(status.getSurvives(i)));
        }
        status.setWithoutQuorum(shared(status.getWithoutQuorum()));
    }

    private List<Dated> date(GroupInputs inputs, List<Finding> findings, List<Dated> before) {
        List<Finding> counted = findings.stream()
                .filter(finding -> finding.reason() != Reason.ONE_REPLICA
                        || !inputs.cluster().expectsOneReplica(inputs.group().key()))
                .toList();
        return List.copyOf(Stream.concat(
                        counted.stream().limit(1),
                        counted.stream()
                                .filter(finding -> finding.reason().isOfReplicas())
                                .limit(1))
                .distinct()
                .map(finding -> new Dated(finding, sinceWallMs(inputs, finding.reason(), before)))
                .toList());
    }

    private long sinceWallMs(GroupInputs inputs, Reason reason, List<Dated> before) {
        if (reason == Reason.MESSAGES_LOST) {
            return inputs.group().losses().stream()
                    .filter(MessageLoss::isOpen)
                    .mapToLong(MessageLoss::atWallMs)
                    .min()
                    .orElseThrow();
        } else if (reason == Reason.ELECTIONS_PAUSED) {
            return inputs.pause().orElseThrow().sinceWallMs();
        }
        return before.stream()
                .filter(problem -> problem.reason().effect() == reason.effect())
                .mapToLong(Dated::sinceWallMs)
                .findFirst()
                // Whole seconds let the groups that one failure has hit share their problem.
                .orElseGet(() -> clock.wallMs() / 1_000 * 1_000);
    }

    private static Optional<Dated> worst(GroupInputs inputs, List<Dated> problems, Predicate<Reason> wanted) {
        return problems.stream()
                .filter(problem -> wanted.test(problem.reason()))
                .filter(problem -> inputs.cluster().leading() || CERTAIN_WITHOUT_LIVENESS.contains(problem.reason()))
                .findFirst();
    }

    private GroupProblem brief(Dated problem) {
        Reason reason = problem.reason();
        return shared(GroupProblem.newBuilder()
                .setCode(reason.name())
                .setSeverity(reason.effect().severity().code())
                .setSinceWallMs(problem.sinceWallMs())
                .setFailsHealth(reason.effect().failsHealth())
                .setCheck(reason.check().name())
                .build());
    }

    /**
     * Adds the text, the steps and the runbook to a problem of a status.
     *
     * @param judged whose inputs were read in this turn
     * @param site the address of the HTTP port that has the runbooks; empty gives only their paths
     */
    GroupProblem explain(Judged judged, GroupProblem brief, String site) {
        GroupInputs inputs = judged.inputs();
        Dated problem = worst(inputs, judged.problems(), reason -> reason.name().equals(brief.getCode()))
                .orElseThrow();
        return new ProblemWords(inputs, problem.finding(), assessor.assess(inputs.group())).addTo(brief, site);
    }

    @SuppressWarnings("unchecked") // Only a message of the same type is equal.
    private <M extends Message> M shared(M message) {
        return (M) messages.intern(message);
    }
}
