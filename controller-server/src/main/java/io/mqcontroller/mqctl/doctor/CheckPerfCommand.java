package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.proto.controller.GroupProblems;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.Endpoint;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl check perf}: whether the controllers decide fast enough for their groups. */
@Command(
        name = "perf",
        description = {
            "Measures the controllers' commit latency with one request at a time, then their throughput with"
                    + " 32 concurrent requests.",
            "Commits up to 21,000 Raft log entries that change nothing. A majority writes and syncs them"
                    + " like any other entry.",
            "Exit codes: 0 the controllers are fast enough, 1 action is needed."
        })
final class CheckPerfCommand extends SessionCommand {
    private static final int AT_ONCE = 32;
    private static final int MOST = 20_000;
    private static final int MOST_SINGLE = 1_000;

    /** In a bad hour slaves come and go; then the set of a group changes that often. */
    private static final int SECONDS_BETWEEN_CHANGES_OF_A_GROUP = 10;

    private static final int LEAST_PER_SECOND = 100;

    @Option(
            names = "--time",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = "The maximum duration of the measurement. Default: 4s.")
    private Duration time = Duration.ofSeconds(4);

    @Override
    public Integer call() throws CallException {
        Controllers controllers = session().controllers();
        ClusterStatus cluster = ClusterStatus.ask(controllers);
        Endpoint leader = cluster.leaderEndpoint()
                .orElseThrow(() -> new CallException(
                        ExitCode.UNAVAILABLE, "no leader is reachable from this machine; see \"mqctl status\""));
        int groups = cluster.problems().map(GroupProblems::getGroups).orElse(0);
        CommitLoad load = new CommitLoad(controllers, leader);
        Timings single = load.measure(1, MOST_SINGLE, time.dividedBy(2));
        long begin = System.nanoTime();
        Timings many = load.measure(AT_ONCE, MOST, time.dividedBy(2));
        double seconds = (System.nanoTime() - begin) / (double) TimeUnit.SECONDS.toNanos(1);
        long perSecond = Math.round(many.count() / seconds);
        long needed = Math.max(LEAST_PER_SECOND, groups / SECONDS_BETWEEN_CHANGES_OF_A_GROUP);
        List<Finding> findings = List.of(time(single), rate(perSecond, needed, groups));
        Report report = Finding.report("PerformanceCheck", findings, session().isForScripts());
        session()
                .print(report.field("medianMs", single.ms(0.5))
                        .field("p99Ms", single.ms(0.99))
                        .field("neededP99Ms", Needs.COMMIT_SECONDS * 1_000)
                        .field("perSecond", perSecond)
                        .field("neededPerSecond", needed)
                        .field("groups", groups)
                        .field("decisions", single.count() + many.count()));
        return Finding.exitCode(findings);
    }

    private static Finding time(Timings single) {
        return Finding.of(
                "one decision",
                single.ms(0.99) <= Needs.COMMIT_SECONDS * 1_000,
                "p99 is " + single.shown(0.99) + " (limit " + (long) (Needs.COMMIT_SECONDS * 1_000) + " ms, median "
                        + single.shown(0.5) + ")",
                "check for a slow disk (mqctl check disk) or network; see docs/runbooks/ControllerCommitSlow.md");
    }

    private static Finding rate(long perSecond, long needed, int groups) {
        return Finding.of(
                "many at once",
                perSecond >= needed,
                String.format(
                        Locale.ROOT,
                        "%,d commits/s (minimum %,d for %,d %s)",
                        perSecond,
                        needed,
                        groups,
                        Plural.form(groups, "group", "groups")),
                "give the controllers faster disks and more CPU, or move some groups to a second controller cluster");
    }
}
