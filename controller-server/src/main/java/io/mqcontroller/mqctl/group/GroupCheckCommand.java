package io.mqcontroller.mqctl.group;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Cell;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.config.Plural;
import io.mqcontroller.proto.controller.GroupDetails;
import io.mqcontroller.proto.controller.LagSource;
import io.mqcontroller.proto.controller.ReplicaDetails;
import io.mqcontroller.proto.controller.SlaveLag;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
final class GroupCheckCommand extends SessionCommand {

    @Parameters(paramLabel = "GROUP", arity = "0..1", description = GroupCommand.GROUP + " Default: all groups.")
    private String name = "";

    @Option(
            names = "--max-age",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = {
                "The maximum age of a heartbeat, and the maximum time since a slave was last caught up.",
                "Default: 5s."
            })
    private Duration maxAge = Duration.ofSeconds(5);

    @Option(
            names = "--max-behind",
            paramLabel = "MESSAGES",
            description = {
                "The maximum lag of a slave, in messages. Applies only if the master runs the agent.",
                "Default: 1000."
            })
    private long maxBehind = 1000;

    @Override
    public Integer call() throws CallException {
        if (maxBehind < 0) {
            throw new CallException(ExitCode.USAGE, "--max-behind must be 0 or more");
        }
        Controllers controllers = session().controllers();
        List<GroupDetails> groups =
                name.isEmpty() ? Groups.all(controllers, "") : List.of(Groups.named(controllers, name));
        Report report = new Report("GroupCheck");
        Table table = new Table("GROUP", "TROUBLE");
        List<Object> fields = new ArrayList<>();
        // Without any group there is nothing that could be well.
        boolean allWell = !groups.isEmpty();
        for (GroupDetails group : groups) {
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

    private List<String> troublesOf(GroupDetails group) {
        List<String> troubles = new ArrayList<>();
        switch (GroupReports.stateOf(group)) {
            case NEW -> troubles.add("the group has not elected its first master yet");
            case NO_MASTER -> troubles.add("the group has no live master");
            default -> {
                // Its replicas tell.
            }
        }
        if (!group.getTrouble().isEmpty()) {
            troubles.add(group.getTrouble());
        }
        for (ReplicaDetails replica : group.getReplicasList()) {
            String trouble = troubleOf(group, replica);
            if (!trouble.isEmpty()) {
                troubles.add("replica " + replica.getBrokerId() + " " + trouble);
            }
        }
        return troubles;
    }

    /** The first thing that is wrong with it: the others follow from that, as a rule. */
    private String troubleOf(GroupDetails group, ReplicaDetails replica) {
        if (replica.getSilentMs() < 0) {
            return "has not sent a heartbeat";
        } else if (!replica.getAlive() || replica.getSilentMs() > maxAge.toMillis()) {
            return "sent its last heartbeat "
                    + Cell.duration(replica.getSilentMs()).shown() + " ago";
        } else if (replica.getBrokerId() == group.getMaster() || group.getMaster() == 0) {
            return "";
        }
        SlaveLag lag = SlaveLagText.of(group, replica);
        if (lag.getAheadBytes() > 0) {
            return "has diverged from its master: its commit log is longer by "
                    + Cell.bytes(lag.getAheadBytes()).shown();
        } else if (lag.getSource() == LagSource.NOT_CONNECTED) {
            return "is not connected to its master";
        } else if (!lag.hasBytes()) {
            return "has an unknown lag";
        } else if (lag.getMessages() > maxBehind) {
            return "lags by " + Plural.count(lag.getMessages(), "message");
        } else if (lag.getMs() > maxAge.toMillis()) {
            return "was last caught up " + Cell.duration(lag.getMs()).shown() + " ago, and lags by "
                    + Cell.bytes(lag.getBytes()).shown();
        }
        boolean inPlace = replica.getLearner() || group.getSyncStateSetList().contains(replica.getBrokerId());
        if (!inPlace) {
            return "is not in the SyncStateSet, so it cannot take over";
        }
        boolean unfit = GroupReports.lacksSuccessor(group) && !replica.getLearner();
        return unfit ? "is unfit to take over, and no other slave is fit; see mqctl group describe" : "";
    }
}
