package io.mqcontroller.mqctl.group.status;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code mqctl group describe}: shows all that the leader knows of a group. */
@Command(
        name = "describe",
        description =
                "Shows a group and its replicas: offsets, lag, last heartbeat, and why a replica is not electable.")
public final class DescribeGroupCommand extends SessionCommand {

    @Parameters(paramLabel = "GROUP", description = Groups.PARAMETER)
    private String name;

    @Override
    public Integer call() throws CallException {
        session().print(GroupDescription.of(Groups.named(session().controllers(), name)));
        return ExitCode.OK.number();
    }
}
