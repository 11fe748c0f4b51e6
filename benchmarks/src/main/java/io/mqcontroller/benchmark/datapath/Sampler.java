package io.mqcontroller.benchmark.datapath;

import io.mqcontroller.it.controller.GroupView;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Puts load on one group, and measures it. */
record Sampler(Group group) {
    private static final int ATTEMPTS = 3;

    Producer producer(Workload workload) {
        return new Producer(group.sends(), group.master().address(), workload);
    }

    /** Creates the topic, and waits until the master accepts a message for it. */
    void prepare(Workload workload) {
        group.awaitInSync();
        try (Producer producer = producer(workload)) {
            group.await("the master accepts messages", () -> {
                group.admin(group.master()).createTopic(workload);
                return producer.probe(Client.TIMEOUT_MS);
            });
        }
    }

    /** Sends at least so many messages. */
    void fill(Workload workload, long messages) throws IOException, InterruptedException {
        try (Producer producer = producer(workload)) {
            producer.start();
            while (producer.acknowledged() < messages) {
                long before = producer.acknowledged();
                group.await("the master acknowledges messages", () -> producer.acknowledged() > before);
                Thread.sleep(50);
            }
            producer.stop();
        }
        group.awaitReplicated();
    }

    /** Repeats a sample during which the SyncStateSet changed, and leaves the machine quiet. */
    Map<Metric, Double> settledSample(Workload workload, double seconds) throws IOException, InterruptedException {
        for (int i = 0; i < ATTEMPTS; i++) {
            Optional<Map<Metric, Double>> figures = sample(workload, seconds);
            group.settle();
            if (figures.isPresent()) {
                return figures.get();
            }
        }
        throw new IllegalStateException(
                group.side() + ": the SyncStateSet changed in " + ATTEMPTS + " samples in a row");
    }

    /** Returns nothing unless the SyncStateSet was full throughout, because a master is faster without its slaves. */
    Optional<Map<Metric, Double>> sample(Workload workload, double seconds) throws IOException, InterruptedException {
        GroupView before = group.awaitInSync();
        Map<Metric, Double> figures =
                workload.isSaturating() ? measure(workload, seconds) : measureShare(workload, seconds);
        GroupView after = group.view();
        if (after.setEpoch() != before.setEpoch() || after.masterEpoch() != before.masterEpoch()) {
            Report.progress(group.side() + ": sample discarded, because the group changed to " + after);
            return Optional.empty();
        }
        return Optional.of(figures);
    }

    /** Does not ask the brokers for their progress, which would take a large part of so little CPU time. */
    private Map<Metric, Double> measureShare(Workload workload, double seconds)
            throws IOException, InterruptedException {
        try (Producer producer = producer(workload);
                PullConsumer consumer =
                        new PullConsumer(group.pulls(), group.master().address(), workload)) {
            if (workload.consumed()) {
                consumer.start();
            }
            CpuTime before = group.cpu();
            long beganNanos = System.nanoTime();
            producer.runFor(seconds);
            CpuTime used = group.cpu().since(before);
            double percentPerMicro = 100e3 / (double) (System.nanoTime() - beganNanos);
            Map<Metric, Double> figures = new EnumMap<>(Metric.class);
            figures.put(Metric.CORE_SHARE, percentPerMicro * (double) used.totalMicros());
            figures.put(Metric.JIT_SHARE, 100.0 * used.jitMicros() / used.totalMicros());
            if (workload.consumed()) {
                group.await("the consumer has every message", () -> consumer.received() >= producer.acknowledged());
                figures.putAll(producer.figures());
                figures.putAll(consumer.figures());
            }
            return figures;
        }
    }

    private Map<Metric, Double> measure(Workload workload, double seconds) throws IOException, InterruptedException {
        List<ProcessHandle> master = group.master().processes();
        List<ProcessHandle> client = List.of(ProcessHandle.current());
        try (Producer producer = producer(workload);
                PullConsumer consumer =
                        new PullConsumer(group.pulls(), group.master().address(), workload)) {
            if (workload.consumed()) {
                consumer.start();
            }
            CpuTime groupBefore = group.cpu();
            CpuTime masterBefore = CpuTime.of(master);
            CpuTime clientBefore = CpuTime.of(client);
            producer.runFor(seconds);
            double messages = (double) producer.acknowledged();
            Map<Metric, Double> figures = producer.figures();
            figures.put(
                    Metric.CLIENT_CPU, CpuTime.of(client).since(clientBefore).totalMicros() / messages);
            if (workload.consumed()) {
                group.await("the consumer has every message", () -> consumer.received() >= producer.acknowledged());
                figures.putAll(consumer.figures());
            }
            // Work that a broker has put off belongs to these messages too.
            long drainNanos = System.nanoTime();
            group.awaitReplicated();
            figures.put(Metric.DRAIN, (System.nanoTime() - drainNanos) / 1e6);
            CpuTime used = group.cpu().since(groupBefore);
            figures.put(Metric.CPU, used.totalMicros() / messages);
            figures.put(
                    Metric.MASTER_CPU, CpuTime.of(master).since(masterBefore).totalMicros() / messages);
            figures.put(Metric.JIT_SHARE, 100.0 * used.jitMicros() / used.totalMicros());
            figures.put(Metric.CPU_WITHOUT_JIT, (used.totalMicros() - used.jitMicros()) / messages);
            return figures;
        }
    }
}
