package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.AgedStore;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.check.NothingAcknowledgedIsLost;
import io.mqcontroller.it.client.ClientCrowd;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.history.Stored;
import io.mqcontroller.it.process.Placement;
import io.mqcontroller.it.process.ProcessLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs {@code benchmarks/failover compare}: starts one cluster per system, size and rate, measures the events, and prints the tables. */
@Command(
        name = "benchmarks/failover compare",
        sortOptions = false,
        usageHelpAutoWidth = true,
        description =
                "Measures the pause and the failed sends of a default producer, and a consumer's delay, on three replicas with"
                        + " conf/broker-safe.conf. Prints each run, and Markdown tables at the end, also when interrupted."
                        + " Values in lists are separated by commas.")
public final class FailoverComparison implements Callable<Integer> {
    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "SYSTEM",
            description = "Of ${COMPLETION-CANDIDATES}; all by default.")
    private List<ComparedSystem> systems = List.of(ComparedSystem.values());

    @Option(
            names = "--events",
            split = ",",
            paramLabel = "EVENT",
            description = "Of ${COMPLETION-CANDIDATES}; all by default. The partition needs root.")
    private List<ComparedEvent> events = List.of(ComparedEvent.values());

    @Option(
            names = "--sizes",
            split = ",",
            paramLabel = "SIZE",
            description =
                    "Of ${COMPLETION-CANDIDATES}; new by default. The others need root, and leave out DLedger mode.")
    private List<ComparedSize> sizes = List.of(ComparedSize.NEW);

    @Option(names = "--clients", description = "The clients of the crowd, in place of the size's own number.")
    private @Nullable Integer crowdSize;

    @Option(
            names = "--rate",
            split = ",",
            paramLabel = "RATE",
            description = "Sends a second of the default producer; 20 by default.")
    private List<Integer> rates = List.of(20);

    @Option(
            names = "--jvm",
            paramLabel = "OPTIONS",
            description =
                    "The JVM options of brokers in controller mode, in place of a small heap without the optimizing compiler.")
    private @Nullable String jvmOptions;

    @Option(names = "--runs", description = "Runs of each event: ${DEFAULT-VALUE}.")
    private int runs = 5;

    @Option(names = "--minutes", description = "No run begins later after a system's start: ${DEFAULT-VALUE}.")
    private double minutes = 600;

    @Option(names = "--secured", description = "Secures our cluster with mqctl security init. The others stay open.")
    private boolean secured;

    @Option(
            names = "--config",
            paramLabel = "KEY=VALUE",
            description = "A key of the brokers' configuration; may be repeated.")
    private Map<String, String> configuration = Map.of();

    @Option(
            names = "--class-archives",
            description = "Shortens the brokers' restarts with class-data archives, which are created once per build.")
    private boolean classArchives;

    @Option(names = "--logs", paramLabel = "DIRECTORY", description = "Keeps the logs of all processes there.")
    private @Nullable Path logs;

    @Option(names = "--out", description = "A file for the tables: ${DEFAULT-VALUE}.")
    private Path out = Path.of("benchmarks/target/failover-compare.md");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this.")
    @SuppressWarnings("unused") // picocli's
    private boolean help;

    private @Nullable ReplicaGroup running;
    private volatile boolean exiting;

    private FailoverComparison() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new FailoverComparison()).execute(args));
    }

    /** The exit code: 1 if a system could not be measured, or lost an acknowledged message. */
    @Override
    public Integer call() throws IOException, InterruptedException {
        if (runs < 1
                || rates.stream().anyMatch(rate -> rate < 1)
                || minutes <= 0
                || systems.isEmpty()
                || events.isEmpty()) {
            System.err.println(
                    "nothing to measure: give --runs, --rate and --minutes above 0, and at least one system and event");
            return CommandLine.ExitCode.USAGE;
        }
        Files.createDirectories(out.toAbsolutePath().getParent());
        if (classArchives) {
            StartupArchives.use();
        }
        DisruptionTable table = new DisruptionTable();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> finish(table)));
        boolean passed = true;
        try (Network network = events.contains(ComparedEvent.SLAVE_PARTITIONED) ? Network.open() : null) {
            for (ComparedSystem system : EnumSet.copyOf(systems)) {
                for (ComparedSize size : EnumSet.copyOf(sizes)) {
                    if (system != ComparedSystem.DLEDGER || size == ComparedSize.NEW) {
                        for (int rate : rates) {
                            passed &= !exiting && attempt(new Column(system, size, rate), network, table);
                        }
                    }
                }
            }
        }
        return passed ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    /** The next column has a cluster of its own, so it can run after a failure. */
    private boolean attempt(Column column, @Nullable Network network, DisruptionTable table)
            throws InterruptedException {
        try {
            return measure(column, network, table);
        } catch (IOException | RuntimeException | AssertionError e) {
            if (!exiting) {
                e.printStackTrace();
                table.remark(
                        column,
                        "incomplete and not verified: "
                                + e.toString().lines().findFirst().orElse(""));
            }
            return false;
        } finally {
            closeGroup();
        }
    }

    /** Returns whether every acknowledged message could be read afterwards. */
    private boolean measure(Column column, @Nullable Network network, DisruptionTable table)
            throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + (long) (minutes * 60e9);
        if (logs != null) {
            ProcessLogs.collectInto(logs.resolve(column.toString()));
        }
        if (network != null) {
            // The previous system may have failed during a partition.
            network.heal();
        }
        ReplicaGroup group = start(column, network == null ? Placement.LOCAL : network.hostForEach());
        synchronized (this) {
            running = group;
        }
        System.out.println(column + " runs in " + group.folder());
        group.prepare();
        boolean complete;
        try (PacedProducer producer = new PacedProducer(group, column.rate())) {
            int clients = Objects.requireNonNullElse(crowdSize, column.size().clients);
            try (ClientCrowd crowd =
                    clients <= 0 ? null : ClientCrowd.start(group.driver(), group.brokers(), clients)) {
                new EventRounds(column, group, producer, crowd, network, table)
                        .run(EnumSet.copyOf(events), runs, endNanos);
            }
            complete = verify(column, producer, table);
        }
        IdleUsage idle = IdleUsage.measure(group.brokers());
        table.addFigure(column, "idle CPU of a replica, % of a core", idle.percentOfCore());
        table.addFigure(column, "idle memory of a replica, MiB", idle.memoryMegabytes());
        return complete;
    }

    private boolean verify(Column column, PacedProducer producer, DisruptionTable table) {
        List<Stored> stored = producer.finishAndRead();
        List<Send> lost = NothingAcknowledgedIsLost.lost(producer.sends(), stored);
        lost.forEach(send -> System.out.println(NothingAcknowledgedIsLost.LOST + send));
        long acknowledged =
                producer.sends().stream().filter(Send::isAcknowledged).count();
        table.remark(
                column,
                lost.size() + " of " + acknowledged + " acknowledged messages lost"
                        + (secured && column.system() == ComparedSystem.OURS ? "; secured" : "")
                        + (configuration.isEmpty() ? "" : "; with " + configuration));
        return lost.isEmpty();
    }

    private ReplicaGroup start(Column column, Placement placement) {
        TestCluster.Builder builder = ReferenceCluster.recommended().placement(placement);
        Map<String, String> keys = new HashMap<>(configuration);
        keys.putIfAbsent("mappedFileSizeCommitLog", Integer.toString(AgedStore.LOG_FILE_BYTES));
        if (column.system() != ComparedSystem.OURS) {
            // An unmodified broker keeps a core busy until this first flush, which would disturb the next run.
            keys.putIfAbsent("transactionMetricFlushInterval", "500");
        }
        keys.forEach(builder::brokerKey);
        return switch (column.system()) {
            // Each run stands for an isolated fault, not for a flapping group.
            case OURS -> startControlled(builder.controllerKey("flappingBackoffMaxSeconds", "0"), column);
            case APACHE ->
                startControlled(builder.kind(ControllerKind.APACHE_DLEDGER).agents(0), column);
            case DLEDGER -> new DledgerGroup(placement, keys);
        };
    }

    private ReplicaGroup startControlled(TestCluster.Builder builder, Column column) {
        boolean ours = column.system() == ComparedSystem.OURS;
        Optional<AgedStore> store = column.size().store(System.currentTimeMillis());
        return new ControllerModeGroup(ReferenceCluster.start(builder, ours && secured, cluster -> {
            List<Broker> brokers = cluster.servers().brokers();
            store.ifPresent(aged -> aged.writeTo(brokers, ours ? 1 : 0));
            Optional.ofNullable(jvmOptions)
                    .ifPresent(options -> brokers.forEach(broker -> broker.useJvmOptions(options)));
            cluster.servers().heal();
        }));
    }

    private synchronized void closeGroup() {
        if (running != null) {
            running.close();
            running = null;
        }
    }

    private void finish(DisruptionTable table) {
        exiting = true;
        System.out.print("\n" + table.markdown());
        try {
            Files.writeString(out, table.markdown());
        } catch (IOException e) {
            System.err.println("cannot write the tables: " + e);
        }
        closeGroup();
    }
}
