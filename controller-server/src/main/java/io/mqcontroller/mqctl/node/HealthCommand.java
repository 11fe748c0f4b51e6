package io.mqcontroller.mqctl.node;

import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Problems;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Table;
import io.mqcontroller.wire.client.CallException;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl health}: the state of the cluster in one word, with the reason. */
@Command(
        name = "health",
        description = {
            "Checks that the controllers are healthy and that every group accepts writes and delivers messages.",
            "Exit codes: 0 ok, 1 degraded (there is a leader, but a controller or a group has a problem, or no group"
                    + " runs), 2 down (no leader), 64 usage error."
        })
public final class HealthCommand extends SessionCommand {
    /** Exit code; 2, as of the other commands, would say that the controllers are down. */
    public static final int WRONG_USAGE = 64;

    @Option(names = "--controllers", description = "Check only the controllers, as before the first broker starts.")
    private boolean onlyControllers;

    @Override
    public Integer call() throws CallException {
        ClusterStatus all = ClusterStatus.ask(session().controllers());
        ClusterStatus cluster = onlyControllers ? all.withoutGroups() : all;
        ClusterStatus.Health health = cluster.health();
        String word = health.name().toLowerCase(Locale.ROOT);
        List<String> reasons = cluster.reasons();
        Report report = new Report("Health").field("health", word).field("reasons", reasons);
        if (session().isForScripts()) {
            report.table(new Table("HEALTH").row(word));
        }
        report.line(
                word,
                switch (health) {
                    case OK -> Tone.GOOD;
                    case DEGRADED -> Tone.WARNING;
                    case DOWN -> Tone.BAD;
                });
        reasons.forEach(report::line);
        session().print(report);
        // Scripts compare the output with "ok", so a lesser problem goes to stderr.
        cluster.problems()
                .filter(problems -> problems.getCritical() == 0 && problems.getAffected() > 0)
                .ifPresent(problems -> session()
                        .err()
                        .println("warning: " + Problems.sentence(problems).shown()));
        return health.ordinal();
    }
}
