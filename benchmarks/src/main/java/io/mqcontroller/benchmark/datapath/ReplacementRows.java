package io.mqcontroller.benchmark.datapath;

import io.mqcontroller.it.broker.Broker;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Measures catch-up and promotion. In each round, an empty slave joins a lone master and then replaces it, so every promoted
 * broker is a process that has never served a send.
 */
record ReplacementRows(List<Group> groups, Sampler sampler, Options options, Report report) {
    private static final long POLL_MS = 100;
    /** The master keeps appending, so even a slave that has caught up lags a little. */
    private static final long CAUGHT_UP_BYTES = 1_000_000;

    void run(List<Row> rows) throws IOException, InterruptedException {
        groups.forEach(Group::add);
        for (Group group : groups) {
            sampler.prepare(group, Workload.BASE);
            if (rows.contains(Row.CATCH_UP)) {
                sampler.fill(
                        group,
                        Workload.BASE.withBodyBytes(options.backlogBodyBytes),
                        options.backlogMegabytes * 1_000_000 / options.backlogBodyBytes);
            }
            group.settle();
        }
        for (int round = 1; round <= options.rounds; round++) {
            for (Group group : Side.inTurn(groups, round)) {
                replace(group, rows, round);
            }
        }
    }

    private void replace(Group group, List<Row> rows, int round) throws IOException, InterruptedException {
        group.awaitInSync();
        loadIntoPageCache(group.master());
        Broker slave = group.add();
        if (rows.contains(Row.CATCH_UP)) {
            report.add(Row.CATCH_UP, round, group.side(), catchUp(group, slave));
        }
        group.awaitInSync();
        if (rows.contains(Row.PROMOTION)) {
            group.awaitReplicated();
            group.settle();
            group.promote(slave);
            sampler.prepare(group, Row.PROMOTION.workload);
            Map<Metric, Double> figures = sampler.sample(group, Row.PROMOTION.workload, options.promotionSeconds)
                    .orElseThrow(() -> new IllegalStateException("the SyncStateSet changed after the promotion"));
            report.add(Row.PROMOTION, round, group.side(), figures);
        }
        group.resize(1);
        group.settle();
    }

    /** Measures from the slave's first byte, which leaves out the start of its JVM, until it has reached the master. */
    private Map<Metric, Double> catchUp(Group group, Broker slave) throws IOException, InterruptedException {
        BrokerAdmin source = new BrokerAdmin(group.master().address());
        BrokerAdmin copy = new BrokerAdmin(slave.address());
        group.await("the slave starts to replicate", () -> hasFirstBytes(slave));
        long startNanos = System.nanoTime();
        CpuTime before = group.cpu();
        try (Producer producer = sampler.producer(group, Row.CATCH_UP.workload)) {
            producer.start();
            AtomicLong copied = new AtomicLong();
            long target;
            do {
                Thread.sleep(POLL_MS);
                target = source.progress().logEnd();
                group.await("the slave makes progress", () -> {
                    long end = copy.progress().logEnd();
                    return copied.getAndSet(end) < end;
                });
            } while (copied.get() < target - CAUGHT_UP_BYTES);
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            CpuTime used = group.cpu().since(before);
            producer.stop();
            Map<Metric, Double> figures = producer.figures();
            figures.put(Metric.CATCH_UP, copied.get() / 1e6 / seconds);
            figures.put(Metric.CATCH_UP_CPU, used.totalMicros() * 1e3 / copied.get());
            return figures;
        }
    }

    private static boolean hasFirstBytes(Broker broker) throws IOException {
        try (InputStream log =
                Files.newInputStream(broker.store().resolve("commitlog").resolve("0".repeat(20)))) {
            byte[] size = log.readNBytes(Integer.BYTES);
            return size.length == Integer.BYTES && ByteBuffer.wrap(size).getInt() != 0;
        }
    }

    /** The other side's round may have evicted this commit log. */
    private static void loadIntoPageCache(Broker broker) throws IOException {
        long end = new BrokerAdmin(broker.address()).progress().logEnd();
        try (Stream<Path> files = Files.list(broker.store().resolve("commitlog"))) {
            ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 18);
            for (Path file : files.sorted().toList()) {
                try (FileChannel channel = FileChannel.open(file)) {
                    long length = Math.min(
                            channel.size(),
                            end - Long.parseLong(file.getFileName().toString()));
                    for (long at = 0; at < length; at += buffer.capacity()) {
                        channel.read(buffer.clear(), at);
                    }
                }
            }
        }
    }
}
