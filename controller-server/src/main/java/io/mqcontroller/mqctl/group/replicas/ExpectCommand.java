package io.mqcontroller.mqctl.group.replicas;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.config.ConfigChange;
import io.mqcontroller.mqctl.config.ConfigInForce;
import io.mqcontroller.mqctl.group.Groups;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl group expect}: says that a group is meant to have one replica, so that this is no problem. */
@Command(
        name = "expect",
        description = {
            "Declares how many replicas a group should have. With 1, the lack of a slave is not reported as"
                    + " a problem.",
            "Changes the key groupsWithOneReplica on all controllers."
        })
public final class ExpectCommand extends SessionCommand {
    private static final String KEY = "groupsWithOneReplica";

    @Parameters(paramLabel = "GROUP", description = Groups.PARAMETER)
    private String name;

    @Option(names = "--replicas", paramLabel = "N", required = true, description = "Either \"1\" or \"several\".")
    private String replicas;

    @Override
    public Integer call() throws CallException {
        boolean one = replicas.equals("1");
        if (!one && !replicas.equals("several")) {
            throw new CallException(ExitCode.USAGE, "invalid --replicas \"" + replicas + "\"; expected 1 or several");
        }
        Controllers controllers = session().controllers();
        String group = Groups.name(Groups.named(controllers, name).getGroup());
        String inForce = ConfigInForce.of(controllers.askLeaderOf(ConfigInForce::request))
                .getOrDefault(KEY, "");
        SortedSet<String> names = new TreeSet<>(List.of(inForce.split("[,;\\s]+")));
        names.remove("");
        names.remove(group);
        names.remove(group.substring(group.indexOf('/') + 1));
        if (one) {
            names.add(group);
        }
        String value = String.join(",", names);
        List<String> failures = new ConfigChange(KEY, value)
                .make(controllers, controllers.discover(), false).stream()
                        .filter(answer -> !Controllers.isOk(answer))
                        .map(answer -> answer.endpoint() + ": "
                                + (answer.isThere() ? answer.frame().getStatus().getMessage() : answer.failure()))
                        .toList();
        boolean all = failures.isEmpty();
        session()
                .print(new Report("ExpectedReplicas")
                        .field("group", group)
                        .field("replicas", replicas)
                        .field("changed", all)
                        .line(group
                                + (one ? " is expected to have one replica" : " is expected to have several replicas")
                                + (all
                                        ? ""
                                        : ", but " + Plural.count(failures.size(), "controller")
                                                + " did not confirm the change (" + String.join("; ", failures)
                                                + "); run the command again")));
        return (all ? ExitCode.OK : ExitCode.FAILED).number();
    }
}
