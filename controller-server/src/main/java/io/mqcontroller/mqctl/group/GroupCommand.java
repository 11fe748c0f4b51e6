package io.mqcontroller.mqctl.group;

import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.config.Plural;
import io.mqcontroller.proto.controller.CleanGroupRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ElectMasterReply;
import io.mqcontroller.proto.controller.ElectMasterRequest;
import io.mqcontroller.proto.controller.GroupDetails;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ReplicaDetails;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl group}: lists and describes broker groups, elects masters, removes dead replicas. */
@Command(
        name = "group",
        subcommands = {
            GroupCommand.ListAll.class,
            GroupCommand.Describe.class,
            GroupCheckCommand.class,
            GroupCommand.Elect.class,
            SwitchOverCommand.class,
            CompareLogsCommand.class,
            RepairLogCommand.class,
            GroupCommand.Clean.class,
            ReplaceReplicaCommand.class,
            ExpectCommand.class
        },
        description = "Shows broker groups, elects and switches masters, and repairs and removes replicas.")
public final class GroupCommand extends CommandGroup {
    static final String GROUP = "The group's name. Use CLUSTER/GROUP if several clusters have a group of this name.";

    @Command(name = "list", description = "Lists all groups with their master, SyncStateSet and state.")
    static final class ListAll extends SessionCommand {

        @Option(names = "--cluster", paramLabel = "NAME", description = "List only the groups of this broker cluster.")
        private String cluster = "";

        @Option(names = "--troubled", description = "List only the groups that are not ok.")
        private boolean troubled;

        @Option(
                names = "--sort",
                paramLabel = "BY",
                description =
                        "The sort order: ${COMPLETION-CANDIDATES}. Default: severity with -o table, otherwise name.")
        private GroupOrder order;

        @Override
        public Integer call() throws CallException {
            List<GroupDetails> all = Groups.all(session().controllers(), cluster);
            List<GroupDetails> shown = all.stream()
                    .filter(group -> !troubled || GroupReports.isTroubled(group))
                    .sorted(order().comparator())
                    .toList();
            session().print(shown.isEmpty() ? none(all.size()) : GroupReports.list(shown));
            return ExitCode.OK.number();
        }

        private GroupOrder order() {
            if (order != null) {
                return order;
            }
            return session().isForPeople() ? GroupOrder.severity : GroupOrder.name;
        }
    }

    private static Report none(int all) {
        Report report = GroupReports.list(List.of());
        return all == 0
                ? report.line("No group has registered yet.", Tone.WARNING)
                : report.line(GroupReports.allOk(all), Tone.GOOD);
    }

    @Command(
            name = "describe",
            description =
                    "Shows a group and its replicas: offsets, lag, last heartbeat, and why a replica is not electable.")
    static final class Describe extends SessionCommand {

        @Parameters(paramLabel = "GROUP", description = GROUP)
        private String name;

        @Override
        public Integer call() throws CallException {
            session().print(GroupReports.describe(Groups.named(session().controllers(), name)));
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "elect",
            description = {
                "Elects a master: the replica that --to names, or the best candidate if the group needs a master.",
                "If the current master holds a lease, the election waits until the lease expires."
            })
    static final class Elect extends SessionCommand {

        @Parameters(paramLabel = "GROUP", description = GROUP)
        private String name;

        @Option(names = "--to", paramLabel = "ID", description = "Elect this replica, or fail.")
        private long target;

        @Option(names = "--dry-run", description = "Show what would happen, and change nothing.")
        private boolean dryRun;

        @Option(
                names = "--may-lose",
                description = "Allow a replica that lacks messages; those messages are lost. Requires --to and --yes.")
        private boolean mayLose;

        @Option(names = "--yes", description = "Confirm replacing a live master, or confirm --may-lose.")
        private boolean yes;

        @Override
        public Integer call() throws CallException {
            if (mayLose && (target == 0 || !yes && !dryRun)) {
                throw new CallException(
                        ExitCode.USAGE,
                        "--may-lose discards the acknowledged messages that the new master lacks; name the replica with"
                                + " --to, and add --yes to confirm");
            }
            Controllers controllers = session().controllers();
            GroupDetails before = Groups.named(controllers, name);
            boolean replaces = target != 0
                    && target != before.getMaster()
                    && GroupReports.masterOf(before)
                            .map(ReplicaDetails::getAlive)
                            .orElse(false);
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
                                    .askLeader(true, () -> ClientFrame.newBuilder()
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

        /** Only an agent can wait until the next master has everything. */
        private static String whatIsLost(GroupDetails group) {
            boolean agent =
                    GroupReports.masterOf(group).map(ReplicaDetails::getAgent).orElse(false);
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

        /** Whether electing the target may lose messages; throws if it could not be elected. */
        private boolean loses(GroupDetails group, boolean replaces) throws CallException {
            ReplicaDetails replica = group.getReplicasList().stream()
                    .filter(one -> one.getBrokerId() == target)
                    .findFirst()
                    .orElseThrow(() -> new CallException(ExitCode.PRECONDITION, Groups.unknownReplica(group, target)));
            if (replica.getDrained() && target != group.getMaster()) {
                throw new CallException(
                        ExitCode.PRECONDITION, "replica " + target + " is being drained; undrain it first");
            }
            boolean unclean = !replaces
                    && Set.of("NOT_IN_SET", "LOG_LOST")
                            .contains(replica.getNotElectableReason().getCode());
            if (!replica.getNotElectable().isEmpty() && !(mayLose && unclean)) {
                throw new CallException(
                        ExitCode.PRECONDITION,
                        "replica " + target + " cannot become master: " + replica.getNotElectable()
                                + (unclean ? "; --may-lose --yes allows the loss" : ""));
            }
            if (replaces && replica.getLacksBacklog() && !mayLose) {
                throw new CallException(ExitCode.PRECONDITION, GroupReports.lacksBacklog(replica));
            }
            // With enableElectUncleanMaster, the leader reports such a replica as electable.
            boolean outsideSet =
                    group.getEverElected() && !group.getSyncStateSetList().contains(target);
            return unclean || outsideSet || target != group.getMaster() && replica.getLacksBacklog();
        }

        private int foresee(GroupDetails group, boolean replaces) throws CallException {
            if (target == 0 && !group.getTrouble().isEmpty()) {
                throw new CallException(ExitCode.PRECONDITION, group.getTrouble());
            }
            boolean loses = target != 0 && loses(group, replaces);
            String effect = "a live master would keep its role";
            if (target != 0) {
                effect = target == group.getMaster()
                        ? "replica " + target + " is already master"
                        : "replica " + target + " would become master";
            }
            Report report = new Report("ElectionForeseen")
                    .field("possible", true)
                    .field("replacesLivingMaster", replaces)
                    .field("waitsForLeaseMs", replaces ? group.getLeaseLeftMs() : 0)
                    .field(
                            "mayLoseMessages",
                            loses || replaces && !whatIsLost(group).isEmpty())
                    .line("possible: " + effect);
            if (loses) {
                report.line("the messages that replica " + target + " lacks would be lost", Tone.BAD);
            }
            if (replaces && group.getLeaseLeftMs() > 0) {
                report.line("writes would pause for up to " + group.getLeaseLeftMs()
                        + " ms, until the master's lease expires");
            }
            if (replaces && !whatIsLost(group).isEmpty()) {
                report.line(
                        "the master runs without the agent: messages that only the master has would be lost", Tone.BAD);
            }
            if (target != 0 && !group.getEverElected()) {
                FirstElectionForecast.addTo(report, group, target);
            }
            session().print(report);
            return ExitCode.OK.number();
        }
    }

    @Command(
            name = "clean",
            description = {
                "Permanently removes replicas, or with --all the entire group.",
                "Ids and epochs are never reused. A live master is never removed."
            })
    static final class Clean extends SessionCommand {

        @Parameters(index = "0", paramLabel = "GROUP", description = GROUP)
        private String name;

        @Parameters(
                index = "1..*",
                arity = "0..*",
                paramLabel = "ID",
                description = "The ids of the replicas to remove.")
        private List<Long> ids = List.of();

        @Option(names = "--all", description = "Remove the entire group.")
        private boolean all;

        @Option(names = "--include-living", description = "Also remove replicas that are alive.")
        private boolean includeLiving;

        @Option(names = "--dry-run", description = "Check whether the removal is possible, and change nothing.")
        private boolean dryRun;

        @Option(names = "--yes", description = "Confirm the removal. Required unless --dry-run is given.")
        private boolean yes;

        @Override
        public Integer call() throws CallException {
            if (ids.isEmpty() != all) {
                throw new CallException(ExitCode.USAGE, "give either the ids of the replicas to remove, or --all");
            }
            Controllers controllers = session().controllers();
            GroupDetails group = Groups.named(controllers, name);
            String what = (all ? "all of " : Plural.form(ids.size(), "replica ", "replicas ") + ids + " of ")
                    + Groups.name(group.getGroup());
            if (!dryRun && !yes) {
                throw new CallException(
                        ExitCode.USAGE,
                        what + " would be removed permanently; add --yes to confirm, or --dry-run to preview");
            }
            controllers.askLeader(!dryRun, () -> ClientFrame.newBuilder()
                    .setOperator(OperatorRequest.newBuilder()
                            .setCleanGroup(CleanGroupRequest.newBuilder()
                                    .setGroup(group.getGroup())
                                    .addAllBrokerIds(ids)
                                    .setIncludeLiving(includeLiving)
                                    .setDryRun(dryRun))));
            session()
                    .print(new Report("Removal")
                            .field("group", Groups.name(group.getGroup()))
                            .field("ids", ids)
                            .field("removed", !dryRun)
                            .line((dryRun ? "possible: " : "removed: ") + what));
            return ExitCode.OK.number();
        }
    }
}
