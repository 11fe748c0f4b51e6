package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.controller.GroupView;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Product;
import io.mqcontroller.it.recovery.Disruption;
import io.mqcontroller.it.recovery.RecoveryMeter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs {@code benchmarks/failover --soak}: checks that a group without a fault keeps its master, also on a busy machine. */
@Command(
        name = "benchmarks/failover --soak",
        sortOptions = false,
        usageHelpAutoWidth = true,
        description =
                "Runs three replicas with the agent under load, causes no fault, and prints the elections, evictions and"
                        + " failed sends after each minute. Exits with 1 if a master was elected, or an acknowledged message lost.")
public final class Soak implements Callable<Integer> {
    @Option(names = "--minutes", description = "The length of the load: ${DEFAULT-VALUE}.")
    private int minutes = 60;

    @Option(names = "--hogs", description = "Processes that each keep a core busy meanwhile: ${DEFAULT-VALUE}.")
    private int hogs;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private ClientOptions clients = new ClientOptions();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this.")
    @SuppressWarnings("unused") // picocli's
    private boolean help;

    private final AtomicBoolean closed = new AtomicBoolean();

    private Soak() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new Soak()).execute(args));
    }

    /** Counts from the epochs, so that nothing between two polls is missed. An eviction and the readmission each raise the set's. */
    record Changes(int elections, int evictions) {
        static Changes between(GroupView first, GroupView now) {
            int elections = now.masterEpoch() - first.masterEpoch();
            return new Changes(elections, Math.max(0, now.setEpoch() - first.setEpoch() - elections + 1) / 2);
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        if (minutes < 1
                || hogs < 0
                || cluster.controllers < 1
                || !clients.areValid()
                || clients.loads().size() > 1) {
            System.err.println(
                    "nothing to soak: give --minutes, --controllers and --callers above 0, one --rate, and one --client-release");
            return CommandLine.ExitCode.USAGE;
        }
        RecoveryMeter.Clients application = clients.loads().getFirst();
        ControllerModeGroup group = cluster.create(cluster.builder(ComparedSystem.OURS), Product.underTest());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> close(group)));
        group.prepare();
        Contender.print("the cluster runs in " + group.folder());
        try (RecoveryMeter load = new RecoveryMeter(group.driver(), "soak", group.brokers(), application)) {
            load.ensureSteady();
            boolean kept = soak(group, load).elections == 0;
            int lost = load.finishAndFindLost().size();
            Contender.print(lost + " of " + load.acknowledged().size() + " acknowledged messages lost"
                    + cluster.describe(ComparedSystem.OURS));
            return kept && lost == 0 ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
        } finally {
            close(group);
        }
    }

    private Changes soak(ControllerModeGroup group, RecoveryMeter load) throws InterruptedException {
        TestCluster servers = group.cluster().servers();
        GroupView first = servers.awaitAllInSync();
        long earlierLeaders = leaders(servers);
        List<ManagedProcess> busy = IntStream.range(0, hogs)
                .mapToObj(_ -> ManagedProcess.start(
                        "hog", group.folder(), List.of("sh", "-c", "while :; do :; done"), Map.of()))
                .toList();
        try {
            long beganMs = System.currentTimeMillis();
            Changes changes = new Changes(0, 0);
            for (int minute = 1; minute <= minutes; minute++) {
                Thread.sleep(Duration.ofMinutes(minute).minusMillis(System.currentTimeMillis() - beganMs));
                GroupView now = Polling.until("the controllers report the group", servers::group, Optional::isPresent)
                        .orElseThrow();
                changes = Changes.between(first, now);
                Disruption seen = load.disruptionSince(beganMs, true, List.of());
                Contender.print("after " + minute + " min with " + hogs + " hogs: " + changes.elections + " elections, "
                        + changes.evictions + " evictions, " + (leaders(servers) - earlierLeaders)
                        + " new leaders of the controllers; "
                        + load.acknowledged().size() + " sends acknowledged, "
                        + seen.failedSends() + " failed, " + seen.notMade() + " not made; longest pause "
                        + seen.pauseMs() + " ms");
                // A companion kills a master that it takes for hung.
                group.brokers().stream().filter(broker -> !broker.isRunning()).forEach(Broker::start);
            }
            return changes;
        } finally {
            busy.forEach(ManagedProcess::close);
        }
    }

    private static long leaders(TestCluster servers) {
        return servers.controllers().nodes().stream()
                .flatMap(node -> node.process().lines().stream())
                .filter(line -> line.contains("event=role_changed role=LEADER"))
                .count();
    }

    private void close(ReplicaGroup group) {
        if (!closed.getAndSet(true)) {
            cluster.close(group, "soak");
        }
    }
}
