package io.mqcontroller.mqctl.config;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Controllers.Answer;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl config set}: changes a key while the controllers run. */
@Command(
        name = "set",
        description = {
            "Changes a key at run time, on all controllers or on those that --only lists. The change"
                    + " survives restarts.",
            "Nothing changes unless all of them accept the value in a dry run. Exit code 1: the change then"
                    + " failed on some controllers, which the table names; it is safe to retry."
        })
final class ConfigSetCommand extends SessionCommand {
    /** What is not to happen by a slip of the hand. */
    private static final Map<String, String> COSTLY = Map.of(
            "enableElectUncleanMaster=true",
            "acknowledged messages may be lost when a replica that lacks them becomes master");

    @Parameters(index = "0", paramLabel = "KEY", description = "The key, as in the configuration file.")
    private String key;

    @Parameters(index = "1", paramLabel = "VALUE", description = "The new value.")
    private String value;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "HOST:PORT,...",
            description = "Change only these controllers. Default: all controllers, which must all respond.")
    private List<String> only = List.of();

    @Option(names = "--dry-run", description = "Validate the change and show the current values, and change nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirm a value that can lose messages.")
    private boolean yes;

    @Override
    public Integer call() throws CallException {
        String cost = COSTLY.get(key + "=" + value);
        if (cost != null && !yes && !dryRun) {
            throw new CallException(ExitCode.USAGE, cost + "; add --yes to confirm");
        }
        Controllers controllers = session().controllers();
        List<Endpoint> whom = only.isEmpty() ? controllers.discover() : endpoints();
        return show(new ConfigChange(key, value).make(controllers, whom, dryRun));
    }

    private List<Endpoint> endpoints() throws CallException {
        return Endpoint.parseAll(String.join(",", only));
    }

    private int show(List<Answer> answers) {
        Table table = new Table("ADDRESS", "BEFORE", "NOW");
        List<Object> fields = new ArrayList<>();
        boolean all = true;
        for (Answer answer : answers) {
            boolean done = Controllers.isOk(answer);
            all &= done;
            String before =
                    done ? answer.frame().getOperator().getConfigChange().getValueBefore() : null;
            String failure = answer.isThere() ? answer.frame().getStatus().getMessage() : answer.failure();
            table.row(answer.endpoint(), done ? before : "?", done ? dryRun ? before : value : failure);
            fields.add(Report.object(
                    "address",
                    answer.endpoint().toString(),
                    "before",
                    before,
                    "changed",
                    done && !dryRun && !value.equals(before)));
        }
        Report report = new Report("ConfigChange")
                .field("key", key)
                .field("value", value)
                .field("dryRun", dryRun)
                .field("controllers", fields)
                .table(table);
        session().print(dryRun ? report.line("possible on all listed controllers") : report);
        return (all ? ExitCode.OK : ExitCode.FAILED).number();
    }
}
