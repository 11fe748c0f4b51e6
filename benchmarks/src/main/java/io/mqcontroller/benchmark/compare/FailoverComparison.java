package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.application.ReferenceCluster;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.process.Placement;
import io.mqcontroller.it.process.Product;
import io.mqcontroller.it.recovery.RecoveryMeter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs {@code benchmarks/failover compare}: starts a cluster of each system, lets them take turns at the events, and prints the tables. */
@Command(
        name = "benchmarks/failover compare",
        footer =
                "%nFor other measurements, see: benchmarks/failover --soak --help, --application --help, or --grpc --help",
        sortOptions = false,
        usageHelpAutoWidth = true,
        description =
                "Measures a producer's pause with its steps, the recovery time, the failed sends and a consumer's delay, on three"
                        + " replicas with conf/broker-safe.conf. The systems run together, and take turns. Prints each run, and"
                        + " Markdown tables at the end, also when interrupted. Values in lists are separated by commas.")
public final class FailoverComparison implements Callable<Integer> {
    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "SYSTEM",
            description = "Of ${COMPLETION-CANDIDATES}; ours and apache by default, or ours and beside with --beside.")
    private List<ComparedSystem> chosenSystems = List.of();

    @Option(
            names = "--beside",
            paramLabel = "DIRECTORY",
            description = "The build of the system beside: a release's unpacked archive, or a checkout that was built.")
    private @Nullable Path beside;

    @Option(
            names = "--events",
            split = ",",
            paramLabel = "EVENT",
            description =
                    "Of ${COMPLETION-CANDIDATES}, in the order of a round; by default those from slave-hangs to master-hangs. Partitions and lost"
                            + " machines need root, and large-master-killed needs 14 GiB of memory for each system.")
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

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private ClientOptions clients = new ClientOptions();

    @Mixin
    private RoundOptions rounds = new RoundOptions();

    @Option(names = "--idle", description = "Also measures what replicas without clients use.")
    private boolean idle;

    @Option(names = "--out", description = "A file for the tables: ${DEFAULT-VALUE}.")
    private Path out = Path.of("benchmarks/target/failover-compare.md");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this.")
    @SuppressWarnings("unused") // picocli's
    private boolean help;

    private final DisruptionTable table = new DisruptionTable();
    private final Map<ComparedSystem, ReplicaGroup> running = new ConcurrentSkipListMap<>();
    private volatile ComparedSize size = ComparedSize.NEW;
    private volatile boolean passed = true;
    private volatile boolean exiting;

    private FailoverComparison() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new FailoverComparison()).execute(args));
    }

    /** The exit code: 1 if a system could not be measured, or if brokers with the agent lost an acknowledged message. */
    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<String> problem = findProblem();
        if (problem.isPresent()) {
            System.err.println(problem.get());
            return CommandLine.ExitCode.USAGE;
        }
        List<RecoveryMeter.Clients> loads = clients.loads();
        Files.createDirectories(out.toAbsolutePath().getParent());
        Runtime.getRuntime().addShutdownHook(new Thread(this::finish));
        try (Network network = hasPartitions() || losesMachines() ? Network.open() : null) {
            for (ComparedSize next : EnumSet.copyOf(sizes)) {
                size = next;
                for (RecoveryMeter.Clients load : loads) {
                    if (!exiting) {
                        measure(load, network);
                    }
                }
                closeAll();
            }
        }
        return passed ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    private Optional<String> findProblem() throws IOException {
        if (rounds.runs < 1 || rounds.minutes <= 0 || !clients.areValid() || events.isEmpty() || sizes.isEmpty()) {
            return Optional.of(
                    "nothing to measure: give --runs, --rate, --callers and --minutes above 0, and at least one event and size");
        }
        if (cluster.controllers < 1
                || (cluster.controllers != 3 && events.stream().anyMatch(ComparedEvent::needsControllers))) {
            return Optional.of("give --controllers above 0, and 3 for an event that involves them");
        }
        if (systems().contains(ComparedSystem.BESIDE) != (beside != null)) {
            return Optional.of("the system beside and --beside DIRECTORY belong together: give both or neither");
        }
        if (beside != null && !Files.exists(beside.resolve("bin/mqbroker"))) {
            return Optional.of(beside + " has no bin/mqbroker: give --beside a release's directory, or a checkout");
        }
        if (losesMachines() && hasPartitions()) {
            return Optional.of(
                    "a lost machine needs the controllers on the brokers' hosts: measure partitions separately");
        }
        if (hasLargeMaster()
                && (systems().contains(ComparedSystem.DLEDGER) || !sizes.equals(List.of(ComparedSize.NEW)))) {
            return Optional.of("large-master-killed writes a store of its own: leave out dledger and --sizes");
        }
        if (hasLargeMaster() && !LargeMaster.fitsIntoMemory(systems().size())) {
            return Optional.of(
                    "large-master-killed needs 14 GiB of available memory for each system: give fewer --systems");
        }
        return Optional.empty();
    }

    private Set<ComparedSystem> systems() {
        return chosenSystems.isEmpty()
                ? EnumSet.of(ComparedSystem.OURS, beside == null ? ComparedSystem.APACHE : ComparedSystem.BESIDE)
                : EnumSet.copyOf(chosenSystems);
    }

    private boolean hasPartitions() {
        return events.stream().anyMatch(ComparedEvent::isPartition);
    }

    private boolean losesMachines() {
        return events.stream().anyMatch(ComparedEvent::losesMachine);
    }

    private boolean hasLargeMaster() {
        return events.contains(ComparedEvent.LARGE_MASTER_KILLED);
    }

    private void measure(RecoveryMeter.Clients load, @Nullable Network network) throws InterruptedException {
        startMissingClusters(load, network);
        List<Contender> contenders = new ArrayList<>();
        running.forEach((system, group) -> {
            Column column = column(system, load);
            PauseLog pauseLog = new PauseLog(column, group, cluster.logs().map(logs -> logs.resolve("pauses")));
            contenders.add(
                    new Contender(column, group, load, new EventCauses(group, network), pauseLog, rounds, table));
        });
        EventRounds turns = new EventRounds(contenders, rounds, (contender, failure) -> {
            contender.close();
            giveUp(contender.column(), failure);
            if (network != null) {
                network.heal();
            }
        });
        turns.concurrently(contender -> contender.open(Objects.requireNonNullElse(crowdSize, size.clients)));
        turns.run(new LinkedHashSet<>(events));
        turns.concurrently(contender -> verify(contender, load));
        if (idle) {
            turns.concurrently(contender -> contender.restoreFor(ComparedEvent.PRODUCER_STARTS));
            turns.inTurn(contender -> ReplicaUsage.measure(
                    contender.group(), "idle", (row, value) -> table.addFigure(contender.column(), row, value)));
        }
    }

    private Column column(ComparedSystem system, RecoveryMeter.Clients load) {
        return new Column(system, size, load.rate(), load.release());
    }

    /** A cluster serves all loads of its size, unless it fails. */
    private void startMissingClusters(RecoveryMeter.Clients load, @Nullable Network network)
            throws InterruptedException {
        List<Thread> starts = systems().stream()
                .filter(system -> !running.containsKey(system))
                .filter(system -> system != ComparedSystem.DLEDGER || size == ComparedSize.NEW)
                .map(system -> Thread.ofPlatform()
                        .uncaughtExceptionHandler((_, failure) -> giveUp(column(system, load), failure))
                        .start(() -> {
                            ReplicaGroup group = create(system, placement(system, network));
                            running.put(system, group);
                            if (group instanceof ControllerModeGroup controlled) {
                                complete(controlled.cluster());
                            }
                            group.prepare();
                            Contender.print(system + " runs in " + group.folder());
                        }))
                .toList();
        for (Thread start : starts) {
            start.join();
        }
    }

    /** Each system has hosts of its own. */
    private Placement placement(ComparedSystem system, @Nullable Network network) {
        if (network == null) {
            return Placement.LOCAL;
        }
        return losesMachines() ? network.threeMachines(system + "-") : process -> network.host(system + "-" + process);
    }

    private ReplicaGroup create(ComparedSystem system, Placement placement) {
        if (system == ComparedSystem.DLEDGER) {
            return cluster.dledger(placement);
        }
        TestCluster.Builder builder = cluster.builder(system).placement(placement);
        if (hasLargeMaster()) {
            LargeMaster.configure(builder);
        }
        Product product =
                system == ComparedSystem.BESIDE ? new Product(Objects.requireNonNull(beside)) : Product.underTest();
        return cluster.create(builder, product);
    }

    /** Adds what the events and the size need before the first start. */
    private void complete(ReferenceCluster created) {
        if (losesMachines()) {
            created.addNameServerBesideEachBroker();
        }
        if (hasLargeMaster()) {
            LargeMaster.writeStores(created.servers());
        }
        size.store(System.currentTimeMillis())
                .ifPresent(aged -> created.servers().brokers().forEach(broker -> broker.beginWith(aged)));
    }

    /** Unmodified brokers are known to lose messages, which is a result and no failure of the benchmark. */
    private void verify(Contender contender, RecoveryMeter.Clients load) {
        Column column = contender.column();
        List<Send> lost = contender.finishAndFindLost();
        lost.forEach(send -> System.out.println(column + " acknowledged and lost: " + send));
        table.remark(
                column,
                lost.size() + " of " + contender.acknowledged() + " acknowledged messages lost"
                        + cluster.describe(column.system())
                        + (load.settings().isEmpty() ? "" : "; clients with " + load.settings()));
        if (!lost.isEmpty() && column.system().hasAgents()) {
            passed = false;
        }
    }

    /** The other systems continue, and the next load gets a new cluster. */
    private void giveUp(Column column, Throwable failure) {
        passed = false;
        if (!exiting) {
            failure.printStackTrace();
            table.remark(
                    column,
                    "incomplete and not verified: "
                            + failure.toString().lines().findFirst().orElse(""));
        }
        close(column.system());
    }

    private synchronized void close(ComparedSystem system) {
        ReplicaGroup group = running.remove(system);
        if (group != null) {
            cluster.close(group, system + "-" + size);
        }
    }

    private void closeAll() {
        systems().forEach(this::close);
    }

    private void finish() {
        exiting = true;
        System.out.print("\n" + table.markdown());
        try {
            Files.writeString(out, table.markdown());
        } catch (IOException e) {
            System.err.println("cannot write the tables: " + e);
        }
        closeAll();
    }
}
