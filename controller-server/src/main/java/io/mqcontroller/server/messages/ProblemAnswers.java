package io.mqcontroller.server.messages;

import io.mqcontroller.controller.reports.ExplainedProblem;
import io.mqcontroller.controller.reports.ProblemReport;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.GroupProblem.Reason;
import io.mqcontroller.controller.state.GroupProblem.Severity;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupProblem;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.proto.controller.MentionedReplica;
import io.mqcontroller.proto.controller.ProblemStep;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Writes what is wrong with groups as protobuf messages, and reads it where another controller tells it. */
public final class ProblemAnswers {
    private static final String RUNBOOKS = "/runbooks/";

    private ProblemAnswers() {}

    /** @param site address of a page of the HTTP port, without its path; empty: there is none */
    public static GroupProblems of(ProblemReport report, String site) {
        ProblemReport.Summary summary = report.summary();
        GroupProblems.Builder message = GroupProblems.newBuilder()
                .setCode(summary.code())
                .setSeverity(summary.severity().code())
                .setText(summary.text())
                .setSinceWallMs(summary.sinceWallMs())
                .setAffected(summary.affected())
                .setGroups(summary.groups())
                .setCritical(summary.critical())
                .setWarning(summary.warning())
                .setInfo(summary.info());
        report.worst().forEach(problem -> message.addWorst(of(problem, site)));
        return message.build();
    }

    static GroupProblem of(ExplainedProblem problem, String site) {
        GroupProblem.Builder message = GroupProblem.newBuilder()
                .setGroup(GroupDetailsAnswers.nameOf(problem.group()))
                .setCode(problem.reason().name())
                .setSeverity(problem.reason().effect().severity().code())
                .setSinceWallMs(problem.sinceWallMs())
                .setText(problem.text())
                .setRunbook(site + problem.runbook())
                .setMaster(problem.master().map(BrokerId::value).orElse(0L));
        problem.syncStateSet().forEach(id -> message.addSyncStateSet(id.value()));
        problem.replicas()
                .forEach(replica -> message.addReplicas(MentionedReplica.newBuilder()
                        .setBrokerId(replica.id().value())
                        .setAddress(replica.address())
                        .setAlive(replica.alive())
                        .setInSync(replica.inSync())));
        problem.steps()
                .forEach(step -> message.addSteps(ProblemStep.newBuilder()
                        .setCode(step.kind().name())
                        .setText(step.text())
                        .setCommand(step.command())
                        .setRisk(step.risk())));
        return message.build();
    }

    /** @param groups all groups with a problem */
    static ProblemReport read(GroupProblems told, Map<GroupKey, ProblemReport.Noted> groups) {
        return new ProblemReport(
                new ProblemReport.Summary(
                        told.getCode(),
                        Severity.valueOf(told.getSeverity().toUpperCase(Locale.ROOT)),
                        told.getText(),
                        told.getSinceWallMs(),
                        told.getAffected(),
                        told.getGroups(),
                        told.getCritical(),
                        told.getWarning(),
                        told.getInfo()),
                groups,
                told.getWorstList().stream().map(ProblemAnswers::read).toList());
    }

    /**
     * Reads a problem; its runbook is this controller's, too.
     *
     * @throws IllegalArgumentException if another version tells of something that this one does not know
     */
    public static ExplainedProblem read(GroupProblem told) {
        return new ExplainedProblem(
                keyOf(told.getGroup()),
                Reason.valueOf(told.getCode()),
                told.getSinceWallMs(),
                told.getText(),
                told.getMaster() == 0 ? Optional.empty() : Optional.of(new BrokerId(told.getMaster())),
                idsOf(told.getSyncStateSetList()),
                told.getReplicasList().stream()
                        .map(replica -> new ExplainedProblem.Mentioned(
                                new BrokerId(replica.getBrokerId()),
                                replica.getAddress(),
                                replica.getAlive(),
                                replica.getInSync()))
                        .toList(),
                told.getStepsList().stream()
                        .map(step -> new ExplainedProblem.Step(
                                ExplainedProblem.Kind.valueOf(step.getCode()),
                                step.getText(),
                                step.getCommand(),
                                step.getRisk()))
                        .toList(),
                told.getRunbook().substring(Math.max(0, told.getRunbook().lastIndexOf(RUNBOOKS))));
    }

    static GroupKey keyOf(GroupName name) {
        return new GroupKey(name.getCluster(), name.getBrokerName());
    }

    private static List<BrokerId> idsOf(List<Long> values) {
        return values.stream().map(BrokerId::new).toList();
    }
}
