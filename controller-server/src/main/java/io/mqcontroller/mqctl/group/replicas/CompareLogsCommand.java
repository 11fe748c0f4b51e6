package io.mqcontroller.mqctl.group.replicas;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.LogCheck;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl group compare}. */
@Command(
        name = "compare",
        description = {
            "Compares the commit log of each slave with the master's now, repairs differences and shows the"
                    + " result. Requires the agent.",
            "Slaves also compare continuously, at a low rate. Exit code 1: a commit log is corrupt and could"
                    + " not be repaired yet."
        })
public final class CompareLogsCommand extends SessionCommand {
    private static final long NEWEST_BYTES = 1L << 30;

    @Parameters(paramLabel = "GROUP", description = Groups.PARAMETER)
    private String name;

    @Option(names = "--full", description = "Compare the entire commit log, at 64 MiB/s. Default: the newest GiB.")
    private boolean full;

    @Option(
            names = "--limit",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = "How long to wait for the result. Default: 24h.")
    private Duration limit = Duration.ofHours(24);

    @Override
    public Integer call() throws CallException {
        GroupStatus group = new LogCheck(session(), name).run(0, full ? 0 : NEWEST_BYTES, limit);
        session().print(LogCheck.report(group, group.getReplicasList()));
        boolean damaged = group.getReplicasList().stream().anyMatch(LogCheck::isDamaged);
        return (damaged ? ExitCode.FAILED : ExitCode.OK).number();
    }
}
