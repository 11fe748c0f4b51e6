package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.GroupsReply;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl group check}: tells scripts by exit code whether all slaves keep up and could take over. */
@Command(
        name = "check",
        description = {
            "Checks that each group has a master, and that its slaves are alive, keep up and could take over.",
            "Exit codes: 0 all groups are healthy, 1 a group is unhealthy or no group exists. Prints a line"
                    + " for each unhealthy group."
        })
public final class GroupCheckCommand extends SessionCommand {

    @Parameters(paramLabel = "GROUP", arity = "0..1", description = Groups.PARAMETER + " Default: all groups.")
    private String name = "";

    @Option(
            names = "--max-age",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = {
                "The maximum age of a heartbeat, and the maximum time since a slave was last caught up.",
                "Default: 5s."
            })
    private Duration maxAge = GroupCheck.DEFAULT.maxAge();

    @Option(
            names = "--max-behind",
            paramLabel = "MESSAGES",
            description = {
                "The maximum lag of a slave, in messages. Applies only if the master runs the agent.",
                "Default: 1000."
            })
    private long maxBehind = GroupCheck.DEFAULT.maxBehind();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            arity = "0..1",
            fallbackValue = "5m",
            converter = Session.TimeConverter.class,
            description = "Wait up to TIME until the check passes, and show progress. Default TIME: 5m.")
    private Duration atMost = Duration.ZERO;

    private List<GroupStatus> groups = List.of();

    @Override
    public Integer call() throws CallException {
        if (maxBehind < 0) {
            throw new CallException(ExitCode.USAGE, "--max-behind must be 0 or more");
        }
        Controllers controllers = session().controllers();
        if (atMost.isZero()) {
            poll(controllers);
        } else {
            session()
                    .waiting()
                    .until(Waiting.patiently(() -> poll(controllers)), atMost, "see mqctl group list --troubled");
        }
        Report report = new Report("GroupCheck");
        Table table = new Table("GROUP", "TROUBLE");
        List<Object> fields = new ArrayList<>();
        // Without any group there is nothing that could be well.
        boolean allWell = !groups.isEmpty();
        for (GroupStatus group : groups) {
            List<String> troubles = troublesOf(group);
            String called = Groups.name(group.getGroup());
            if (!troubles.isEmpty()) {
                allWell = false;
                report.line(called + ": " + String.join("; ", troubles), Tone.BAD);
                table.row(called, String.join("; ", troubles));
            }
            fields.add(Report.object(
                    "cluster",
                    group.getGroup().getCluster(),
                    "group",
                    group.getGroup().getBrokerName(),
                    "ok",
                    troubles.isEmpty(),
                    "troubles",
                    troubles));
        }
        if (groups.isEmpty()) {
            report.line("No group has registered yet.", Tone.WARNING);
        } else if (allWell) {
            report.line(GroupReports.allOk(groups.size()), Tone.GOOD);
        }
        report.field("ok", allWell).field("groups", fields);
        session().print(session().isForScripts() ? report.table(table) : report);
        return (allWell ? ExitCode.OK : ExitCode.FAILED).number();
    }

    /** Reads the groups, and returns the first reason why the check fails. */
    private Optional<String> poll(Controllers controllers) throws CallException {
        if (name.isEmpty()) {
            groups = Groups.all(controllers, "");
        } else {
            GroupsReply found = Groups.matching(controllers, name);
            if (found.getGroupsCount() == 0 && !atMost.isZero()) {
                // Its first brokers may still be starting.
                return Optional.of(Groups.unknown(name, found));
            }
            groups = List.of(Groups.only(name, found));
        }
        return groups.isEmpty()
                ? Optional.of("no group has registered yet")
                : groups.stream()
                        .flatMap(group -> troublesOf(group).stream()
                                .map(trouble -> Groups.name(group.getGroup()) + ": " + trouble))
                        .findFirst();
    }

    private List<String> troublesOf(GroupStatus group) {
        List<String> troubles =
                new ArrayList<>(new GroupCheck(maxAge, maxBehind, false).troublesOf(group, replica -> true));
        if (GroupCheck.failsOnlyTheCommand(group)) {
            troubles.add("the group " + GroupReports.withoutName(group, group.getReplicaProblem()));
        }
        return troubles;
    }
}
