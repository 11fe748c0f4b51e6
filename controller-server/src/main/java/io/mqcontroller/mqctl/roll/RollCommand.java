package io.mqcontroller.mqctl.roll;

import io.mqcontroller.mqctl.client.CommandTemplate;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.group.mastership.Balancer;
import io.mqcontroller.mqctl.node.ClusterStatus;
import io.mqcontroller.mqctl.report.Cell.Tone;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.shared.text.Plural;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl roll}: plans a rolling restart, and runs it one target at a time. */
@Command(
        name = "roll",
        description = {
            "Restarts brokers or controllers one machine at a time, with your command.",
            "Drains each machine, runs the command, waits until its processes have restarted and are in sync, and"
                    + " undrains it. Stops at the first problem. Balances the masters at the end."
        })
public final class RollCommand extends SessionCommand {
    /** As the command, it leaves each restart to the caller, such as a tool that has its own connections to the machines. */
    private static final String BY_CALLER = "-";

    @Option(
            names = "--exec",
            paramLabel = "COMMAND",
            required = true,
            description = "The restart command, run on this machine without a shell. {host} or {} stands for the"
                    + " machine. With {group}, {id} or {port}, brokers are restarted one by one. With -, the roll"
                    + " exits when the next machine is drained; restart it yourself, and continue with --resume.")
    private String exec;

    @Option(names = "--controllers", description = "Restart the controllers instead of the brokers, the leader last.")
    private boolean ofControllers;

    @Option(
            names = "--machine",
            paramLabel = "HOST",
            split = ",",
            description = "Restart only these hosts. Default: all.")
    private List<String> machines = List.of();

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = "The time limit of each step, including the command. Default: 10m.")
    private Duration atMost = Duration.ofMinutes(10);

    @Option(
            names = "--settle",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = "The time between the drain of a master and the command. It must exceed the clients'"
                    + " pollNameServerInterval. Default: 35s.")
    private Duration settle = Duration.ofSeconds(35);

    @Option(
            names = "--allow-downtime",
            description = "Continue even if a group would reject writes, or the controllers lose their majority.")
    private boolean allowDowntime;

    @Option(names = "--no-balance", description = "Do not balance the masters at the end.")
    private boolean noBalance;

    @Option(names = "--resume", description = "Continue an unfinished roll.")
    private boolean resume;

    @Option(names = "--start-over", description = "Also restart the machines that an unfinished roll has completed.")
    private boolean startOver;

    @Option(
            names = "--state",
            paramLabel = "FILE",
            description = "The progress file. Default: a file for this cluster, beside the contexts file.")
    private Path state;

    @Option(names = "--dry-run", description = "Show the commands and what would block the roll, and change nothing.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Confirm the restarts. Required unless --dry-run is given.")
    private boolean yes;

    private record Step(RollTarget target, List<String> command) {
        Map<String, Object> fields() {
            return Report.object("target", target.name(), "command", command);
        }
    }

    @Override
    public Integer call() throws CallException {
        CommandTemplate template = new CommandTemplate(exec);
        if (resume && startOver) {
            throw new CallException(ExitCode.USAGE, "give either --resume or --start-over");
        } else if (!yes && !dryRun) {
            throw new CallException(
                    ExitCode.USAGE, "a roll restarts processes; add --yes to confirm, or --dry-run to preview");
        }
        Controllers controllers = session().controllers();
        ClusterStatus status = ClusterStatus.ask(controllers);
        if (!status.isReached()) {
            throw new CallException(ExitCode.UNAVAILABLE, status.whyUnreached());
        }
        List<Step> all = plan(controllers, status, template);
        Path file = state == null ? defaultFile(status) : state;
        if (dryRun) {
            return foresee(all, progress(file, all));
        }
        return RollProgress.locked(file, () -> roll(all, progress(file, all)));
    }

    private List<Step> plan(Controllers controllers, ClusterStatus status, CommandTemplate template)
            throws CallException {
        List<String> unknown = new ArrayList<>(machines);
        Predicate<String> hosts = host -> {
            unknown.removeIf(host::equalsIgnoreCase);
            return machines.isEmpty() || machines.stream().anyMatch(host::equalsIgnoreCase);
        };
        List<RollTarget> targets = ofControllers
                ? ControllerTarget.plan(controllers, status, hosts)
                : BrokerTarget.plan(controllers, hosts, template.namesOneProcess());
        if (targets.isEmpty() || !unknown.isEmpty()) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    "no " + kind() + " are registered"
                            + (unknown.isEmpty() ? "" : " on " + String.join(", ", unknown)));
        }
        List<Step> steps = new ArrayList<>();
        Map<List<String>, String> seen = new HashMap<>();
        for (RollTarget target : targets) {
            List<String> command = template.expand(target.placeholders());
            String other = seen.put(command, target.name());
            if (other != null && !exec.equals(BY_CALLER)) {
                throw new CallException(
                        ExitCode.USAGE,
                        "--exec gives the same command for " + other + " and " + target.name()
                                + "; tell them apart with a placeholder such as {host} or {port}");
            }
            steps.add(new Step(target, command));
        }
        return steps;
    }

    private String kind() {
        return ofControllers ? "controllers" : "brokers";
    }

    /** Named after the members' addresses, because separate clusters often share a name. */
    private Path defaultFile(ClusterStatus status) {
        List<String> members = status.nodes().stream()
                .filter(node -> !node.id().isEmpty())
                .map(node -> node.endpoint().toString())
                .sorted()
                .toList();
        UUID cluster = UUID.nameUUIDFromBytes(members.toString().getBytes(StandardCharsets.UTF_8));
        return session().contextsFile().resolveSibling("roll-" + kind() + "-" + cluster);
    }

    /** Resuming is explicit, so that a forgotten roll never makes a later one skip machines. */
    private RollProgress progress(Path file, List<Step> all) throws CallException {
        RollProgress progress = new RollProgress(file);
        if (startOver) {
            progress.startOver();
        } else if (progress.isEmpty() == resume) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    resume
                            ? "no unfinished roll is recorded in " + file + "; omit --resume"
                            : "an unfinished roll is recorded in " + file + "; add --resume or --start-over");
        }
        for (String name : progress.unfinished()) {
            if (all.stream().noneMatch(step -> step.target().name().equals(name))) {
                throw new CallException(
                        ExitCode.PRECONDITION,
                        "the unfinished roll stopped at " + name
                                + ", which this roll does not include; repeat its options, or undrain it and remove its line from "
                                + file);
            }
        }
        return progress;
    }

    /** The target at which the roll stopped comes first, so that two are never drained together. */
    private static List<Step> remaining(List<Step> all, RollProgress progress) {
        List<String> unfinished = progress.unfinished();
        return all.stream()
                .filter(step -> !progress.isDone(step.target()))
                .sorted(Comparator.comparing(
                        step -> !unfinished.contains(step.target().name())))
                .toList();
    }

    private List<String> obstacles(List<Step> steps, RollProgress progress) {
        List<String> obstacles = new ArrayList<>();
        for (Step step : steps) {
            RollTarget target = step.target();
            if (!progress.unfinished().contains(target.name())) {
                obstacles.addAll(target.obstacles());
            }
            if (!allowDowntime) {
                target.downtime()
                        .forEach(effect -> obstacles.add(
                                "without " + target.name() + ", " + effect + " (--allow-downtime accepts this)"));
            }
        }
        return obstacles;
    }

    private int foresee(List<Step> all, RollProgress progress) throws CallException {
        List<Step> steps = remaining(all, progress);
        List<String> obstacles = obstacles(steps, progress);
        if (!steps.isEmpty()) {
            steps.get(0).target().checkOthers().ifPresent(obstacles::add);
        }
        Report report = new Report("RollForeseen")
                .field("possible", obstacles.isEmpty())
                .field("steps", steps.stream().map(Step::fields).toList())
                .field("obstacles", obstacles);
        steps.forEach(
                step -> report.line("would restart " + step.target().name() + ": " + String.join(" ", step.command())));
        obstacles.forEach(obstacle -> report.line("blocked: " + obstacle, Tone.BAD));
        session().print(report);
        return (obstacles.isEmpty() ? ExitCode.OK : ExitCode.PRECONDITION).number();
    }

    private int roll(List<Step> all, RollProgress progress) throws CallException {
        List<Step> steps = remaining(all, progress);
        List<String> obstacles = obstacles(steps, progress);
        if (!obstacles.isEmpty()) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    obstacles.get(0) + (obstacles.size() > 1 ? "; --dry-run lists all obstacles" : ""));
        }
        Report report = new Report("Roll")
                .field("steps", steps.stream().map(Step::fields).toList());
        int number = all.size() - steps.size();
        for (Step step : steps) {
            number++;
            if (!restart(step, progress, "[" + number + "/" + all.size() + "] ")) {
                String host = step.target().placeholders().get("host");
                session()
                        .print(report.field("next", host)
                                .line("restart " + host + " now, and repeat the command with --resume"));
                return ExitCode.OK.number();
            }
            report.line("restarted: " + step.target().name());
        }
        List<String> failures = List.of();
        if (!ofControllers && !noBalance) {
            Balancer.Result balanced = new Balancer(session(), false).balance("");
            failures = balanced.failures();
            report.line("balanced: " + Plural.count(balanced.moved(), "master") + " moved");
            failures.forEach(failure -> report.line(failure + "; run mqctl balance --yes", Tone.WARNING));
        }
        progress.delete();
        session().print(report.field("balanceFailures", failures));
        return (failures.isEmpty() ? ExitCode.OK : ExitCode.FAILED).number();
    }

    /** Returns false if the caller must restart the target now. */
    private boolean restart(Step step, RollProgress progress, String prefix) throws CallException {
        Supplier<String> advice = () -> progress.isEmpty()
                ? "nothing was changed"
                : (progress.unfinished().isEmpty() ? "" : step.target().name() + " may still be drained; ")
                        + "to continue, repeat the command with --resume";
        try {
            return session().onInterrupt().during(advice, () -> {
                Restart restart = new Restart(session(), progress, step.target(), prefix, atMost);
                if (!exec.equals(BY_CALLER)) {
                    restart.run(step.command(), settle);
                } else if (progress.executedAtWallMs(step.target()).isEmpty()) {
                    restart.release(settle);
                } else {
                    restart.finish();
                }
                return progress.isDone(step.target());
            });
        } catch (CallException e) {
            throw new CallException(
                    ExitCode.FAILED,
                    "the roll stopped at " + step.target().name() + ": " + e.getMessage() + "; " + advice.get());
        }
    }
}
