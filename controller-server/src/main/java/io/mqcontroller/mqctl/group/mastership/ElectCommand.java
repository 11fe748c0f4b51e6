package io.mqcontroller.mqctl.group.mastership;

import io.mqcontroller.controller.status.GroupStates;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.AssessmentOptions;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ElectMasterReply;
import io.mqcontroller.proto.controller.ElectMasterRequest;
import io.mqcontroller.proto.controller.ElectionForecast;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl group elect}: holds an election in one group, or shows what it would cost. */
@Command(
        name = "elect",
        description = {
            "Elects a master: the replica that --to names, or the best candidate if the group needs a master.",
            "If the current master holds a lease, the election waits until the lease expires."
        })
public final class ElectCommand extends SessionCommand {

    @Parameters(paramLabel = "GROUP", description = Groups.PARAMETER)
    private String name;

    @Option(names = "--to", paramLabel = "ID", description = "Elect this replica, or fail.")
    private long target;

    @Option(names = "--dry-run", description = "Show what would happen, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--may-lose",
            description = "Allow a replica that lacks messages; those messages are lost. Requires --to and --yes.")
    private boolean mayLose;

    @Option(
            names = "--unclean",
            description = "In a group without a live master, elect the best live replica even if it lacks acknowledged"
                    + " messages. Requires --yes; --dry-run shows the loss.")
    private boolean allowUnclean;

    @Option(names = "--yes", description = "Confirm replacing a live master, --unclean or --may-lose.")
    private boolean yes;

    @Override
    public Integer call() throws CallException {
        if (mayLose && !allowUnclean && (target == 0 || !yes && !dryRun)) {
            throw new CallException(
                    ExitCode.USAGE,
                    "--may-lose discards the acknowledged messages that the new master lacks; name the replica with"
                            + " --to, and add --yes to confirm");
        }
        Controllers controllers = session().controllers();
        GroupStatus before = assessed(controllers, mayLose || allowUnclean);
        if (allowUnclean) {
            prepareUnclean(before);
        }
        boolean replaces = target != 0
                && target != before.getMaster()
                && GroupStates.masterOf(before).map(ReplicaStatus::getAlive).orElse(false);
        if (dryRun) {
            return foresee(before, replaces);
        }
        if (replaces && !yes) {
            throw new CallException(
                    ExitCode.USAGE,
                    "master " + before.getMaster() + " of " + Groups.name(before.getGroup())
                            + " is alive; the election would replace it and pause writes"
                            + whatIsLost(before)
                            + "; add --yes to confirm");
        }
        ElectMasterReply elected = session()
                .onInterrupt()
                .during(
                        () -> "the election may still complete; \"mqctl group describe " + name
                                + "\" shows the current master",
                        () -> controllers
                                .askLeader(
                                        true,
                                        () -> ClientFrame.newBuilder()
                                                .setElectMaster(ElectMasterRequest.newBuilder()
                                                        .setGroup(before.getGroup())
                                                        .setBrokerId(target)
                                                        .setDesignate(target != 0)
                                                        .setMayLose(mayLose)))
                                .getElectMaster());
        session()
                .print(report(
                        elected.getChanged(),
                        elected.getGroup().getMaster(),
                        elected.getGroup().getMasterEpoch()));
        return ExitCode.OK.number();
    }

    /** Turns {@code --unclean} into the election of one named replica that may lose messages. */
    private void prepareUnclean(GroupStatus group) throws CallException {
        if (GroupStates.masterOf(group).filter(ReplicaStatus::getAlive).isPresent()) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    "master " + group.getMaster() + " of " + Groups.name(group.getGroup())
                            + " is alive, so the group needs no unclean election; \"mqctl group switchover\" moves a master");
        }
        if (target == 0) {
            target = group.getAssessment().getUncleanSuccessor();
        }
        if (target == 0) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    "no live replica of " + Groups.name(group.getGroup()) + " can become master; "
                            + startFirst(group).orElse("start one of its brokers"));
        }
        mayLose = true;
        if (!yes && !dryRun) {
            throw new CallException(
                    ExitCode.USAGE,
                    "--unclean loses the acknowledged messages that replica " + target + " lacks; "
                            + startFirst(group)
                                    .map(advice -> advice + "; otherwise ")
                                    .orElse("") + "add --yes to confirm, or --dry-run to see the loss");
        }
    }

    /** Only an agent can wait until the next master has everything. */
    private static String whatIsLost(GroupStatus group) {
        boolean agent = GroupStates.masterOf(group).map(ReplicaStatus::getAgent).orElse(false);
        return agent ? "" : "; it runs without the agent, so messages that only the master has would be LOST";
    }

    private Report report(boolean changed, long master, int masterEpoch) {
        return new Report("Election")
                .field("changed", changed)
                .field("master", master)
                .field("masterEpoch", masterEpoch)
                .line((changed ? "elected: " : "unchanged: ") + "broker " + master + " is master under masterEpoch "
                        + masterEpoch);
    }

    private GroupStatus assessed(Controllers controllers, boolean allowLoss) throws CallException {
        return Groups.named(
                controllers,
                name,
                AssessmentOptions.newBuilder().setMayLose(allowLoss).build());
    }

    /** The leader's forecast of this election; throws if the leader would reject it. */
    private ElectionForecast forecast(GroupStatus group) throws CallException {
        ElectionForecast forecast = target == 0
                ? group.getAssessment().getOpenElection()
                : Groups.eligibility(group, target).getElection();
        String obstacle = forecast.getObstacle();
        if (obstacle.isEmpty()) {
            return forecast;
        }
        boolean allowable = target != 0
                && !mayLose
                && !GroupStates.hasLiveMaster(group)
                && Groups.eligibility(assessed(session().controllers(), true), target)
                        .getElection()
                        .getObstacle()
                        .isEmpty();
        throw new CallException(
                ExitCode.PRECONDITION, obstacle + (allowable ? "; --may-lose --yes allows the loss" : ""));
    }

    /** Names the stopped replicas that could make the loss unnecessary. */
    private static Optional<String> startFirst(GroupStatus group) {
        String where = group.getReplicasList().stream()
                .filter(replica ->
                        group.getAssessment().getStoppedWithEverythingList().contains(replica.getBrokerId()))
                .map(replica -> "replica " + replica.getBrokerId() + " at " + replica.getAddress())
                .collect(Collectors.joining(" or "));
        return where.isEmpty()
                ? Optional.empty()
                : Optional.of("first try to start " + where + ", which had all messages by the last heartbeats");
    }

    private int foresee(GroupStatus group, boolean replaces) throws CallException {
        ElectionForecast forecast = forecast(group);
        boolean loses = forecast.getLoses();
        long winner = forecast.getWinner();
        String effect = "replica " + winner + " would become master";
        if (winner == group.getMaster()) {
            effect = target == 0 ? "a live master would keep its role" : "replica " + target + " is already master";
        }
        Report report = new Report("ElectionForeseen")
                .field("possible", true)
                .field("master", target == 0 ? null : target)
                .field("replacesLivingMaster", replaces)
                .field("waitsForLeaseMs", replaces ? group.getLeaseLeftMs() : 0)
                .field(
                        "mayLoseMessages",
                        loses || replaces && !whatIsLost(group).isEmpty())
                .line("possible: " + effect);
        if (loses && !replaces) {
            report.field("startFirst", group.getAssessment().getStoppedWithEverythingList());
            startFirst(group).ifPresent(advice -> report.line(advice, Tone.WARNING));
        }
        if (loses) {
            report.line("the messages that replica " + winner + " lacks would be lost", Tone.BAD);
        }
        if (replaces && group.getLeaseLeftMs() > 0) {
            report.line(
                    "writes would pause for up to " + group.getLeaseLeftMs() + " ms, until the master's lease expires");
        }
        if (replaces && !whatIsLost(group).isEmpty()) {
            report.line("the master runs without the agent: messages that only the master has would be lost", Tone.BAD);
        }
        if (target != 0 && !group.getEverElected()) {
            FirstElectionForecast.addTo(report, group, target);
        } else if (loses && !replaces) {
            LossForecast.addTo(report, group, winner);
        }
        session().print(report);
        return ExitCode.OK.number();
    }
}
