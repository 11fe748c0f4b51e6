package io.mqcontroller.mqctl.group.mastership;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl balance}. */
@Command(
        name = "balance",
        description = {
            "Spreads masters evenly over zones and machines, one switchover at a time. No message is lost.",
            "Only brokers with the agent take part. Ctrl-C stops the command after the current switchover."
        })
public final class BalanceCommand extends SessionCommand {
    @Option(
            names = "--cluster",
            paramLabel = "CLUSTER",
            description = "Balance only the groups of this broker cluster. Default: all groups.")
    private String cluster = "";

    @Option(names = "--dry-run", description = "Show which masters would move, and change nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirm the switchovers. Required unless --dry-run is given.")
    private boolean yes;

    @Override
    public Integer call() throws CallException {
        if (!yes && !dryRun) {
            throw new CallException(
                    ExitCode.USAGE,
                    "each switchover briefly pauses writes to its group; add --yes to confirm, or --dry-run to preview");
        }
        Balancer.Result result = new Balancer(session(), dryRun).balance(cluster);
        session().print(result.report());
        return (result.failures().isEmpty() ? ExitCode.OK : ExitCode.FAILED).number();
    }
}
