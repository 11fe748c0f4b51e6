package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.agent.compat.QueueStorage;
import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.core.ledger.Outcome;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.compaction.CompactedTopics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.StoreType;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.apache.rocketmq.store.timer.TimerLog;
import org.apache.rocketmq.store.timer.TimerMessageStore;

/** Operates a group of real stores as producers, operators and controllers would, and checks each replica that calls itself fit. */
public final class LifecycleGroup implements AutoCloseable {
    static final int QUEUES_PER_TOPIC = 2;
    private static final QueueId FILLER = new QueueId("filler", 0);
    private static final long WITHIN_MS = 30_000;
    private static final long POLL_NANOS = 1_000_000;

    private final Path folder;
    private final boolean withRocksDb;
    private final Set<QueueMutant> mutants;
    private final Map<String, StoreReplica> replicas = new ConcurrentHashMap<>();
    private final Map<StoreReplica, Storage> storages = new HashMap<>();
    private final LifecycleModel model = new LifecycleModel();
    private final Map<String, Kind> kinds = new TreeMap<>();
    private final Set<String> hadAttributes = new HashSet<>();
    private final List<StoreReplica> slaves = new ArrayList<>();
    /** They follow each master, but are neither checked nor elected. */
    private final List<StoreReplica> unchecked = new ArrayList<>();

    /** Later than any run ends. */
    private final long dueWallMs = System.currentTimeMillis() / 1_000 * 1_000 + TimeUnit.HOURS.toMillis(12);

    private StoreReplica master;
    private int epoch;
    private boolean deletionsConfirmed = true;
    private boolean mayRepeatDeliveries;

    public enum Kind {
        SIMPLE,
        BATCH,
        /** Each message also goes into a light message queue. */
        LIGHT,
        COMPACTED,
        /** Has no configuration, as some of RocketMQ's own topics. */
        UNLISTED
    }

    /** How a replica keeps its queues, and whether it runs {@link StoreServices}. */
    public record Storage(boolean rocksDb, int entriesPerFile, boolean services) {
        public static final Storage FILES = new Storage(false, 16);

        public Storage(boolean rocksDb, int entriesPerFile) {
            this(rocksDb, entriesPerFile, false);
        }

        void applyTo(AgentStoreConfig config) {
            config.setMappedFileSizeConsumeQueue(entriesPerFile * ConsumeQueue.CQ_STORE_UNIT_SIZE);
            config.setMapperFileSizeBatchConsumeQueue(entriesPerFile * BatchConsumeQueue.CQ_STORE_UNIT_SIZE);
            config.setStoreType((rocksDb ? StoreType.DEFAULT_ROCKSDB : StoreType.DEFAULT).getStoreType());
            config.setTimerWheelEnable(services);
            config.setMappedFileSizeTimerLog(8 * TimerLog.UNIT_SIZE);
            config.setTimerGetMessageThreadNum(1);
            config.setTimerPutMessageThreadNum(1);
            config.setMaxMessageSize(StoreReplica.FILE_BYTES);
            config.setEnableLmq(true);
            config.setEnableMultiDispatch(true);
            config.setCompactionCqMappedFileSize(entriesPerFile * BatchConsumeQueue.CQ_STORE_UNIT_SIZE);
            config.setCompactionMappedFileSize(StoreReplica.FILE_BYTES);
            config.setFlushDiskType(FlushDiskType.ASYNC_FLUSH);
        }
    }

    /** @param withRocksDb whether a replica may keep its queues in RocksDB */
    public LifecycleGroup(Path folder, boolean withRocksDb, Set<QueueMutant> mutants) {
        this.folder = folder;
        this.withRocksDb = withRocksDb;
        this.mutants = mutants;
    }

    public void begin(StoreReplica first) throws Exception {
        begin(first, List.of());
    }

    /** A replica whose queues are in RocksDB begins empty, because an aged store has them in files. */
    void begin(StoreReplica first, AgedStore aged) throws Exception {
        if (storages.get(first).rocksDb()) {
            begin(first);
        } else {
            epoch = aged.lastEpoch();
            begin(first, first.beginWith(aged));
        }
    }

    private void begin(StoreReplica first, List<AgedStore.Entry> past) throws Exception {
        master = first;
        master.restart(false);
        master.lead(++epoch, Set.of(master.id()));
        List.of(StoreServices.TIMED, StoreServices.HALF, StoreServices.OUTCOMES).forEach(model::clear);
        model.inherit(past, master.ranges());
        create(FILLER.topic(), Kind.SIMPLE);
        send(FILLER, 10);
    }

    @Override
    public void close() {
        replicas.values().forEach(StoreReplica::close);
    }

    public StoreReplica master() {
        return master;
    }

    /** The slaves that follow the master, and may be elected when they are fit. */
    List<StoreReplica> slaves() {
        return List.copyOf(slaves);
    }

    boolean has(String topic) {
        return kinds.containsKey(topic);
    }

    /** Returns a replica that has never been started. */
    public StoreReplica newReplica(Storage storage) {
        long id = replicas.size() + 1L;
        StoreReplica replica = new StoreReplica(folder.resolve(Long.toString(id)), id, replicas).with(storage::applyTo);
        replica.host().mutants = mutants;
        storages.put(replica, storage);
        return replica;
    }

    /** Returns a new replica with the files of one that is stopped. */
    public StoreReplica cloneOf(StoreReplica original) throws IOException {
        StoreReplica clone = newReplica(storages.get(original));
        clone.copyOf(original);
        return clone;
    }

    /** Returns the kind that the topic gets. */
    public Kind create(String topic, Kind wanted) {
        // RocketMQ's own topics never had attributes, which a slave could still have from the last life of this name.
        boolean impossible = (withRocksDb && !worksWithRocksDb(wanted))
                || (wanted == Kind.UNLISTED && hadAttributes.contains(topic));
        Kind kind = impossible ? Kind.SIMPLE : wanted;
        if (kind == Kind.BATCH || kind == Kind.COMPACTED) {
            hadAttributes.add(topic);
        }
        kinds.put(topic, kind);
        configure(topic, kind);
        queuesOf(topic).forEach(model::clear);
        if (kind == Kind.COMPACTED) {
            queuesOf(topic).forEach(model::keepByKey);
        }
        return kind;
    }

    public static boolean worksWithRocksDb(Kind kind) {
        int age = RocketMqRelease.running().compareTo(new RocketMqRelease(5, 3, 3));
        return switch (kind) {
            case SIMPLE, UNLISTED -> true;
            case BATCH -> false;
            case LIGHT -> age >= 0;
            case COMPACTED -> age <= 0;
        };
    }

    private void configure(String topic, Kind kind) {
        if (kind != Kind.UNLISTED) {
            TopicConfig config = new TopicConfig(topic, QUEUES_PER_TOPIC, QUEUES_PER_TOPIC);
            config.setAttributes(new HashMap<>(
                    switch (kind) {
                        case BATCH -> Map.of("queue.type", "BatchCQ");
                        case COMPACTED -> Map.of("cleanup.policy", "COMPACTION");
                        default -> Map.<String, String>of();
                    }));
            master.host().topics.put(topic, config);
        }
    }

    /** As {@code mqadmin deleteTopic}, which reaches the master only, up to the moment at which the master waits for its slaves. */
    public void delete(String topic) {
        awaitDispatch(master);
        List<QueueId> queues = queuesOf(topic);
        master.host().topics.remove(topic);
        queues.forEach(master.host().committed::remove);
        // The first releases delete from RocksDB only the queues that were used since the start.
        queues.forEach(queue -> master.store().findConsumeQueue(queue.topic(), queue.number()));
        master.store().deleteTopics(queues.stream().map(QueueId::topic).collect(Collectors.toSet()));
        queues.forEach(model::clear);
        kinds.remove(topic);
        deletionsConfirmed = false;
    }

    /** Waits as the master does before it responds to a deletion. */
    public void confirmDeletions() {
        if (!deletionsConfirmed && !mutants.contains(QueueMutant.NO_DELETION_WAIT)) {
            assertEquals(
                    Outcome.CONFIRMED,
                    master.confirmDeletions()
                            .orTimeout(WITHIN_MS, TimeUnit.MILLISECONDS)
                            .join(),
                    "the slaves have followed the deletions");
        }
        deletionsConfirmed = true;
    }

    /** Deletes and creates a topic on a master that responds to no request from now on. */
    public void recreateUnnoticed(String topic) {
        Kind kind = kinds.get(topic);
        master.fallSilent();
        delete(topic);
        create(topic, kind);
    }

    private List<QueueId> queuesOf(String topic) {
        List<QueueId> queues = new ArrayList<>();
        IntStream.range(0, QUEUES_PER_TOPIC).forEach(number -> queues.add(new QueueId(topic, number)));
        if (kinds.get(topic) == Kind.LIGHT) {
            queues.add(lightQueueOf(topic));
        }
        return queues;
    }

    private static QueueId lightQueueOf(String topic) {
        return new QueueId(MixAll.LMQ_PREFIX + topic, 0);
    }

    /** Stores a half message. If it commits, the transaction check also finishes with all earlier ones. */
    void sendInTransaction(QueueId queue, boolean commits) {
        send(StoreServices.HALF, 10);
        if (commits) {
            send(queue, 10, MessageSysFlag.TRANSACTION_COMMIT_TYPE);
            send(StoreServices.OUTCOMES, 1);
            checkTransactions(0);
        }
    }

    private void checkTransactions(int unacknowledged) {
        long end = model.end(StoreServices.HALF);
        model.commit(StoreServices.HALF, end);
        master.services().ifPresent(services -> services.setCheckedUntil(end + unacknowledged));
    }

    public void send(QueueId queue, int bytes) {
        send(queue, bytes, MessageSysFlag.TRANSACTION_NOT_TYPE);
    }

    private void send(QueueId queue, int bytes, int transaction) {
        Kind kind = kinds.get(queue.topic());
        int count = kind == Kind.BATCH ? 1 + bytes % 4 : 1;
        QueueId light = lightQueueOf(queue.topic());
        Map<String, String> properties = new HashMap<>();
        if (count > 1) {
            properties.put(MessageConst.PROPERTY_INNER_NUM, Integer.toString(count));
        }
        if (kind == Kind.LIGHT) {
            properties.put(MessageConst.PROPERTY_INNER_MULTI_DISPATCH, light.topic());
        }
        if (kind == Kind.COMPACTED) {
            properties.put(MessageConst.PROPERTY_KEYS, model.newKey(queue));
        }
        MessageExtBrokerInner message = message(queue, "b".repeat(bytes), properties);
        message.setSysFlag(transaction | (count > 1 ? MessageSysFlag.INNER_BATCH_FLAG : 0));
        PutMessageResult result = master.store().putMessage(message);
        assertEquals(PutMessageStatus.PUT_OK, result.getPutMessageStatus());
        AppendMessageResult stored = result.getAppendMessageResult();
        model.acknowledge(queue, stored.getLogicsOffset(), count, stored.getWroteOffset());
        if (kind == Kind.LIGHT) {
            model.acknowledge(light, model.end(light), 1, stored.getWroteOffset());
        }
    }

    private MessageExtBrokerInner message(QueueId queue, String body, Map<String, String> properties) {
        Map<String, String> all = new HashMap<>(properties);
        if (queue.equals(StoreServices.TIMED)) {
            all.put(TimerMessageStore.TIMER_OUT_MS, Long.toString(dueWallMs));
            all.put(MessageConst.PROPERTY_REAL_TOPIC, FILLER.topic());
            all.put(MessageConst.PROPERTY_REAL_QUEUE_ID, Integer.toString(FILLER.number()));
        }
        MessageExtBrokerInner message = StoreReplica.message(body, all);
        message.setTopic(queue.topic());
        message.setQueueId(queue.number());
        return message;
    }

    public void consume(QueueId queue) {
        awaitDispatch(master);
        commit(queue, model.end(queue));
    }

    void resetOffset(QueueId queue) {
        commit(queue, 0);
    }

    private void commit(QueueId queue, long offset) {
        master.host().committed.put(queue, offset);
        model.commit(queue, offset);
    }

    /** Starts a new file, and lets all earlier ones expire on these replicas. */
    public void expire(List<StoreReplica> where) {
        send(FILLER, StoreReplica.FILE_BYTES / 2);
        send(FILLER, StoreReplica.FILE_BYTES / 2);
        slaves.forEach(this::awaitLog);
        // In practice the timer reads a message days before it expires. Slaves do not pass the master's position.
        awaitTimer(master, model.end(StoreServices.TIMED));
        for (StoreReplica replica : where) {
            awaitDispatch(replica);
            DefaultMessageStore store = replica.store();
            // A file that expires in practice was flushed long ago.
            await(() -> replica + " has flushed its log", () -> store.flush() == store.getMaxPhyOffset());
            replica.queues().checkpoint();
            long lastFile = store.getMaxPhyOffset() - store.getMaxPhyOffset() % StoreReplica.FILE_BYTES;
            await(() -> replica + " has deleted its old files", () -> {
                store.getCommitLog().deleteExpiredFile(0, 0, 0, true, 1);
                return store.getMinPhyOffset() == lastFile;
            });
            if (!storages.get(replica).rocksDb()) {
                await(() -> replica + " has cleaned its queues", () -> expireQueues(store, lastFile));
            }
            model.expireUntil(lastFile);
        }
    }

    /**
     * Makes one pass of RocketMQ's cleaner. That fails on a queue that is being deleted, and on a batch queue whose file another thread
     * holds. The file is then unreadable until a later pass has deleted it.
     */
    private static boolean expireQueues(DefaultMessageStore store, long logBegin) {
        try {
            store.getConsumeQueueTable()
                    .values()
                    .forEach(topic -> topic.values().forEach(queue -> queue.deleteExpiredFile(logBegin)));
            return true;
        } catch (RuntimeException e) {
            System.out.println(
                    "the queues of " + store.getMessageStoreConfig().getStorePathRootDir() + " were not cleaned: " + e);
            return false;
        }
    }

    public void join(StoreReplica replica, boolean killed) throws Exception {
        replica.host().mutants = mutants;
        replica.restart(killed);
        follow(replica);
    }

    /** The slave keeps running, but copies nothing until it {@linkplain #follow follows} again. */
    public void cutOff(StoreReplica slave) throws Exception {
        slaves.remove(slave);
        slave.disconnect();
    }

    public void follow(StoreReplica replica) throws Exception {
        replica.follow(master, epoch);
        slaves.add(replica);
    }

    public void followUnchecked(StoreReplica replica, Set<QueueMutant> defects) throws Exception {
        replica.host().mutants = defects;
        replica.restart(false);
        replica.follow(master, epoch);
        unchecked.add(replica);
        awaitLog(replica);
    }

    /** Starts a new replica with twice the file size, stops it again, and returns the problem that it has named. */
    String joinResized(StoreReplica replica) throws Exception {
        Storage storage = storages.get(replica);
        replica.with(config -> {
            storage.applyTo(config);
            config.setMappedFileSizeCommitLog(2 * StoreReplica.FILE_BYTES);
        });
        join(replica, false);
        String problem = awaitLogOrProblem(replica).orElse("none");
        stop(replica);
        replica.with(storage::applyTo);
        return problem;
    }

    /** Lets a new replica lead a group of its own first. Returns whether it is accepted here; if not, it is stopped. */
    boolean joinForeign(StoreReplica replica, QueueId queue, int messages) throws Exception {
        replica.restart(false);
        replica.lead(1, Set.of(replica.id()));
        for (int i = 0; i < messages; i++) {
            replica.store().putMessage(message(queue, "of another group", Map.of()));
        }
        awaitDispatch(replica);
        follow(replica);
        if (awaitLogOrProblem(replica).isPresent()) {
            stop(replica);
        }
        return slaves.contains(replica);
    }

    public void stop(StoreReplica replica) {
        slaves.remove(replica);
        unchecked.remove(replica);
        replica.close();
    }

    /** Waits until all slaves are in the SyncStateSet and fit, without asking them to compare. */
    public void awaitFit() {
        Set<Long> members = new HashSet<>(Set.of(master.id()));
        for (StoreReplica slave : slaves) {
            awaitLog(slave);
            // A slave compares the compacted topics that its metadata names.
            slave.host().copyOf(master.host());
            await(() -> unfit(slave), () -> problem(slave).isEmpty() && master.mayJoin(slave));
            members.add(slave.id());
        }
        master.replication().setSyncStateSet(members);
        confirmDeletions();
        slaves.forEach(this::copyMetadata);
    }

    private void copyMetadata(StoreReplica slave) {
        slave.host().copyOf(master.host());
        copyProgress(slave);
    }

    private void copyProgress(StoreReplica slave) {
        slave.services()
                .ifPresent(services -> services.copyProgressOf(master.services().orElseThrow()));
    }

    private void assertDeliveredBy(StoreReplica replica) {
        awaitDispatch(replica);
        model.assertDeliveredBy(replica);
        if (replica.services().isPresent()) {
            awaitTimer(replica, model.end(StoreServices.TIMED));
            model.assertPendingIn(replica, dueWallMs);
        }
    }

    private void awaitTimer(StoreReplica replica, long offset) {
        replica.services()
                .ifPresent(services -> await(
                        () -> "the timer of " + replica + " is at " + offset + ", not " + services.scheduledUntil(),
                        () -> {
                            // Repeatedly, as a slave does: RocketMQ's position can step back for a moment.
                            if (!replica.equals(master)) {
                                copyProgress(replica);
                            }
                            return services.scheduledUntil() == offset
                                    || replica.store().getMinOffsetInQueue(StoreServices.TIMED.topic(), 0) == offset;
                        }));
    }

    /** Waits for what a switchover waits for, and checks the consumer's view on every replica. */
    public void check() {
        assertDeliveredBy(master);
        for (StoreReplica slave : slaves) {
            awaitLog(slave);
            slave.host().copyOf(master.host());
            BooleanSupplier compared = slave.queues().compareNow();
            await(
                    () -> unfit(slave),
                    () -> compared.getAsBoolean() && problem(slave).isEmpty());
            assertDeliveredBy(slave);
        }
        deletionsConfirmed = true;
    }

    /** Waits until the comparison in the background has repaired this slave's entries. */
    void awaitEntryComparison(StoreReplica slave) {
        StoreReplica.within(slave + " has compared its entries")
                .ignoreException(IndexOutOfBoundsException.class)
                .untilAsserted(() -> {
                    slave.queues().compareEntries();
                    check();
                });
    }

    private static String unfit(StoreReplica slave) {
        return slave + " is fit; it says: " + problem(slave).orElse("nothing");
    }

    public static Optional<String> problem(StoreReplica slave) {
        return slave.queues().problem().or(CompactedTopics.of(slave.store()).orElseThrow()::problem);
    }

    public void switchOver(StoreReplica next) throws Exception {
        check();
        StoreReplica old = master;
        promote(next);
        follow(old);
    }

    /** Stops all replicas gracefully, and elects one before it has met another. */
    public void restartAll(StoreReplica next) throws Exception {

        check();
        slaves.add(master);
        slaves.forEach(StoreReplica::close);
        startAll(next);
    }

    /** Kills all replicas, which then wait for {@link #startAll}. */
    public void killAll() throws IOException {
        check();
        slaves.add(master);
        for (StoreReplica replica : slaves) {
            replica.kill();
        }
    }

    /** The next master has lost the record of what its timer has delivered, and no replica can tell it. */
    void allowRepeatedDeliveries() {
        mayRepeatDeliveries = true;
    }

    private void awaitRepeatedDeliveries(StoreServices services) {
        awaitTimer(master, model.end(StoreServices.TIMED));
        long lastDueMs = System.currentTimeMillis() - TimeUnit.MINUTES.toMillis(1);
        // It passes every slot of two weeks, which takes longer than one wait.
        for (int days = 14; days >= 0; days--) {
            long stepMs = lastDueMs - TimeUnit.DAYS.toMillis(days);
            await(() -> "the timer of " + master + " has caught up", () -> services.deliveredUntilMs() >= stepMs);
        }
        awaitDispatch(master);
        model.inheritRepetitions(master);
    }

    /** Elects one of the stopped replicas before it has met another. */
    public void startAll(StoreReplica next) throws Exception {
        for (StoreReplica replica : slaves) {
            replica.restart(false);
        }
        promote(next);
    }

    /**
     * Kills the master as soon as the slaves have its log.
     *
     * @param unreplicated a queue to which the master has written a message that reached no slave
     * @return the old master, stopped
     */
    public StoreReplica failOver(StoreReplica next, Optional<QueueId> unreplicated) throws Exception {
        slaves.forEach(this::awaitLog);

        for (StoreReplica slave : followers()) {
            slave.disconnect();
        }
        StoreReplica old = master;
        unreplicated.ifPresent(queue ->
                old.store().putMessage(message(queue, "lost", Map.of(MessageConst.PROPERTY_KEYS, "lost"))));
        // The services have read that message, and their positions reach the slave without it.
        if (unreplicated.equals(Optional.of(StoreServices.TIMED))) {
            awaitTimer(old, model.end(StoreServices.TIMED) + 1);
        } else if (unreplicated.equals(Optional.of(StoreServices.HALF))) {
            checkTransactions(1);
        }
        copyProgress(next);
        old.kill();
        old.host().silent = false;
        promote(next);
        return old;
    }

    private List<StoreReplica> followers() {
        List<StoreReplica> followers = new ArrayList<>(slaves);
        followers.addAll(unchecked);
        return followers;
    }

    private void promote(StoreReplica next) throws Exception {
        slaves.remove(next);
        master = next;
        master.lead(++epoch, Set.of(master.id()));
        if (mayRepeatDeliveries) {
            mayRepeatDeliveries = false;
            master.services().ifPresent(this::awaitRepeatedDeliveries);
        }
        assertDeliveredBy(master);
        // The operator repeats the changes of topics that the failover has undone.
        master.host().topics.keySet().removeIf(topic -> kinds.getOrDefault(topic, Kind.UNLISTED) == Kind.UNLISTED);
        kinds.forEach(this::configure);
        for (StoreReplica slave : followers()) {
            slave.follow(master, epoch);
        }
    }

    private void awaitLog(StoreReplica slave) {
        await(() -> slave + " has the log of " + master, () -> hasLog(slave));
    }

    Optional<String> awaitLogOrProblem(StoreReplica slave) {
        await(
                () -> slave + " has the log of " + master + ", or names a problem",
                () -> hasLog(slave) || slave.replication().logProblem().isPresent());
        return slave.replication().logProblem().map(Unfitness::text);
    }

    private boolean hasLog(StoreReplica slave) {
        // As the broker does periodically.
        master.replication().disconnectOvertakenSlaves();
        slave.roles().connectNow();
        return slave.replication().getHAClient().getCurrentState() == HAConnectionState.TRANSFER
                && slave.ranges().end() == master.ranges().end();
    }

    private void awaitDispatch(StoreReplica replica) {
        DefaultMessageStore store = replica.store();
        QueueStorage storage = new QueueStorage(store);
        await(
                () -> replica + " has dispatched its log",
                () -> store.getReputFromOffset() == store.getMaxPhyOffset()
                        && (!storage.isRocksDb()
                                || storage.writtenUntil() > Math.min(model.lastPosition(), store.getMaxPhyOffset() - 1))
                        && !storage.isWriting());
    }

    /** Awaitility would cost more than the stores do. */
    private static void await(Supplier<String> what, BooleanSupplier condition) {
        long beganNanos = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - beganNanos > TimeUnit.MILLISECONDS.toNanos(WITHIN_MS)) {
                fail("waited in vain until " + what.get());
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
