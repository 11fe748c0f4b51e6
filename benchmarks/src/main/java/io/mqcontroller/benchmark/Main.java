package io.mqcontroller.benchmark;

import io.mqcontroller.it.controller.ControllerKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Ours beside both types of Apache's. */
@Command(
        name = "benchmarks/run",
        sortOptions = false,
        usageHelpAutoWidth = true,
        description =
                "Measures our controllers beside both types of Apache's and prints a Markdown table. Values in lists"
                        + " are separated by commas.")
public final class Main implements Callable<Integer> {
    /** With a single turn, the first kind would share its warm-up with the load generator's JIT compiler, and the others not. */
    private static final int WARM_UP_TURNS = 2;

    private final Measurements measurements = new Measurements();
    private final Map<ControllerKind, Target> targets = new EnumMap<>(ControllerKind.class);
    private final Map<ControllerKind, Running> running = new EnumMap<>(ControllerKind.class);
    private final Map<ControllerKind, String> failures = new EnumMap<>(ControllerKind.class);

    @Option(
            names = "--kinds",
            split = ",",
            defaultValue = "OURS,APACHE_DLEDGER,APACHE_JRAFT",
            description = "Whose controllers: ${DEFAULT-VALUE}.")
    private List<ControllerKind> kinds;

    @Option(names = "--rounds", defaultValue = "3", description = "Rounds of each phase: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "5", description = "Seconds of each round: ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "40",
            description = "Seconds of each kind of load before it counts, for a JVM is many times slower while it still"
                    + " compiles: ${DEFAULT-VALUE}.")
    private double warmUpSeconds;

    @Option(
            names = "--phases",
            split = ",",
            defaultValue = "load,failover,restart",
            description = "What is measured, of ${COMPLETION-CANDIDATES}: ${DEFAULT-VALUE}.")
    private List<Phase> phases;

    @Option(
            names = "--loads",
            split = ",",
            defaultValue = "changes,serial,reads,heartbeats,registrations",
            description =
                    "Loads of the phase load: ${DEFAULT-VALUE}. The first two change SyncStateSets, with 64 callers and with one.")
    private List<ControllerLoad.Load> loads;

    @Option(
            names = "--groups",
            defaultValue = "100000",
            description = "Groups of two replicas in the phase size: ${DEFAULT-VALUE}.")
    private int groups;

    @Option(
            names = "--heartbeat",
            paramLabel = "MS",
            defaultValue = "1000",
            description = "Time from one heartbeat of an agent to the next in the phase size: ${DEFAULT-VALUE}.")
    private long heartbeatMs;

    @Option(
            names = "--config",
            paramLabel = "KEY=VALUE",
            description = "A key of the controllers' configuration, for ours; may be repeated. On a machine that others"
                    + " use as well, raftElectionTimeoutMs=5000 keeps the leader.")
    private Map<String, String> configuration = Map.of();

    @Option(
            names = "--out",
            defaultValue = "benchmarks/target/benchmark.md",
            description = "A file for the table: ${DEFAULT-VALUE}.")
    private Path out;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this.")
    @SuppressWarnings("unused") // picocli's
    private boolean help;

    /** What is measured. */
    enum Phase {
        LOAD,
        WARMING,
        FAILOVER,
        RESTART,
        LEADER,
        SIZE,
        INTERFACES,
        MQADMIN;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private Main() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new Main()).execute(args));
    }

    @Override
    public Integer call() throws IOException {
        Interfaces interfaces = new Interfaces(rounds);
        inTurn(kinds, kind -> measureAlone(kind, interfaces));
        if (!Collections.disjoint(phases, List.of(Phase.LOAD, Phase.FAILOVER, Phase.RESTART))) {
            try {
                measureSideBySide();
            } finally {
                inTurn(kinds, this::stop);
            }
        }
        String table = "Three controllers and the load on one machine of "
                + Runtime.getRuntime().availableProcessors() + " processors; " + rounds + " rounds of " + seconds
                + " s a phase, after " + warmUpSeconds
                + " s of each load. CPU is that of all three controllers together.\n\n" + measurements.markdown()
                + interfaces.markdown() + String.join("", failures.values());
        System.out.println(table);
        Files.createDirectories(out.toAbsolutePath().getParent());
        Files.writeString(out, table);
        return failures.isEmpty() ? 0 : 1;
    }

    private void measureAlone(ControllerKind kind, Interfaces interfaces) throws Exception {
        if (phases.contains(Phase.WARMING)) {
            Warming.measure(kind, configuration, measurements);
        }
        if (phases.contains(Phase.SIZE) && kind == ControllerKind.OURS) {
            Size.measure(groups, heartbeatMs, measurements);
        }
        if (phases.contains(Phase.LEADER)) {
            LeaderLoss.measure(kind, configuration, rounds, measurements);
        }
        if (phases.contains(Phase.INTERFACES) && kind == ControllerKind.OURS) {
            interfaces.timeControllers(configuration);
        }
        if (phases.contains(Phase.MQADMIN) && kind == ControllerKind.OURS) {
            interfaces.timeBrokers();
        }
    }

    private void measureSideBySide() {
        inTurn(kinds, kind -> targets.put(kind, Target.start(kind, configuration)));
        // Only now, because the start of one kind can starve another into electing a new leader.
        inTurn(kinds, kind -> {
            Target target = targets.get(kind);
            target.awaitReady();
            BrokerCalls calls = new BrokerCalls(target.leader());
            running.put(kind, new Running(calls, new ControllerLoad(target, calls, measurements, seconds)));
        });
        if (phases.contains(Phase.LOAD)) {
            inTurn(kinds, kind -> running.get(kind).load().registerOwned());
            loads.forEach(this::alternate);
        }
        inTurn(kinds, kind -> {
            BrokerCalls calls = running.get(kind).calls();
            if (phases.contains(Phase.FAILOVER)) {
                MassFailover.measure(targets.get(kind), calls, measurements);
            }
            if (phases.contains(Phase.RESTART)) {
                Restart.measure(targets.get(kind), calls, measurements);
            }
            stop(kind);
        });
    }

    /** The kinds take turns, in reverse order each time, so that a change in the machine's speed affects all of them. */
    private void alternate(ControllerLoad.Load load) {
        List<ControllerKind> order = kinds;
        for (int turn = 0; turn < WARM_UP_TURNS; turn++) {
            inTurn(order, kind -> running.get(kind).load().warmUp(load, warmUpSeconds / WARM_UP_TURNS));
            order = order.reversed();
        }
        for (int round = 0; round < rounds; round++) {
            inTurn(order, kind -> running.get(kind).load().measure(load));
            order = order.reversed();
        }
    }

    /** Runs a step for each kind that has not failed. The table keeps the figures before a failure, and names the failure. */
    private void inTurn(List<ControllerKind> order, Step step) {
        for (ControllerKind kind : order) {
            try {
                if (!failures.containsKey(kind)) {
                    step.run(kind);
                }
            } catch (Exception e) {
                failures.put(kind, "\n" + kind + " broke off: " + e + "\n");
                e.printStackTrace();
                stop(kind);
            }
        }
    }

    private void stop(ControllerKind kind) {
        Optional.ofNullable(running.remove(kind)).map(Running::calls).ifPresent(BrokerCalls::close);
        Optional.ofNullable(targets.remove(kind)).ifPresent(Target::close);
    }

    private interface Step {
        void run(ControllerKind kind) throws Exception;
    }

    private record Running(BrokerCalls calls, ControllerLoad load) {}
}
