package io.mqcontroller.benchmark.compare;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.ControllerKind;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Placement;
import io.mqcontroller.it.process.ProcessLogs;
import io.mqcontroller.it.process.Product;
import io.mqcontroller.it.recovery.RecoveryMeter;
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

/** Runs {@code benchmarks/failover compare}: starts one cluster per system and size, measures the events, and prints the tables. */
@Command(
        name = "benchmarks/failover compare",
        footer = "%nFor other clients, see: benchmarks/failover --application --help, or --grpc --help",
        sortOptions = false,
        usageHelpAutoWidth = true,
        description =
                "Measures the pause, the recovery time and the failed sends of a default producer, and a consumer's delay, on three replicas with"
                        + " conf/broker-safe.conf. Prints each run, and Markdown tables at the end, also when interrupted."
                        + " Values in lists are separated by commas.")
public final class FailoverComparison implements Callable<Integer> {
    /** Gives RocketMQ the agent's timeouts, and lets a new master write alone, because its slaves join late or never. */
    private static final Map<String, String> APACHES_BEST = Map.of(
            "minInSyncReplicas", "1",
            "brokerHeartbeatInterval", "500",
            "controllerHeartBeatTimeoutMills", "2000",
            "haSendHeartbeatInterval", "500",
            "haMaxTimeSlaveNotCatchup", "2000",
            "checkSyncStateSetPeriod", "500",
            "syncBrokerMetadataPeriod", "1000");

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "SYSTEM",
            description = "Of ${COMPLETION-CANDIDATES}; all but unmodified by default.")
    private List<ComparedSystem> systems = List.of(ComparedSystem.OURS, ComparedSystem.APACHE, ComparedSystem.DLEDGER);

    @Option(
            names = "--events",
            split = ",",
            paramLabel = "EVENT",
            description =
                    "Of ${COMPLETION-CANDIDATES}; by default those from slave-hangs to master-hangs. Partitions and lost machines need root.")
    private List<ComparedEvent> events =
            List.copyOf(EnumSet.range(ComparedEvent.SLAVE_HANGS, ComparedEvent.MASTER_HANGS));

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
                    "The JVM options of brokers in controller mode, in place of the launcher's heap and collector.")
    private @Nullable String jvmOptions;

    @Option(
            names = "--client-release",
            split = ",",
            paramLabel = "RELEASE",
            description = "Of RocketMQ's client, such as 4.9.7 or 5.3.3; the newest by default.")
    private List<String> releases = List.of(Checkout.NEWEST_RELEASE);

    @Option(
            names = "--client-setting",
            paramLabel = "NAME=VALUE",
            description = "A property of the producer and the consumer, such as sendMsgTimeout; may be repeated."
                    + " A name with a dot is a system property.")
    private Map<String, String> clientSettings = Map.of();

    @Option(names = "--callers", description = "The most synchronous sends in flight: ${DEFAULT-VALUE}.")
    private int callers = RecoveryMeter.CALLERS;

    @CommandLine.Mixin
    private RoundOptions rounds = new RoundOptions();

    @Option(
            names = "--product",
            paramLabel = "DIRECTORY",
            description = "Measures another release instead: its unpacked archive, or a checkout that was built.")
    private @Nullable Path product;

    @Option(names = "--idle", description = "Also measures the CPU and the memory of idle replicas.")
    private boolean idle;

    @Option(names = "--minutes", description = "No run begins later after a load's start: ${DEFAULT-VALUE}.")
    private double minutes = 600;

    @Option(
            names = "--secured",
            description = "Secures the clusters of our controllers with mqctl security init. The others stay open.")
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
        if (rounds.runs < 1
                || callers < 1
                || rates.stream().anyMatch(rate -> rate < 1)
                || minutes <= 0
                || systems.isEmpty()
                || events.isEmpty()) {
            System.err.println(
                    "nothing to measure: give --runs, --rate, --callers and --minutes above 0, and at least one system and event");
            return CommandLine.ExitCode.USAGE;
        }
        boolean partitions = events.stream().anyMatch(ComparedEvent::isPartition);
        if (losesMachines()
                && (partitions
                        || !EnumSet.of(ComparedSystem.OURS, ComparedSystem.UNMODIFIED)
                                .containsAll(systems))) {
            System.err.println(
                    "a lost machine needs our controllers on the brokers' hosts: give --systems ours, and measure partitions separately");
            return CommandLine.ExitCode.USAGE;
        }
        releases.forEach(Checkout::rocketMqJars);
        Files.createDirectories(out.toAbsolutePath().getParent());
        if (product != null) {
            System.setProperty(Product.PROPERTY, product.toAbsolutePath().toString());
        }
        if (classArchives) {
            StartupArchives.use();
        }
        DisruptionTable table = new DisruptionTable();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> finish(table)));
        boolean passed = true;
        try (Network network = partitions || losesMachines() ? Network.open() : null) {
            for (ComparedSystem system : EnumSet.copyOf(systems)) {
                for (ComparedSize size : EnumSet.copyOf(sizes)) {
                    if (system != ComparedSystem.DLEDGER || size == ComparedSize.NEW) {
                        passed &= measureLoads(system, size, network, table);
                    }
                }
            }
        }
        return passed ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private boolean losesMachines() {
        return events.stream().anyMatch(ComparedEvent::losesMachine);
    }

    private boolean measureLoads(
            ComparedSystem system, ComparedSize size, @Nullable Network network, DisruptionTable table)
            throws InterruptedException {
        boolean passed = true;
        for (String release : releases) {
            for (int rate : rates) {
                passed &= !exiting && attempt(new Column(system, size, rate, release), network, table);
            }
        }
        closeGroup();
        return passed;
    }

    /** After a failure, the next column gets a new cluster. */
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
            closeGroup();
            return false;
        }
    }

    /** Returns whether every acknowledged message could be read afterwards. */
    private boolean measure(Column column, @Nullable Network network, DisruptionTable table)
            throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + (long) (minutes * 60e9);
        ReplicaGroup group = runningGroup(column, network);
        RecoveryMeter.Clients application =
                new RecoveryMeter.Clients(column.client(), column.rate(), callers, clientSettings);
        group.onLoad(column.toString());
        boolean complete;
        try (RecoveryMeter load = new RecoveryMeter(group.driver(), column.toString(), group.brokers(), application)) {
            int clients = Objects.requireNonNullElse(crowdSize, column.size().clients);
            try (Load crowd = clients <= 0 ? null : Load.startCrowd(group.driver(), group.brokers(), clients)) {
                new EventRounds(column, group, load, crowd, network, rounds, table)
                        .run(EnumSet.copyOf(events), endNanos);
            }
            complete = verify(column, load, table);
        }
        if (idle) {
            IdleUsage usage = IdleUsage.measure(group.brokers());
            table.addFigure(column, "idle CPU of a replica, % of a core", usage.percentOfCore());
            table.addFigure(column, "idle memory of a replica, MiB", usage.memoryMegabytes());
        }
        return complete;
    }

    private ReplicaGroup runningGroup(Column column, @Nullable Network network) {
        synchronized (this) {
            if (running != null) {
                return running;
            }
        }
        if (logs != null) {
            ProcessLogs.collectInto(logs.resolve(column.system() + "-" + column.size()));
        }
        Placement placement = Placement.LOCAL;
        if (network != null) {
            // The previous system may have failed during a partition.
            network.heal();
            placement = losesMachines() ? network.threeMachines() : network.hostForEach();
        }
        ReplicaGroup group = start(column, placement);
        synchronized (this) {
            running = group;
        }
        System.out.println(column + " runs in " + group.folder());
        group.prepare();
        return group;
    }

    private boolean verify(Column column, RecoveryMeter load, DisruptionTable table) {
        List<Send> lost = load.finishAndFindLost();
        lost.forEach(send -> System.out.println("acknowledged and gone: " + send));
        int acknowledged = load.acknowledged().size();
        table.remark(
                column,
                lost.size() + " of " + acknowledged + " acknowledged messages lost"
                        + (isSecured(column) ? "; secured" : "")
                        + (rounds.secondPromotions ? "; second promotions" : "")
                        + (clientSettings.isEmpty() ? "" : "; clients with " + clientSettings)
                        + (configuration.isEmpty() ? "" : "; with " + configuration));
        return lost.isEmpty();
    }

    private ReplicaGroup start(Column column, Placement placement) {
        TestCluster.Builder builder = ReferenceCluster.recommended()
                .explicitDurability(2)
                .emptyStores()
                .launcherJvms()
                .placement(placement);
        Optional.ofNullable(jvmOptions).ifPresent(builder::brokerJvm);
        Map<String, String> keys = new HashMap<>(configuration);
        keys.putIfAbsent("mappedFileSizeCommitLog", Integer.toString(AgedStore.LOG_FILE_BYTES));
        if (column.system() != ComparedSystem.OURS) {
            // An unmodified broker keeps a core busy until this first flush, which would disturb the next run.
            keys.putIfAbsent("transactionMetricFlushInterval", "500");
        }
        if (column.system() == ComparedSystem.APACHE) {
            APACHES_BEST.forEach(keys::putIfAbsent);
        }
        keys.forEach(builder::brokerKey);
        return switch (column.system()) {
            // Each run stands for an isolated fault, not for a flapping group.
            case OURS -> startControlled(builder.controllerKey("flappingBackoffMaxSeconds", "0"), column);
            case UNMODIFIED ->
                startControlled(
                        builder.controllerKey("flappingBackoffMaxSeconds", "0").agents(0), column);
            case APACHE ->
                startControlled(
                        builder.kind(ControllerKind.APACHE_DLEDGER)
                                .controllerKey("scanNotActiveBrokerInterval", "500")
                                .agents(0),
                        column);
            case DLEDGER -> new DledgerGroup(placement, keys);
        };
    }

    private ReplicaGroup startControlled(TestCluster.Builder builder, Column column) {
        Optional<AgedStore> store = column.size().store(System.currentTimeMillis());
        return new ControllerModeGroup(ReferenceCluster.start(builder, isSecured(column), cluster -> {
            List<Broker> brokers = cluster.servers().brokers();
            if (losesMachines()) {
                cluster.addNameServerBesideEachBroker();
            }
            store.ifPresent(aged -> brokers.forEach(broker -> broker.beginWith(aged)));
            cluster.servers().heal();
        }));
    }

    private boolean isSecured(Column column) {
        return secured && (column.system() == ComparedSystem.OURS || column.system() == ComparedSystem.UNMODIFIED);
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
