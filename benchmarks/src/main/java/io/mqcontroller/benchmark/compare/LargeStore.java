package io.mqcontroller.benchmark.compare;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.aged.Trait;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.broker.BrokerKind;
import io.mqcontroller.it.check.Rule;
import io.mqcontroller.it.check.Violation;
import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.fault.Failover;
import io.mqcontroller.it.fault.Fault;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.load.Client;
import io.mqcontroller.it.load.Load;
import io.mqcontroller.it.load.TestTopic;
import io.mqcontroller.it.operator.OperatorCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the steps of a group's life that could grow with its store. */
@NullMarked
@Command(
        name = "benchmarks/failover --large-store",
        sortOptions = false,
        usageHelpAutoWidth = true,
        description =
                "Takes a master-slave group's store through conversion, an empty replica's join, a switchover and a kill,"
                        + " with a cold page cache and under load. Needs root, and disk space for three stores.")
public final class LargeStore implements Callable<Integer> {
    private static final int QUEUES = 1_000;
    private static final int MESSAGE_BYTES = 4_096;
    private static final int EXPIRED_ENTRIES = 8_000;
    private static final int SENDS_PER_SECOND = 100;
    private static final int WITHIN_S = 3_600;
    private static final String TOPIC = "load";

    @Option(names = "--gigabytes", description = "The size of the commit log: ${DEFAULT-VALUE}.")
    private int gigabytes = 10;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this.")
    @SuppressWarnings("unused") // picocli's
    private boolean help;

    private final StringBuilder table =
            new StringBuilder("| step | seconds | read from its disk, MB |\n| --- | ---: | ---: |\n");

    public static void main(String[] args) {
        System.exit(new CommandLine(new LargeStore()).execute(args));
    }

    @Override
    public Integer call() throws IOException {
        int messages = (int) (gigabytes * 1_000_000_000L / MESSAGE_BYTES);
        try (TestCluster cluster = TestCluster.of("large-store")
                .recommended()
                .explicitDurability(2)
                .brokers(2)
                .controllers(1)
                // No broker has stored the generated messages, so both replicas look like former slaves.
                .controllerKey("firstElectionWaitSeconds", "30")
                .launcherJvms()
                .brokerKey("mappedFileSizeCommitLog", Integer.toString(AgedStore.LOG_FILE_BYTES))
                .stores(small -> new AgedStore(
                                small.traits(), QUEUES, messages, MESSAGE_BYTES, EXPIRED_ENTRIES, small.nowMs())
                        .without(Trait.MANY_EPOCHS))
                .prepare()) {
            convert(cluster);
            return changeRoles(cluster) ? 0 : 1;
        } finally {
            System.out.println(table);
        }
    }

    private void convert(TestCluster cluster) throws IOException {
        for (Broker broker : cluster.brokers()) {
            broker.prepareStore();
            PageCache.evict(broker);
        }
        cluster.controllers().startAll();
        cluster.await(
                "the servers are ready",
                60,
                () -> cluster.controllers().isReady() && cluster.nameServer().isReady());
        try (Load client = Load.start(
                TestTopic.of(cluster, AgedStore.topic(1)),
                Client.direct(SENDS_PER_SECOND, 3_000).to(addresses(cluster)))) {
            long beganMs = System.currentTimeMillis();
            cluster.brokers().forEach(Broker::start);
            cluster.awaitGroup(
                    "a master is elected", WITHIN_S, group -> group.master().isPresent());
            long electedMs = System.currentTimeMillis();
            row("conversion: from the start to the election", electedMs - beganMs, "");
            Send first = cluster.await(
                            "a send is acknowledged",
                            WITHIN_S,
                            () -> client.sends().stream()
                                    .filter(Send::isAcknowledged)
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow();
            row(
                    "conversion: from the election to the first write",
                    first.endMs() - electedMs,
                    megabytesRead(cluster.master()));
        }
        cluster.awaitAllInSync();
    }

    /** Returns whether all acknowledged messages have survived. */
    private boolean changeRoles(TestCluster cluster) throws IOException {
        try (Load producer = Load.start(TestTopic.create(cluster, TOPIC), Client.producer(SENDS_PER_SECOND))) {
            awaitMoreSends(producer);
            PageCache.evict(cluster.master());
            Broker added = cluster.add(Map.of());
            added.use(BrokerKind.WITH_AGENT);
            long beganMs = System.currentTimeMillis();
            added.start();
            cluster.awaitAllInSync(WITHIN_S);
            row(
                    "empty replica: from its start until it is in sync",
                    System.currentTimeMillis() - beganMs,
                    megabytesRead(added));

            OperatorCommand mqctl =
                    new OperatorCommand(cluster.folder(), cluster.controllers().addresses());
            String id = Long.toString(added.id().orElseThrow());
            long inSyncMs = System.currentTimeMillis();
            cluster.await(
                    "it takes over",
                    WITHIN_S,
                    () -> mqctl.run("group", "switchover", cluster.groupName(), "--to", id)
                                    .exitCode()
                            == 0);
            row(
                    "empty replica: from its start until it is master",
                    System.currentTimeMillis() - beganMs,
                    megabytesRead(added));
            awaitMoreSends(producer);
            row("switchover: longest pause of sends", producer.history().longestSilenceMs(inSyncMs), "");

            Failover failover = new Failover(cluster, Fault.KILLED);
            failover.strike(() -> {});
            failover.awaitElection(60);
            awaitMoreSends(producer);
            row("kill: longest pause of sends", producer.history().longestSilenceMs(failover.struckAtMs()), "");
            PageCache.evict(added);
            failover.heal(WITHIN_S);
            row("killed replica: from its start until it is in sync", failover.backInSetMs(), megabytesRead(added));

            List<Violation> lost = producer.finish().violations(Rule.STORAGE);
            List<Send> sends = producer.sends();
            table.append("\n%d sends, %d failed, %d acknowledged and lost\n"
                    .formatted(sends.size(), Send.failed(sends).size(), lost.size()));
            return lost.isEmpty();
        }
    }

    private static List<String> addresses(TestCluster cluster) {
        return cluster.brokers().stream().map(Broker::address).toList();
    }

    private static void awaitMoreSends(Load producer) {
        long sinceMs = System.currentTimeMillis();
        producer.await(
                "sends flow",
                120,
                () -> producer.history().acknowledgedSince(sinceMs).size(),
                count -> count > 5 * SENDS_PER_SECOND);
    }

    /** Since its start. */
    private static String megabytesRead(Broker broker) throws IOException {
        String line = Files.readAllLines(Path.of("/proc/" + broker.process().pid() + "/io")).stream()
                .filter(counter -> counter.startsWith("read_bytes:"))
                .findFirst()
                .orElseThrow();
        return Long.toString(Long.parseLong(line.split(" ")[1]) / 1_000_000);
    }

    private void row(String step, long ms, String megabytes) {
        table.append(String.format(Locale.ROOT, "| %s | %.1f | %s |\n", step, ms / 1_000.0, megabytes));
    }
}
