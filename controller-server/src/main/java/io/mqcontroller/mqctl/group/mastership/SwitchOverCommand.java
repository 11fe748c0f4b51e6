package io.mqcontroller.mqctl.group.mastership;

import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.GroupReports;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.AssessmentOptions;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupView;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.SwitchOverReply;
import io.mqcontroller.proto.controller.SwitchOverRequest;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl group switchover}. */
@Command(
        name = "switchover",
        description = {
            "Makes a slave the master without losing messages: the master pauses writes until the slave has"
                    + " caught up.",
            "If that takes longer than --limit, the old master resumes writes. Ctrl-C stops waiting but does"
                    + " not cancel the switchover."
        })
public final class SwitchOverCommand extends SessionCommand {
    /** In which an order reaches the master, the master prepares, and the outcome comes back. */
    private static final Duration ON_THE_WAY = Duration.ofSeconds(10);

    private static final String NEEDS_AGENT = "NEEDS_AGENT";
    private static final String NOT_ELIGIBLE = "NOT_ELIGIBLE";

    @Parameters(paramLabel = "GROUP", description = Groups.PARAMETER)
    private String name;

    @Option(
            names = "--to",
            paramLabel = "ID",
            description =
                    "The id of the new master. Default: the eligible slave with the best priority, then the least lag.")
    private Long to;

    private long target;

    @Option(
            names = "--limit",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = "The maximum write pause. Default: 3s.")
    private Duration limit = Duration.ofSeconds(3);

    @Option(
            names = "--max-lag",
            paramLabel = "BYTES",
            description = "Reject the switchover if the slave lags by more than BYTES. Default: 16777216.")
    private long maxLagBytes;

    @Option(
            names = "--may-lose",
            description = "If the master runs without the agent, elect the slave immediately; messages that only the"
                    + " master has are lost. Also allow a slave whose commit log begins after unconsumed messages.")
    private boolean mayLose;

    @Option(names = "--dry-run", description = "Check whether the switchover is possible, and change nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirm --may-lose.")
    private boolean yes;

    @Override
    public Integer call() throws CallException {
        if (mayLose && !yes && !dryRun) {
            throw new CallException(ExitCode.USAGE, "--may-lose can lose acknowledged messages; add --yes to confirm");
        }
        GroupStatus group = chooseTarget();
        if (dryRun) {
            session().print(foresee(group));
            return ExitCode.OK.number();
        }
        SwitchOverReply done;
        try {
            done = switchOver(group);
        } catch (CallException refusal) {
            if (to != null || !refusal.getMessage().startsWith(NOT_ELIGIBLE)) {
                throw refusal;
            }
            // The best slave has changed since the leader named it, as it can just after a slave's start.
            done = switchOver(chooseTarget());
        }
        GroupView view = done.getGroup();
        session()
                .print(new Report("SwitchOver")
                        .field("changed", done.getChanged())
                        .field("master", view.getMaster())
                        .field("masterEpoch", view.getMasterEpoch())
                        .line((done.getChanged() ? "switched over: " : "unchanged: ") + "broker " + view.getMaster()
                                + " is master under masterEpoch " + view.getMasterEpoch()));
        return ExitCode.OK.number();
    }

    /** Returns the group by which it has chosen. */
    private GroupStatus chooseTarget() throws CallException {
        GroupStatus group = Groups.named(
                session().controllers(),
                name,
                AssessmentOptions.newBuilder()
                        .setMaxLagBytes(maxLagBytes)
                        .setMayLose(mayLose)
                        .build());
        target = to == null ? bestSlave(group) : to;
        return group;
    }

    private long bestSlave(GroupStatus group) throws CallException {
        if (group.getAssessment().getSuccessorsCount() > 0) {
            return group.getAssessment().getSuccessors(0);
        }
        String obstacles = Groups.switchoverObstacles(group, replica -> true);
        throw refused(new CallException(
                ExitCode.PRECONDITION,
                obstacles.isEmpty()
                        ? Groups.name(group.getGroup()) + " has no slave; add a replica first"
                        : obstacles));
    }

    /** The leader does not know what is typed here. */
    private CallException refused(CallException refusal) {
        return refusal.getMessage().startsWith(NEEDS_AGENT) && !mayLose
                ? new CallException(refusal.exitCode(), refusal.getMessage() + "; --may-lose --yes allows it")
                : refusal;
    }

    private SwitchOverReply switchOver(GroupStatus group) throws CallException {
        Controllers controllers = session().controllers(limit.plus(ON_THE_WAY));
        try {
            return session()
                    .onInterrupt()
                    .during(
                            () -> "the switchover still either completes or is rolled back; \"mqctl group describe "
                                    + name + "\" shows the current master",
                            () -> controllers
                                    .askLeader(
                                            true,
                                            () -> ClientFrame.newBuilder()
                                                    .setSwitchOver(SwitchOverRequest.newBuilder()
                                                            .setGroup(group.getGroup())
                                                            .setTo(target)
                                                            .setLimitMs(limit.toMillis())
                                                            .setMaxLagBytes(maxLagBytes)
                                                            .setMayLose(mayLose)))
                                    .getSwitchOver());
        } catch (CallException refusal) {
            throw refused(refusal);
        }
    }

    private Report foresee(GroupStatus group) throws CallException {
        ReplicaStatus replica = Groups.replica(group, target);
        String obstacle = Groups.eligibility(group, target).getSwitchoverObstacle();
        if (!obstacle.isEmpty()) {
            throw refused(new CallException(ExitCode.PRECONDITION, obstacle));
        }
        Report report =
                new Report("SwitchOverForeseen").field("possible", true).line("possible: " + effect(group, replica));
        Groups.differingSettings(group, session().err())
                .forEach(risk ->
                        report.line("warning: " + Cell.text(risk.getText()).shown(), Tone.WARNING));
        return report;
    }

    private String effect(GroupStatus group, ReplicaStatus replica) {
        if (target == group.getMaster()) {
            return "replica " + target + " is already master";
        } else if (!hasAgent(group)) {
            return "replica " + target
                    + " would be elected immediately, and messages that only the master has would be lost";
        }
        return "writes would pause until replica " + target + " has caught up; it lags by "
                + Plural.count(replica.getLagBytes(), "byte")
                + (replica.getLacksBacklog() ? "; " + GroupReports.missingBeginning(replica) : "");
    }

    private static boolean hasAgent(GroupStatus group) {
        return GroupStates.masterOf(group).map(ReplicaStatus::getAgent).orElse(false);
    }
}
