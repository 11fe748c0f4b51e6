package io.mqcontroller.mqctl.group;

import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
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
        description = "Shows groups of brokers; elects and switches over masters; repairs and removes replicas.")
public final class GroupCommand extends CommandGroup {
    static final String GROUP = "The group; with its cluster, as cluster/group, if several have one of this name.";

    @Command(name = "list", description = "Shows all groups: who is master, who is in sync, who is alive.")
    static final class ListAll extends SessionCommand {

        @Option(names = "--cluster", paramLabel = "NAME", description = "Only groups of this cluster of brokers.")
        private String cluster = "";

        @Option(names = "--troubled", description = "Only groups that are not ok.")
        private boolean troubled;

        @Option(
                names = "--sort",
                paramLabel = "BY",
                description = "${COMPLETION-CANDIDATES}. Default: severity for people, name for scripts.")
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
                    "Shows one group with each replica: how far it is, when it was heard, why it can't be elected.")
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
                "Elects a master: the best one if the group needs one, or the one that is named.",
                "If a master takes writes by its lease, this waits until the lease is over."
            })
    static final class Elect extends SessionCommand {

        @Parameters(paramLabel = "GROUP", description = GROUP)
        private String name;

        @Option(names = "--to", paramLabel = "ID", description = "This replica or nobody.")
        private long target;

        @Option(names = "--dry-run", description = "Only say what would happen.")
        private boolean dryRun;

        @Option(
                names = "--may-lose",
                description = "With --to: also a replica that lacks messages, which are lost then. Needs --yes.")
        private boolean mayLose;

        @Option(
                names = "--yes",
                description = "Do it although a master that is alive loses its role, or with --may-lose.")
        private boolean yes;

        @Override
        public Integer call() throws CallException {
            if (mayLose && (target == 0 || !yes && !dryRun)) {
                throw new CallException(
                        ExitCode.USAGE,
                        "--may-lose gives up the acknowledged messages that the new master lacks: name it with --to, and"
                                + " give --yes if that is meant");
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
                        "the master " + before.getMaster() + " of " + Groups.name(before.getGroup())
                                + " is alive; it would lose its role, and writes would pause"
                                + whatIsLost(before)
                                + ": give --yes if that is meant");
            }
            ElectMasterReply elected = session()
                    .onInterrupt()
                    .during(
                            () -> "what was asked for goes on; \"mqctl group describe " + name
                                    + "\" shows who is master",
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
            return agent ? "" : "; it has no agent that could wait, so messages that only the master has would be LOST";
        }

        private Report report(boolean changed, long master, int masterEpoch) {
            return new Report("Election")
                    .field("changed", changed)
                    .field("master", master)
                    .field("masterEpoch", masterEpoch)
                    .line((changed ? "elected: " : "unchanged: ") + "broker " + master + " is master under masterEpoch "
                            + masterEpoch);
        }

        /** Whether the target could be elected only because a loss is allowed; throws if it could not be elected. */
        private boolean loses(GroupDetails group, boolean replaces) throws CallException {
            ReplicaDetails replica = group.getReplicasList().stream()
                    .filter(one -> one.getBrokerId() == target)
                    .findFirst()
                    .orElseThrow(
                            () -> new CallException(ExitCode.PRECONDITION, "replica " + target + " is not registered"));
            boolean unclean = !replaces
                    && Set.of("NOT_IN_SET", "LOG_LOST")
                            .contains(replica.getNotElectableReason().getCode());
            if (!replica.getNotElectable().isEmpty() && !(mayLose && unclean)) {
                throw new CallException(
                        ExitCode.PRECONDITION,
                        "replica " + target + " can't become master: " + replica.getNotElectable());
            }
            if (replaces && replica.getLacksBacklog() && !mayLose) {
                throw new CallException(ExitCode.PRECONDITION, GroupReports.lacksBacklog(replica));
            }
            return unclean || target != group.getMaster() && replica.getLacksBacklog();
        }

        private int foresee(GroupDetails group, boolean replaces) throws CallException {
            if (target == 0 && !group.getTrouble().isEmpty()) {
                throw new CallException(ExitCode.PRECONDITION, group.getTrouble());
            }
            boolean loses = target != 0 && loses(group, replaces);
            String effect = "the master stays as it is, if it is alive";
            if (target != 0) {
                effect = target == group.getMaster() ? "it is master already" : "it would become master";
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
                report.line("writes would pause, for up to " + group.getLeaseLeftMs() + " ms by the master's lease");
            }
            if (replaces && !whatIsLost(group).isEmpty()) {
                report.line(
                        "the master has no agent that could wait: messages that only it has would be lost", Tone.BAD);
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
                "Removes replicas that are gone for good, or with --all the whole group.",
                "Ids and epochs are never given out again. A master that is alive is never removed."
            })
    static final class Clean extends SessionCommand {

        @Parameters(index = "0", paramLabel = "GROUP", description = GROUP)
        private String name;

        @Parameters(index = "1..*", arity = "0..*", paramLabel = "ID", description = "Replicas to remove.")
        private List<Long> ids = List.of();

        @Option(names = "--all", description = "The whole group.")
        private boolean all;

        @Option(names = "--include-living", description = "Also replicas that are alive.")
        private boolean includeLiving;

        @Option(names = "--dry-run", description = "Only say whether it is possible.")
        private boolean dryRun;

        @Option(names = "--yes", description = "Do it; without this nothing is removed.")
        private boolean yes;

        @Override
        public Integer call() throws CallException {
            if (ids.isEmpty() != all) {
                throw new CallException(ExitCode.USAGE, "name the replicas to remove, or give --all; not both");
            }
            Controllers controllers = session().controllers();
            GroupDetails group = Groups.named(controllers, name);
            String what = (all ? "all of " : "replicas " + ids + " of ") + Groups.name(group.getGroup());
            if (!dryRun && !yes) {
                throw new CallException(
                        ExitCode.USAGE, what + " would be removed for good: give --yes if that is meant, or --dry-run");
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
