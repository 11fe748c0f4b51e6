package io.mqcontroller.mqctl.config;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.shared.broker.CentralKeys;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code mqctl config show}: the configuration in force. */
@Command(
        name = "show",
        description =
                "Shows the effective configuration of all controllers. With --cluster or --group, shows the central broker settings, and on which replicas they are effective.")
final class ConfigShowCommand extends SessionCommand {
    @Parameters(paramLabel = "KEY", arity = "0..1", description = "Show only the keys that start with KEY.")
    private String key = "";

    @Mixin
    private ScopeOptions scope = new ScopeOptions();

    @Override
    public Integer call() throws CallException {
        if (scope.isGiven()) {
            session().print(BrokerSettingsReport.of(session(), scope.name(), key));
            return ExitCode.OK.number();
        }
        Map<String, Map<String, String>> all =
                ConfigCommand.Diff.inForce(session().controllers());
        TreeSet<String> keys = new TreeSet<>();
        all.values().forEach(values -> keys.addAll(values.keySet()));
        keys.removeIf(name -> !name.startsWith(key));
        if (keys.isEmpty()) {
            throw new CallException(
                    ExitCode.USAGE,
                    "unknown key \"" + key + "\"; \"mqctl config show\" lists all keys"
                            + (CentralKeys.isCentral(key)
                                    ? "; for this key of the brokers, add --cluster NAME or --group GROUP"
                                    : ""));
        }
        Table table = new Table("KEY", "VALUE");
        Map<String, Object> fields = new TreeMap<>();
        for (String name : keys) {
            table.row(name, value(all, name));
            Map<String, Object> each = new TreeMap<>();
            all.forEach((id, values) -> each.put(id, values.get(name)));
            fields.put(name, each);
        }
        session().print(new Report("Configuration").field("values", fields).table(table));
        return ExitCode.OK.number();
    }

    /** One value where all have the same, else that of each. */
    private static String value(Map<String, Map<String, String>> all, String name) {
        TreeSet<String> different = new TreeSet<>();
        all.values().forEach(values -> different.add(values.getOrDefault(name, "")));
        if (different.size() == 1) {
            return different.first().isEmpty() ? Table.NOTHING : different.first();
        }
        return all.entrySet().stream()
                .map(its -> its.getKey() + ": " + its.getValue().getOrDefault(name, ""))
                .collect(Collectors.joining("; "));
    }
}
