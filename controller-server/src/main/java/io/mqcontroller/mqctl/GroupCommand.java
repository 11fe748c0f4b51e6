package io.mqcontroller.mqctl;

import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.group.mastership.ElectCommand;
import io.mqcontroller.mqctl.group.mastership.SwitchOverCommand;
import io.mqcontroller.mqctl.group.rebuild.RebuildCommand;
import io.mqcontroller.mqctl.group.replicas.AdmitCommand;
import io.mqcontroller.mqctl.group.replicas.CleanGroupCommand;
import io.mqcontroller.mqctl.group.replicas.CompareLogsCommand;
import io.mqcontroller.mqctl.group.replicas.ExpectCommand;
import io.mqcontroller.mqctl.group.replicas.RepairLogCommand;
import io.mqcontroller.mqctl.group.replicas.ReplaceReplicaCommand;
import io.mqcontroller.mqctl.group.scaling.AddGroupCommand;
import io.mqcontroller.mqctl.group.scaling.RetireGroupCommand;
import io.mqcontroller.mqctl.group.status.DescribeGroupCommand;
import io.mqcontroller.mqctl.group.status.GroupCheckCommand;
import io.mqcontroller.mqctl.group.status.ListGroupsCommand;
import io.mqcontroller.mqctl.group.truncated.TruncatedCommand;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code mqctl group}: lists and describes broker groups, elects masters, removes dead replicas. */
@Command(name = "group", description = "Shows, adds and retires broker groups, switches masters, and repairs replicas.")
public final class GroupCommand extends CommandGroup {
    /** The subcommands, which {@link CommandTree} adds. */
    static final List<Class<?>> COMMANDS = List.of(
            ListGroupsCommand.class,
            DescribeGroupCommand.class,
            GroupCheckCommand.class,
            ElectCommand.class,
            SwitchOverCommand.class,
            CompareLogsCommand.class,
            RepairLogCommand.class,
            TruncatedCommand.class,
            AdmitCommand.class,
            CleanGroupCommand.class,
            ReplaceReplicaCommand.class,
            RebuildCommand.class,
            AddGroupCommand.class,
            RetireGroupCommand.class,
            ExpectCommand.class);
}
