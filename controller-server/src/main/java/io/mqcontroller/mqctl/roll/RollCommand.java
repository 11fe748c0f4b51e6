package io.mqcontroller.mqctl.roll;

import io.mqcontroller.mqctl.client.CommandTemplate;
import io.mqcontroller.mqctl.client.OnInterrupt;
import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.client.Waiting;
import io.mqcontroller.mqctl.group.mastership.Balancer;
import io.mqcontroller.mqctl.machine.StaleRoutes;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code mqctl roll}: plans a rolling restart, and checks and runs it. */
@Command(
        name = "roll",
        description = {
            "Restarts brokers or controllers machine by machine, with your command.",
            "Drains each machine, runs the command, waits until its processes have restarted and are in sync, and"
                    + " undrains it. Stops at the first problem. Balances the masters at the end."
        })
public final class RollCommand extends SessionCommand {
    /** As the command, it leaves each restart to the caller, such as a tool that has its own connections to the machines. */
    private static final String BY_CALLER = "-";

    private static final String NOTHING_PENDING = "no replica waits for a restart";

    @Option(
            names = "--exec",
            paramLabel = "COMMAND",
            required = true,
            description = "The restart command, run on this machine without a shell. {host} or {} stands for the"
                    + " machine. With {group}, {id} or {port}, brokers are restarted one by one. With -, the roll"
                    + " exits when the next machines are drained; restart them yourself, and continue with --resume.")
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
            names = "--pending-restart",
            description = "Restart only where a broker waits for a restart to apply a setting of \"mqctl config set\".")
    private boolean pendingRestart;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            description =
                    "Restart up to N machines together, as far as every group and the quorum survive that. Default: 1.")
    private int parallel = 1;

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
    private Duration settle = StaleRoutes.DEFAULT_SETTLE;

    @Option(
            names = "--allow-downtime",
            description =
                    "Continue even if a single restart ends a group's writes, or costs the controllers' majority.")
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

    @Override
    public Integer call() throws CallException {
        CommandTemplate template = new CommandTemplate(exec);
        if (resume && startOver) {
            throw new CallException(ExitCode.USAGE, "give either --resume or --start-over");
        } else if (!yes && !dryRun) {
            throw new CallException(
                    ExitCode.USAGE, "a roll restarts processes; add --yes to confirm, or --dry-run to preview");
        } else if (parallel < 1) {
            throw new CallException(ExitCode.USAGE, "--parallel must be at least 1");
        } else if (ofControllers && (parallel > 1 || pendingRestart)) {
            throw new CallException(
                    ExitCode.USAGE,
                    "--parallel and --pending-restart apply only to brokers; omit them with --controllers");
        }
        Controllers controllers = session().controllers();
        ClusterStatus status = ClusterStatus.ask(controllers);
        if (!status.isReached()) {
            throw new CallException(ExitCode.UNAVAILABLE, status.whyUnreached());
        }
        Path file = state == null ? defaultFile(status) : state;
        OnInterrupt.Work<Integer> work = () -> {
            RollProgress progress = progress(file);
            List<RollTarget> all = plan(controllers, status, template, progress);
            requireUnfinishedAmong(all, progress, file);
            Map<RollTarget, List<String>> commands = commands(all, template);
            commands.keySet().removeIf(progress::isDone);
            Preflight preflight = new Preflight(List.copyOf(commands.keySet()), progress, allowDowntime);
            if (dryRun) {
                return foresee(commands, preflight);
            }
            check(preflight);
            Roll.Options options = new Roll.Options(parallel, allowDowntime, atMost, settle);
            return roll(new Roll(session(), controllers, progress, all, options), commands, progress);
        };
        return dryRun ? work.run() : RollProgress.locked(file, work);
    }

    private boolean selects(String host) {
        return machines.isEmpty() || machines.stream().anyMatch(host::equalsIgnoreCase);
    }

    private List<RollTarget> plan(
            Controllers controllers, ClusterStatus status, CommandTemplate template, RollProgress progress)
            throws CallException {
        if (pendingRestart) {
            await(() -> BrokerTarget.checkSettingsReported(controllers, this::selects));
        }
        List<String> unknown = new ArrayList<>(machines);
        Predicate<String> hosts = host -> {
            unknown.removeIf(host::equalsIgnoreCase);
            return selects(host);
        };
        List<RollTarget> targets = ofControllers
                ? ControllerTarget.plan(controllers, status, hosts)
                : BrokerTarget.plan(
                        controllers,
                        new BrokerTarget.Scope(hosts, template.namesOneProcess(), pendingRestart, progress::has));
        if ((targets.isEmpty() && !pendingRestart) || !unknown.isEmpty()) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    "no " + kind() + " are registered"
                            + (unknown.isEmpty() ? "" : " on " + String.join(", ", unknown)));
        }
        return targets;
    }

    private Map<RollTarget, List<String>> commands(List<RollTarget> targets, CommandTemplate template)
            throws CallException {
        Map<RollTarget, List<String>> commands = new LinkedHashMap<>();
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
            commands.put(target, command);
        }
        return commands;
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
    private RollProgress progress(Path file) throws CallException {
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
        return progress;
    }

    private static void requireUnfinishedAmong(List<RollTarget> all, RollProgress progress, Path file)
            throws CallException {
        for (String name : progress.unfinished()) {
            if (all.stream().noneMatch(target -> target.name().equals(name))) {
                throw new CallException(
                        ExitCode.PRECONDITION,
                        "the unfinished roll stopped at " + name
                                + ", which this roll does not include; repeat its options, or undrain it and remove its line from "
                                + file);
            }
        }
    }

    private static Report report(String kind, Map<RollTarget, List<String>> commands) {
        return new Report(kind)
                .field(
                        "steps",
                        commands.entrySet().stream()
                                .map(step ->
                                        Report.object("target", step.getKey().name(), "command", step.getValue()))
                                .toList());
    }

    private int foresee(Map<RollTarget, List<String>> commands, Preflight preflight) throws CallException {
        List<String> obstacles = new ArrayList<>(preflight.obstacles());
        obstacles.addAll(preflight.objections());
        preflight.checkHealth().ifPresent(obstacles::add);
        Report report = report("RollForeseen", commands)
                .field("possible", obstacles.isEmpty())
                .field("obstacles", obstacles);
        commands.forEach(
                (target, command) -> report.line("would restart " + target.name() + ": " + String.join(" ", command)));
        if (commands.isEmpty() && pendingRestart) {
            report.line(NOTHING_PENDING);
        }
        obstacles.forEach(obstacle -> report.line("blocked: " + obstacle, Tone.BAD));
        session().print(report);
        return (obstacles.isEmpty() ? ExitCode.OK : ExitCode.PRECONDITION).number();
    }

    private void check(Preflight preflight) throws CallException {
        requireNone(preflight.obstacles());
        if (preflight.progress().unfinished().isEmpty()) {
            // A slave that only lags makes the leader object too, but is no reason to reject the roll.
            await(preflight::checkHealth);
            requireNone(preflight.objections());
        }
    }

    private int roll(Roll roll, Map<RollTarget, List<String>> commands, RollProgress progress) throws CallException {
        List<RollTarget> released = restart(roll, commands, progress);
        Report report = report("Roll", commands);
        commands.keySet().stream()
                .filter(progress::isDone)
                .forEach(target -> report.line("restarted: " + target.name()));
        if (!released.isEmpty()) {
            List<String> hosts = released.stream()
                    .map(target -> target.placeholders().get("host"))
                    .toList();
            session()
                    .print(report.field("next", hosts.getFirst())
                            .field("nextMachines", hosts)
                            .line("restart " + String.join(", ", hosts)
                                    + " now, and repeat the command with --resume"));
            return ExitCode.OK.number();
        }
        List<String> failures = List.of();
        if (progress.isEmpty()) {
            report.line(NOTHING_PENDING);
        } else if (!ofControllers && !noBalance) {
            Balancer.Result balanced = new Balancer(session(), false).balance("");
            failures = balanced.failures();
            report.line("balanced: " + Plural.count(balanced.moved(), "master") + " moved");
            failures.forEach(failure -> report.line(failure + "; run mqctl balance --yes", Tone.WARNING));
        }
        progress.delete();
        session().print(report.field("balanceFailures", failures));
        return (failures.isEmpty() ? ExitCode.OK : ExitCode.FAILED).number();
    }

    private static void requireNone(List<String> obstacles) throws CallException {
        if (!obstacles.isEmpty()) {
            throw new CallException(
                    ExitCode.PRECONDITION,
                    obstacles.getFirst() + (obstacles.size() > 1 ? "; --dry-run lists all obstacles" : ""));
        }
    }

    private void await(Waiting.Step step) throws CallException {
        session().waiting().until(Waiting.patiently(step), atMost, "nothing was changed");
    }

    /** Returns the targets that the caller must restart now. */
    private List<RollTarget> restart(Roll roll, Map<RollTarget, List<String>> commands, RollProgress progress)
            throws CallException {
        Supplier<String> drained = () -> String.join(", ", progress.unfinished());
        Supplier<String> advice = () -> progress.isEmpty()
                ? "nothing was changed"
                : (drained.get().isEmpty() ? "" : drained.get() + " may still be drained; ")
                        + "to continue, repeat the command with --resume";
        try {
            return session().onInterrupt().during(advice, () -> {
                if (exec.equals(BY_CALLER)) {
                    return roll.release();
                }
                roll.run(commands);
                return List.of();
            });
        } catch (CallException e) {
            throw new CallException(
                    ExitCode.FAILED,
                    "the roll stopped" + (drained.get().isEmpty() ? "" : " at " + drained.get()) + ": " + e.getMessage()
                            + "; " + advice.get());
        }
    }
}
