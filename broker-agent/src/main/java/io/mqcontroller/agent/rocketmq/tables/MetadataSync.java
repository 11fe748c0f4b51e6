package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.peers.FollowerLoop;
import io.mqcontroller.agent.tables.RoleTerm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.common.MixAll;
import org.jspecify.annotations.NullMarked;

/** Starts and ends the followers of all tables of one master, and sums up their state. */
@NullMarked
final class MetadataSync implements OffsetFollower.OtherTables {
    private static final long TIMER_METRICS_PERIOD_MS = 10_000;
    private static final long TIMER_METRICS_AFTER_MS = 1_000;

    private final MasterClient master;
    private final Map<String, TableFollower> tables = new LinkedHashMap<>();
    private final TableFollower topics;
    private final TableFollower groups;
    private final TopicRefresh topicRefresh;
    private final OffsetFollower offsets;
    private final ProgressTables progress;
    private final FollowerLoop timerMetrics;
    private final RoleTerm term = new RoleTerm();
    private final Supplier<BooleanSupplier> compareQueues;
    private String versions = "";
    private CompletableFuture<Void> topicsAndGroups = new CompletableFuture<>();

    MetadataSync(
            MasterClient master,
            List<ReplicatedTable> replicated,
            OffsetTable offsetTable,
            Supplier<BooleanSupplier> compareQueues) {
        this.master = master;
        this.compareQueues = compareQueues;
        List<String> names = replicated.stream().map(ReplicatedTable::name).toList();
        replicated.forEach(table -> tables.put(table.name(), new TableFollower(table.replica(), master, names)));
        topics = Objects.requireNonNull(tables.get("topics"));
        groups = Objects.requireNonNull(tables.get("subscriptionGroup"));
        topicRefresh = new TopicRefresh(master, topics);
        progress = new ProgressTables(master.broker());
        timerMetrics = new FollowerLoop(
                "mqagent-copy-timer-metrics",
                "the replication of timer metrics from " + master.address(),
                TIMER_METRICS_PERIOD_MS);
        offsets = new OffsetFollower(master, offsetTable, progress, this);
    }

    void start() {
        tables.values().forEach(TableFollower::start);
        offsets.start();
        if (progress.hasTimers()) {
            // A slave can take over without these statistics.
            timerMetrics.startAfter(TIMER_METRICS_AFTER_MS, this::copyTimerMetrics, failure -> {});
        }
    }

    private long copyTimerMetrics() throws Exception {
        var metrics = progress.timerMetricsOf(master.address());
        term.change(() -> progress.takeTimerMetrics(metrics));
        return TIMER_METRICS_PERIOD_MS;
    }

    /** Nothing is changed after the return. */
    void end() {
        for (TableFollower table : tables.values()) {
            table.end();
        }
        topicRefresh.close();
        offsets.end();
        timerMetrics.end();
        term.end();
    }

    long masterLogEnd() {
        return offsets.masterLogEnd();
    }

    FollowedMaster master() {
        return new FollowedMaster(
                master.address(),
                offsets.answered(),
                tables.values().stream().allMatch(TableFollower::isKnownToMaster));
    }

    /** Whether all tables were once equal to the master's. */
    boolean complete() {
        return offsets.complete() && tables.values().stream().allMatch(TableFollower::complete);
    }

    /** Whether the master has metadata that would be missed here. */
    boolean isBehind() {
        Optional<Long> replicatedAtMs = master.replicatedAtMs();
        return !complete()
                || topicRefresh.hasMissed()
                || failures().anyMatch(table -> table.isOutdated(replicatedAtMs));
    }

    Optional<SyncFailures.Cause> failure() {
        return failures().flatMap(table -> table.cause().stream()).findFirst();
    }

    private Stream<SyncFailures> failures() {
        return Stream.concat(
                Stream.of(offsets.failures()), tables.values().stream().map(TableFollower::failures));
    }

    /** See {@link TopicRefresh#refresh}. */
    boolean refreshTopics(Set<String> names, long position) {
        return topicRefresh.refresh(
                names, position, master.broker().getMessageStore().getMaxPhyOffset());
    }

    void fetchAllOffsetsAgain() {
        offsets.fetchAllOffsetsAgain();
    }

    /** A master that serves entries tracks the hand-over of those tables itself. */
    @Override
    public BooleanSupplier compareNow() {
        timerMetrics.wake();
        BooleanSupplier queues = compareQueues.get();
        List<CompletableFuture<Void>> copies = tables.values().stream()
                .filter(TableFollower::copiesWhole)
                .map(TableFollower::refresh)
                .toList();
        return () -> queues.getAsBoolean() && complete() && copies.stream().allMatch(CompletableFuture::isDone);
    }

    @Override
    public void onVersions(String topicsVersion, String groupsVersion) {
        String now = topicsVersion + " " + groupsVersion;
        if (!now.equals(versions)) {
            versions = now;
            tables.values().forEach(TableFollower::onMasterChanged);
        }
    }

    @Override
    public void onNewHistory() {
        topicsAndGroups = CompletableFuture.allOf(topics.refresh(), groups.refresh());
    }

    @Override
    public Optional<Predicate<String>> survivingPairs() {
        return topicsAndGroups.isDone() ? Optional.of(this::survives) : Optional.empty();
    }

    private boolean survives(String pair) {
        String[] names = pair.split(ConsumerOffsetManager.TOPIC_GROUP_SEPARATOR, 2);
        return names.length == 2
                && topics.hasKept(names[0])
                && (groups.hasKept(names[1]) || MixAll.isSysConsumerGroup(names[1]));
    }
}
