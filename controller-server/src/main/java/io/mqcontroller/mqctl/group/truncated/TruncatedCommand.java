package io.mqcontroller.mqctl.group.truncated;

import io.mqcontroller.mqctl.client.CommandGroup;
import picocli.CommandLine.Command;

/** {@code mqctl group truncated}: holds the commands for messages that a failover has lost. */
@Command(
        name = "truncated",
        subcommands = {
            ListLossesCommand.class,
            ShowMessagesCommand.class,
            ExportCommand.class,
            ResendCommand.class,
            DismissCommand.class
        },
        description = "Lists, exports and resends the messages that replicas truncated after a failover.")
public final class TruncatedCommand extends CommandGroup {}
