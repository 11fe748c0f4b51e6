package io.mqcontroller.mqctl.group.replicas;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.group.status.LogCheck;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl group repair}. */
@Command(
        name = "repair",
        description = {
            "Compares a slave's entire commit log with the master's now, and replicates corrupt ranges again.",
            "Exit code 1: the commit log is still corrupt; the output gives the reason."
        })
public final class RepairLogCommand extends SessionCommand {

    @Parameters(paramLabel = "GROUP", description = Groups.PARAMETER)
    private String name;

    @Option(names = "--id", paramLabel = "ID", required = true, description = "The id of the slave.")
    private long id;

    @Option(
            names = "--limit",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = "How long to wait for the result. Default: 24h.")
    private Duration limit = Duration.ofHours(24);

    @Option(names = "--dry-run", description = "Show the known corruption, and change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() throws CallException {
        GroupStatus group = Groups.named(session().controllers(), name);
        ReplicaStatus replica = Groups.replica(group, id);
        if (group.getMaster() == id) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    "replica " + id
                            + " is the master, and only a slave can be repaired. If its commit log is corrupt, switch over"
                            + " (mqctl group switchover " + name
                            + " --to ID); the replica then repairs its commit log as a slave");
        }
        if (!dryRun) {
            group = new LogCheck(session(), name).run(id, 0, limit);
            replica = Groups.replica(group, id);
        }
        session().print(LogCheck.report(group, List.of(replica)));
        return (LogCheck.isDamaged(replica) && !dryRun ? ExitCode.FAILED : ExitCode.OK).number();
    }
}
