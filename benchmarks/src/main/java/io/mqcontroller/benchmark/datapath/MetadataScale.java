package io.mqcontroller.benchmark.datapath;

import com.sun.management.UnixOperatingSystemMXBean;
import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.cluster.TestCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs {@code benchmarks/metadata}: grows one group with the recommended settings, and prints a row for each size. */
@NullMarked
@Command(
        name = "benchmarks/metadata",
        description = "Measures the lag of consumer offsets on slaves while ten topics change each second.")
public final class MetadataScale implements Callable<Integer> {
    private static final Workload LOAD = Workload.BASE.withBodyBytes(100);
    private static final int BATCH = 1_000;
    private static final int SENDS_IN_FLIGHT = 500;
    private static final int COMMITS_PER_ROUND = 8;

    /** RocketMQ keeps a file open for each queue, and the brokers inherit this process's limit. */
    private static final long MAX_QUEUES =
            ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class).getMaxFileDescriptorCount() - 1_000;

    @Option(
            names = "--topics",
            split = ",",
            description = "Sizes to measure: ${DEFAULT-VALUE}. Size 0 has one consumer group.")
    List<Integer> sizes = List.of(0, 2_000, 20_000);

    @Option(names = "--groups", description = "Consumer groups: ${DEFAULT-VALUE}.")
    int groups = 5_000;

    @Option(names = "--rounds", description = "Rounds of eight commits at each size: ${DEFAULT-VALUE}.")
    int rounds = 3;

    @Option(names = "--help", usageHelp = true, description = "Prints this text.")
    boolean help;

    private final Random pauses = new Random(1);
    private int topicsMade;
    private int groupsMade;
    private long committed;

    private MetadataScale() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new MetadataScale()).execute(args));
    }

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || groups < 1 || Collections.min(sizes) < 0) {
            System.err.println(
                    "benchmarks/metadata: --rounds and --groups must be at least 1, and --topics at least 0");
            return CommandLine.ExitCode.USAGE;
        }
        Options options = new Options();
        // The default of 6 MB a queue would map 120 GB in each broker.
        // RocketMQ cannot delete a topic without the timer wheel.
        options.configuration = Map.of("mappedFileSizeConsumeQueue", "60000", "timerWheelEnable", "true");
        // No broker lives long enough to gain from the optimizing compiler, which would compete with it for CPU.
        options.jvmOptions = List.of("-XX:TieredStopAtLevel=1", "-XX:-AlwaysPreTouch");
        TestCluster servers =
                TestCluster.of("metadata").controllers(1).brokers(0).start();
        Group group = new Group(servers, Row.Stage.RECOMMENDED, Side.AGENT, options);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            group.close();
            servers.close();
        }));
        group.resize(3);
        group.awaitInSync();
        group.admin(group.master()).createTopic(LOAD);
        System.out.println("| Topics | Queues | Groups | Changes/s | Offset lag, ms | Load average |");
        System.out.println("| ---: ".repeat(6) + "|");
        for (int topics : new TreeSet<>(sizes)) {
            grow(group, group.sends(), topics);
            measure(group);
        }
        return CommandLine.ExitCode.OK;
    }

    /** Each topic gets a message, and so a queue, up to {@link #MAX_QUEUES}. */
    private void grow(Group group, Client client, int topics) throws IOException {
        MetadataAdmin master = new MetadataAdmin(group.master().address());
        int wantedGroups = topics == 0 ? 1 : groups;
        while (groupsMade < wantedGroups) {
            List<String> names = nextBatch("group-", groupsMade, wantedGroups);
            master.createGroups(names, LOAD.topic());
            groupsMade += names.size();
        }
        Producer producer = new Producer(client, master.address(), LOAD);
        while (topicsMade < topics) {
            List<String> names = nextBatch("topic-", topicsMade, topics);
            master.createTopics(names);
            Set<String> empty = new ConcurrentSkipListSet<>(
                    names.stream().limit(Math.max(0, MAX_QUEUES - topicsMade)).toList());
            group.await("each topic has a message", () -> {
                empty.stream()
                        .limit(SENDS_IN_FLIGHT)
                        .map(topic -> producer.sendTo(topic).thenApply(stored -> stored && empty.remove(topic)))
                        .toList()
                        .forEach(CompletableFuture::join);
                return empty.isEmpty();
            });
            topicsMade += names.size();
            Report.progress(topicsMade + " topics");
        }
        group.awaitReplicated();
    }

    private static List<String> nextBatch(String prefix, int from, int limit) {
        return IntStream.range(from, Math.min(limit, from + BATCH))
                .mapToObj(i -> prefix + i)
                .toList();
    }

    private void measure(Group group) throws Exception {
        List<Long> lagMs = new ArrayList<>();
        try (TopicChurn churn = new TopicChurn(group)) {
            for (int i = 0; i < rounds * COMMITS_PER_ROUND; i++) {
                lagMs.add(offsetLagMs(group));
            }
            System.out.printf(
                    Locale.ROOT,
                    "| %,d | %,d | %,d | %.1f | %s | %.0f |%n",
                    topicsMade,
                    Math.min(topicsMade, MAX_QUEUES),
                    groupsMade,
                    churn.confirmedPerSecond(),
                    spread(lagMs),
                    ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        }
    }

    private long offsetLagMs(Group group) throws Exception {
        // Otherwise each commit would come just after a slave's poll.
        Thread.sleep(pauses.nextInt(500));
        new MetadataAdmin(group.master().address()).commit(List.of("group-0"), LOAD.topic(), ++committed);
        long beganNanos = System.nanoTime();
        for (Broker slave : group.slaves()) {
            poll(
                    "the slave has the offset",
                    () -> new MetadataAdmin(slave.address()).hasOffset("group-0", LOAD.topic(), committed));
        }
        return msSince(beganNanos);
    }

    private static void poll(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(Duration.ofSeconds(Group.PATIENCE_SECONDS))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    private static long msSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    /** The median, then the range. */
    private static String spread(List<Long> samples) {
        List<Long> sorted = samples.stream().sorted().toList();
        return String.format(
                Locale.ROOT,
                "%,d (%,d to %,d)",
                sorted.get(sorted.size() / 2),
                sorted.get(0),
                sorted.get(sorted.size() - 1));
    }
}
