package io.mqcontroller.mqctl.config;

import io.mqcontroller.controller.config.Settings;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.proto.controller.BrokerSettingsChangeRequest;
import io.mqcontroller.shared.broker.CentralKeys;
import io.mqcontroller.shared.broker.KeyClass;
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

/** {@code mqctl config set}: changes a key of the running controllers, or central broker settings. */
@Command(
        name = "set",
        description = {
            "Changes a key of the controllers at run time, on all or on those that --only lists. The change survives restarts."
                    + " Nothing changes unless all of them accept the value in a dry run. Exit code 1: the change then failed on"
                    + " some controllers, which the table names; it is safe to retry.",
            "With --cluster or --group, stores a central broker setting, which takes precedence over each broker.conf, and shows"
                    + " which replicas have applied it or need a restart. Exit code 1: it is stored, but a running broker has"
                    + " rejected it, or has not reported in time."
        })
final class ConfigSetCommand extends ChangeCommand {
    /** What is not to happen by a slip of the hand. */
    private static final Map<String, String> COSTLY = Map.of(
            "enableElectUncleanMaster=true",
            "acknowledged messages may be lost when a replica that lacks them becomes master");

    @Parameters(index = "0", paramLabel = "KEY", description = "The key, as in the configuration file.")
    private String key;

    @Parameters(index = "1", paramLabel = "VALUE", description = "The new value.")
    private String value;

    @Parameters(
            index = "2..*",
            paramLabel = "KEY VALUE",
            description = "More broker settings. All of them change together, or none does.")
    private List<String> more = List.of();

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "HOST:PORT,...",
            description = "Change only these controllers. Default: all controllers, which must all respond.")
    private List<String> only = List.of();

    @Option(names = "--new", description = "Accept a --cluster or --group whose brokers have not registered yet.")
    private boolean newScope;

    @Override
    public Integer call() throws CallException {
        if (key.contains("=")) {
            throw new CallException(ExitCode.USAGE, "separate each key from its value by a space, not by \"=\"");
        }
        return scope.isGiven() ? changeBrokers(request()) : changeControllers();
    }

    private BrokerSettingsChangeRequest.Builder request() throws CallException {
        if (!only.isEmpty()) {
            throw new CallException(ExitCode.USAGE, "--only selects controllers; omit it with --cluster or --group");
        } else if (more.size() % 2 != 0) {
            throw new CallException(ExitCode.USAGE, "each key needs one value; quote a value that contains spaces");
        }
        BrokerSettingsChangeRequest.Builder request =
                BrokerSettingsChangeRequest.newBuilder().setNewScope(newScope).putSet(key, value);
        for (int i = 0; i < more.size(); i += 2) {
            if (request.containsSet(more.get(i))) {
                throw new CallException(ExitCode.USAGE, more.get(i) + " is given twice");
            }
            request.putSet(more.get(i), more.get(i + 1));
        }
        return request;
    }

    private int changeControllers() throws CallException {
        if (KeyClass.of(key).isPresent() && Settings.named(key).isEmpty()) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    key + " is a key of the brokers, not of the controllers; "
                            + (CentralKeys.isCentral(key)
                                    ? "add --cluster NAME to set it for a broker cluster, or --group GROUP for one group"
                                    : "set it in each broker.conf"));
        } else if (!more.isEmpty() || newScope) {
            throw new CallException(ExitCode.USAGE, "several keys and --new need --cluster or --group");
        }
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
