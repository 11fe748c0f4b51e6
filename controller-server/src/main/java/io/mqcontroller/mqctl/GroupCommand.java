package io.mqcontroller.mqctl;

import io.mqcontroller.mqctl.client.CommandGroup;
import io.mqcontroller.mqctl.group.AdmitCommand;
import io.mqcontroller.mqctl.group.CleanGroupCommand;
import io.mqcontroller.mqctl.group.CompareLogsCommand;
import io.mqcontroller.mqctl.group.DescribeGroupCommand;
import io.mqcontroller.mqctl.group.ElectCommand;
import io.mqcontroller.mqctl.group.ExpectCommand;
import io.mqcontroller.mqctl.group.GroupCheckCommand;
import io.mqcontroller.mqctl.group.ListGroupsCommand;
import io.mqcontroller.mqctl.group.RepairLogCommand;
import io.mqcontroller.mqctl.group.ReplaceReplicaCommand;
import io.mqcontroller.mqctl.group.SwitchOverCommand;
import io.mqcontroller.mqctl.group.rebuild.RebuildCommand;
import io.mqcontroller.mqctl.group.scaling.AddGroupCommand;
import io.mqcontroller.mqctl.group.scaling.RetireGroupCommand;
import io.mqcontroller.mqctl.group.truncated.TruncatedCommand;
import picocli.CommandLine.Command;

/** {@code mqctl group}: lists and describes broker groups, elects masters, removes dead replicas. */
@Command(
        name = "group",
        subcommands = {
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
            ExpectCommand.class
        },
        description = "Shows, adds and retires broker groups, switches masters, and repairs replicas.")
public final class GroupCommand extends CommandGroup {}
