package io.mqcontroller.benchmark.datapath;

import io.mqcontroller.benchmark.usage.Usage;
import io.mqcontroller.benchmark.usage.UsageMeter;
import io.mqcontroller.it.controller.GroupView;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Puts load on one group, and measures it.
 *
 * @param resting the processes of the other sides, which share the machine meanwhile
 * @param countsSystemCalls slows every system call, so the times of such a sample do not count
 */
record Sampler(Group group, List<ProcessHandle> resting, boolean countsSystemCalls) {
    private static final int ATTEMPTS = 3;

    Sampler(Group group) {
        this(group, List.of(), false);
    }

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
        Map<Metric, Double> figures = measure(workload, seconds);
        GroupView after = group.view();
        if (after.setEpoch() != before.setEpoch() || after.masterEpoch() != before.masterEpoch()) {
            Report.progress(group.side() + ": sample discarded, because the group changed to " + after);
            return Optional.empty();
        }
        return Optional.of(figures);
    }

    private Map<Metric, Double> measure(Workload workload, double seconds) throws IOException, InterruptedException {
        try (Producer producer = producer(workload);
                PullConsumer consumer =
                        new PullConsumer(group.pulls(), group.master().address(), workload)) {
            if (workload.consumed()) {
                consumer.start();
            }
            try (UsageMeter others = UsageMeter.start(resting);
                    UsageMeter brokers = countsSystemCalls
                            ? UsageMeter.startWithSystemCalls(group.processes())
                            : UsageMeter.start(group.processes())) {
                Map<Metric, Double> figures = workload.isSaturating()
                        ? saturate(producer, consumer, workload, brokers, seconds)
                        : pace(producer, consumer, workload, brokers, seconds);
                if (!resting.isEmpty()) {
                    figures.put(Metric.RESTING, others.stop().percentOfCore());
                }
                if (workload.consumed()) {
                    figures.putAll(consumer.figures());
                }
                return figures;
            }
        }
    }

    /** Does not ask the brokers for their progress, which would take a large part of so little CPU time. */
    private Map<Metric, Double> pace(
            Producer producer, PullConsumer consumer, Workload workload, UsageMeter brokers, double seconds)
            throws IOException, InterruptedException {
        producer.runFor(seconds);
        Usage used = brokers.stop();
        Map<Metric, Double> figures = new EnumMap<>(Metric.class);
        figures.put(Metric.CORE_SHARE, used.percentOfCore());
        figures.put(Metric.WAKE_UP_RATE, used.wakeUpsPerSecond());
        used.systemCalls().ifPresent(_ -> figures.put(Metric.SYSTEM_CALL_RATE, used.systemCallsPerSecond()));
        figures.put(Metric.JIT_SHARE, jitShare(used));
        if (workload.consumed()) {
            awaitConsumed(producer, consumer);
            figures.putAll(producer.figures());
        }
        return figures;
    }

    private Map<Metric, Double> saturate(
            Producer producer, PullConsumer consumer, Workload workload, UsageMeter brokers, double seconds)
            throws IOException, InterruptedException {
        try (UsageMeter master = UsageMeter.start(group.master().processes());
                UsageMeter client = UsageMeter.start(List.of(ProcessHandle.current()))) {
            producer.runFor(seconds);
            double messages = (double) producer.acknowledged();
            Map<Metric, Double> figures = producer.figures();
            figures.put(Metric.CLIENT_CPU, client.stop().cpuMicros() / messages);
            if (workload.consumed()) {
                awaitConsumed(producer, consumer);
            }
            // Work that a broker has put off belongs to these messages too.
            long drainNanos = System.nanoTime();
            group.awaitReplicated();
            figures.put(Metric.DRAIN, (System.nanoTime() - drainNanos) / 1e6);
            Usage used = brokers.stop();
            figures.put(Metric.CPU, used.cpuMicros() / messages);
            figures.put(Metric.WAKE_UPS, used.wakeUps() / messages);
            used.systemCalls().ifPresent(calls -> figures.put(Metric.SYSTEM_CALLS, calls / messages));
            figures.put(Metric.MASTER_CPU, master.stop().cpuMicros() / messages);
            figures.put(Metric.JIT_SHARE, jitShare(used));
            figures.put(Metric.CPU_WITHOUT_JIT, (used.cpuMicros() - used.jitMicros()) / messages);
            return figures;
        }
    }

    private void awaitConsumed(Producer producer, PullConsumer consumer) {
        group.await("the consumer has every message", () -> consumer.received() >= producer.acknowledged());
    }

    private static double jitShare(Usage used) {
        return 100.0 * used.jitMicros() / Math.max(1, used.cpuMicros());
    }
}
