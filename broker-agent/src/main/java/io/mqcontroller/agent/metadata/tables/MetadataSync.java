package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.jobs.FailureLog;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.metadata.ArrivingLog;
import io.mqcontroller.agent.metadata.FollowedMaster;
import io.mqcontroller.agent.metadata.Follower;
import io.mqcontroller.agent.metadata.FollowerRound;
import io.mqcontroller.agent.metadata.MasterRequests;
import io.mqcontroller.agent.metadata.RoleTerm;
import io.mqcontroller.agent.metadata.SyncFailures;
import io.mqcontroller.agent.metadata.offsets.MasterOffsets;
import io.mqcontroller.agent.metadata.offsets.OffsetFollower;
import io.mqcontroller.agent.metadata.offsets.OffsetTable;
import io.mqcontroller.agent.metadata.offsets.ProgressTables;
import io.mqcontroller.agent.metadata.offsets.SlaveOffsets;
import io.mqcontroller.agent.runtime.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.common.MixAll;
import org.jspecify.annotations.NullMarked;

/** Starts and ends the followers of all tables of one master, and sums up their state. */
@NullMarked
final class MetadataSync implements OffsetFollower.OtherTables {
    private static final long TIMER_METRICS_AFTER_MS = 1_000;

    private final MasterRequests master;
    private final ArrivingLog log;
    private final JobScope jobs = new JobScope();

    /** Shared, because all tables fail together when the master changes. */
    private final FailureLog failureLog;

    private final List<LongConsumer> starts = new ArrayList<>();
    private final List<SyncFailures> failures = new ArrayList<>();
    private final Map<String, TableFollower> tables = new LinkedHashMap<>();
    private final TableFollower topics;
    private final TableFollower groups;
    private final TopicRefresh topicRefresh;
    private final OffsetFollower<ProgressTables.Reading> offsets;
    private final ProgressTables progress;
    private final Job timerMetrics;
    private final RoleTerm term = new RoleTerm();
    private final Supplier<BooleanSupplier> compareQueues;
    private CompletableFuture<Void> topicsAndGroups = new CompletableFuture<>();

    MetadataSync(
            BrokerController broker,
            MasterRequests master,
            long slaveId,
            List<ReplicatedTable> replicated,
            OffsetTable offsetTable,
            Supplier<BooleanSupplier> compareQueues) {
        this.master = master;
        this.compareQueues = compareQueues;
        log = new ArrivingLog(broker, master.address());
        progress = new ProgressTables(broker);
        failureLog = new FailureLog("the replication of broker metadata from " + master.address(), new BrokerLog());
        timerMetrics = jobs.add(JobKind.COPY_TIMER_METRICS, "from " + master.address());
        offsets = follow(
                JobKind.COPY_OFFSETS,
                "consumer offsets",
                (wake, onCurrent) -> new OffsetFollower<>(
                        new MasterOffsets(master, slaveId, progress),
                        new SlaveOffsets(offsetTable, progress),
                        this,
                        log,
                        Clock::monotonicMs,
                        onCurrent));
        TableFollower.Slave slave = new TableFollower.Slave(
                slaveId, replicated.stream().map(ReplicatedTable::name).toList(), log, Clock::monotonicMs);
        for (ReplicatedTable table : replicated) {
            TableReplica replica = table.replica();
            tables.put(
                    table.name(),
                    follow(
                            table.isStored() ? JobKind.COPY_STORED_TABLE : JobKind.COPY_MEMORY_TABLE,
                            table.name(),
                            (wake, onCurrent) -> new TableFollower(
                                    replica, new MasterTable(master, replica.table()), slave, wake, onCurrent)));
        }
        topics = Objects.requireNonNull(tables.get("topics"));
        groups = Objects.requireNonNull(tables.get("subscriptionGroup"));
        topicRefresh = new TopicRefresh(master, topics);
    }

    /** Gives a follower a job and a record of its failures. */
    private <F extends Follower> F follow(JobKind kind, String table, BiFunction<Runnable, LongConsumer, F> maker) {
        SyncFailures own = new SyncFailures(master.address(), Clock.monotonicMs());
        Job job = jobs.add(kind, failureLog, table).onFailure(own::onFailure);
        F follower = maker.apply(job::wake, own::onSuccess);
        failures.add(own);
        starts.add(afterMs -> job.startAsync(afterMs, new FollowerRound(follower, kind)));
        return follower;
    }

    void startAfter(long delayMs) {
        starts.forEach(start -> start.accept(delayMs));
        if (progress.hasTimers()) {
            // A slave can take over without these statistics.
            timerMetrics.startAsync(TIMER_METRICS_AFTER_MS, this::copyTimerMetrics);
        }
    }

    private CompletionStage<Long> copyTimerMetrics() {
        return ProgressTables.timerMetricsOf(master)
                .thenApplyAsync(
                        metrics -> {
                            term.change(() -> progress.takeTimerMetrics(metrics));
                            return JobKind.COPY_TIMER_METRICS.periodMs();
                        },
                        JobKind.COPY_TIMER_METRICS);
    }

    /** Nothing is changed after the return. */
    void end() {
        jobs.end();
        for (TableFollower table : tables.values()) {
            table.end();
        }
        topicRefresh.close();
        offsets.end();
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
        Optional<Long> replicatedAtMs = log.replicatedAtMs();
        return !complete()
                || topicRefresh.hasMissed()
                || failures.stream().anyMatch(table -> table.isOutdated(replicatedAtMs));
    }

    Optional<SyncFailures.Cause> failure() {
        return failures.stream().flatMap(table -> table.cause().stream()).findFirst();
    }

    /** See {@link TopicRefresh#refresh}. */
    boolean refreshTopics(Set<String> names, long position) {
        return topicRefresh.refresh(names, position, log.end());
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
