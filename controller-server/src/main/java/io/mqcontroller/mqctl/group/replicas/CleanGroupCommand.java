package io.mqcontroller.mqctl.group.replicas;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.CleanGroupRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl group clean}: removes replicas, or a whole group. */
@Command(
        name = "clean",
        description = {
            "Permanently removes replicas, or with --all the entire group.",
            "Ids and epochs are never reused. A live master is never removed.",
            "If fewer than three replicas remain, an unset minInSyncReplicas returns to 1."
        })
public final class CleanGroupCommand extends SessionCommand {

    @Parameters(index = "0", paramLabel = "GROUP", description = Groups.PARAMETER)
    private String name;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "ID", description = "The ids of the replicas to remove.")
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
        GroupStatus group = Groups.named(controllers, name);
        String what = (all ? "all of " : Plural.form(ids.size(), "replica ", "replicas ") + ids + " of ")
                + Groups.name(group.getGroup());
        if (!dryRun && !yes) {
            throw new CallException(
                    ExitCode.USAGE,
                    what + " would be removed permanently; add --yes to confirm, or --dry-run to preview");
        }
        controllers.askLeader(
                !dryRun,
                () -> ClientFrame.newBuilder()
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
