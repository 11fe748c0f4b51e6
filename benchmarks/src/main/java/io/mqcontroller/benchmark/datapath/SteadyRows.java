package io.mqcontroller.benchmark.datapath;

import io.mqcontroller.it.broker.Broker;
import io.mqcontroller.it.controller.GroupView;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Warms up one group per side, and then measures rows on them in alternating samples. */
final class SteadyRows {
    private static final int WARM_UP_INTERVAL_SECONDS = 10;
    private static final int WARM_JIT_PERCENT = 10;

    /** A row may add this part of the warm-up. */
    private static final double ROW_WARM_UP = 0.2;

    /** A paced sample has few messages, and uses few of the ticks in which Linux counts CPU time. */
    private static final int PACED_SAMPLE_FACTOR = 2;

    private static final long PROBE_MS = 300;

    private final List<Group> groups;
    private final Options options;
    private final Report report;
    private boolean allAck = true;

    SteadyRows(List<Group> groups, Options options, Report report) {
        this.groups = groups;
        this.options = options;
        this.report = report;
    }

    void run(List<Row> rows) throws IOException, InterruptedException {
        Row first = rows.get(0);
        groups.forEach(group -> group.resize(first.replicas()));
        for (Group group : groups) {
            new Sampler(group).prepare(Workload.BASE);
            group.settle();
        }
        countEvictions(first + " warm-up", () -> {
            for (Group group : groups) {
                warmUp(group, first);
            }
        });
        for (Row row : rows) {
            groups.forEach(group -> group.resize(row.replicas()));
            countEvictions(row.toString(), () -> measure(row));
        }
    }

    private interface Phase {
        void run() throws IOException, InterruptedException;
    }

    /** Includes discarded samples and the other sides' turns, and reports the count even if the evictions make the phase fail. */
    private void countEvictions(String row, Phase phase) throws IOException, InterruptedException {
        Map<Group, GroupView> before = new LinkedHashMap<>();
        groups.forEach(group -> before.put(group, group.awaitInSync()));
        try {
            phase.run();
        } finally {
            before.forEach((group, full) -> report.addEvictions(row, group.side(), group.evictionsSince(full)));
        }
    }

    /** Does not alternate, because the compilers would catch up in the pauses. */
    private void warmUp(Group group, Row row) throws IOException, InterruptedException {
        Workload load = row.workload.consumed() ? Workload.BASE.withConsumer() : Workload.BASE;
        for (int from = 0; from < options.warmUpSeconds; from += WARM_UP_INTERVAL_SECONDS) {
            int to = Math.min(options.warmUpSeconds, from + WARM_UP_INTERVAL_SECONDS);
            String interval = row + " warm-up, " + from + " to " + to + " s";
            new Sampler(group)
                    .sample(load, to - from)
                    .ifPresent(figures -> report.addWarmUp(interval, group.side(), figures));
        }
        group.settle();
    }

    private void measure(Row row) throws IOException, InterruptedException {
        Workload workload = row == Row.MANY_QUEUES ? row.workload.withQueues(options.queues) : row.workload;
        for (Group group : groups) {
            if (row.allAck() != allAck && group.side() != Side.ASYNCHRONOUS) {
                switchAllAck(group, row.allAck());
            }
            if (row == Row.MANY_QUEUES) {
                new Sampler(group).prepare(workload);
                new Sampler(group).fill(workload, workload.queues());
            }
            group.awaitReplicated();
            awaitCompiled(group, workload);
        }
        allAck = row.allAck();
        double seconds = options.seconds * (workload.isSaturating() ? 1 : PACED_SAMPLE_FACTOR);
        for (int round = 1; round <= options.rounds; round++) {
            for (Group group : Side.inTurn(groups, round)) {
                Sampler sampler = new Sampler(group, processesBeside(group), false);
                report.add(row, round, group.side(), sampler.settledSample(workload, seconds));
            }
        }
        for (Group group : groups) {
            Map<Metric, Double> counts = new Sampler(group, List.of(), true).settledSample(workload, options.seconds);
            counts.keySet().removeIf(metric -> !metric.isOfSystemCalls());
            report.add(row, options.rounds + 1, group.side(), counts);
        }
    }

    private List<ProcessHandle> processesBeside(Group measured) {
        return groups.stream()
                .filter(group -> group != measured)
                .flatMap(group -> group.processes().stream())
                .toList();
    }

    /** Each row takes branches that the JIT has not seen, and the first consumer runs entirely cold code. */
    private void awaitCompiled(Group group, Workload workload) throws IOException, InterruptedException {
        for (double spent = 0; spent < options.warmUpSeconds * ROW_WARM_UP; spent += options.seconds) {
            if (new Sampler(group).settledSample(workload, options.seconds).get(Metric.JIT_SHARE) < WARM_JIT_PERCENT) {
                return;
            }
        }
        Report.progress(group.side() + ": the JIT is still busy; raise --warm-up or --seconds");
    }

    /** Proves that the running master follows the new rule: only without all-ack does it acknowledge while its slave is frozen. */
    private void switchAllAck(Group group, boolean enabled) throws IOException {
        group.configure("allAckInSyncStateSet", Boolean.toString(enabled));
        group.await("allAckInSyncStateSet=" + enabled + " is in force", () -> {
            group.awaitInSync();
            Broker slave = group.slaves().get(0);
            slave.process().freeze();
            try (Producer producer = new Sampler(group).producer(Workload.BASE)) {
                return producer.probe(PROBE_MS) != enabled;
            } finally {
                slave.process().thaw();
            }
        });
    }
}
