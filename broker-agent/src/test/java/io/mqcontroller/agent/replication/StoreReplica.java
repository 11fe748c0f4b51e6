package io.mqcontroller.agent.replication;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.core.EpochHistory.Start;
import io.mqcontroller.agent.core.ledger.Outcome;
import io.mqcontroller.agent.core.replica.MasterRole;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.log.MasterLog;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.metadata.tables.PendingChange;
import io.mqcontroller.agent.metadata.tables.TopicGuard;
import io.mqcontroller.agent.queues.compaction.CompactedTopics;
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import io.mqcontroller.agent.role.LedgerTerms;
import io.mqcontroller.agent.role.ReplicatedStates;
import io.mqcontroller.agent.role.StoreRoleSwitch;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.ReplicatedState;
import io.mqcontroller.agent.store.Finding;
import io.mqcontroller.agent.store.StoreCheck;
import io.mqcontroller.agent.store.StoreRepair;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MessageArrivingListener;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.RocksDBMessageStore;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.stats.BrokerStatsManager;
import org.awaitility.core.ConditionFactory;
import org.rocksdb.RocksDB;

/** A real store that replicates as under an agent, without the broker around it. */
public final class StoreReplica implements AutoCloseable {
    /** Stores share a table that they fill when they are made. */
    static final Object CONSTRUCTION = new Object();

    public static final int FILE_BYTES = 64 * 1024;
    private static final int WITHIN_S = 60;
    /** Shared, because each has threads that no store ends. */
    private static final BrokerStatsManager STATISTICS = new BrokerStatsManager("c", true);

    private final Map<String, StoreReplica> others;
    private final Path folder;
    private final long id;
    private volatile DefaultMessageStore store;
    private ConfirmedHaService replication;
    private SharedLedger slaves;
    private StoreRoleSwitch roles;
    private RecordingBroker broker;
    private Optional<StoreServices> services = Optional.empty();
    private long checkedUntil;
    /** Its aged log ends here, and has no message of the tests' topic. */
    private long agedUntil;

    private final StoreQueueHost host;
    private Consumer<AgentStoreConfig> settings = config -> {};
    private Consumer<DefaultMessageStore> afterLoad = loaded -> {};

    private volatile boolean inSyncStateSet = true;

    /** @param others replicas by the address that {@link #follow} gives, this one among them */
    public StoreReplica(Path folder, long id, Map<String, StoreReplica> others) {
        this.folder = folder;
        this.id = id;
        this.others = others;
        host = new StoreQueueHost(address -> others.get(address).host);
        others.put(address(), this);
    }

    /**
     * From 5.5.1 on all stores of a process share one native compaction filter, which each store frees when it opens or closes. They
     * work without it, as on a platform for which RocketMQ has no such library.
     */
    private static void disableCompactionFilter() throws ReflectiveOperationException {
        if (RocketMqRelease.running().compareTo(new RocketMqRelease(5, 5, 1)) >= 0) {
            RocksDB.loadLibrary();
            Field loaded = Class.forName("org.apache.rocketmq.store.rocksdb.CqCompactionFilterJni")
                    .getDeclaredField("loaded");
            loaded.setAccessible(true);
            loaded.set(null, false);
        }
    }

    /** Changes the configuration for every later start. */
    public StoreReplica with(Consumer<AgentStoreConfig> changes) {
        settings = changes;
        return this;
    }

    /** The aged store of a seed, for this class's files. */
    public static AgedStore aged(long seed) {
        return AgedStore.draw(seed, FILE_BYTES, System.currentTimeMillis());
    }

    /** Writes the store with which this replica begins, in its present configuration. Returns the entries of its queues. */
    public List<AgedStore.Entry> beginWith(AgedStore aged) {
        List<AgedStore.Entry> entries = new ArrayList<>();
        aged.writeTo(MixAll.object2Properties(newConfig()), entries::add);
        agedUntil = entries.stream()
                .mapToLong(entry -> entry.position() + entry.size())
                .max()
                .orElseThrow();
        return entries;
    }

    /** Runs at every later start, between the store's load and its start. */
    public void afterLoad(Consumer<DefaultMessageStore> action) {
        afterLoad = action;
    }

    /** The broker metadata, which outlives a restart. */
    public StoreQueueHost host() {
        return host;
    }

    /** Present while a store with {@code timerWheelEnable} is open. */
    Optional<StoreServices> services() {
        return services;
    }

    /** Whether this master would let the slave join the SyncStateSet. */
    public boolean mayJoin(StoreReplica slave) {
        return slaves.review(slave.id(), slave, false).mayJoin();
    }

    /** Begins the wait of a master before it responds to a deletion. */
    public CompletableFuture<Outcome> confirmDeletions() {
        try {
            return PendingChange.begin(slaves, List::of, Integer.MAX_VALUE)
                    .confirm(true, queues().storeDeletions(), false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public ReplicatedQueues queues() {
        return ReplicatedQueues.of(store);
    }

    public Path folder() {
        return folder;
    }

    public long id() {
        return id;
    }

    private String address() {
        return "replica-" + id;
    }

    /** As a broker that has never heard of a controller. */
    public StoreReplica open() throws Exception {
        return open(BrokerRole.SYNC_MASTER, MixAll.MASTER_ID);
    }

    /** As a broker in controller mode, which has no role at first. */
    public void restart(boolean killed) throws Exception {
        close();
        Files.createDirectories(folder);
        if (killed) {
            Files.write(folder.resolve("abort"), new byte[0]);
        }
        open(BrokerRole.SLAVE, -1);
    }

    private AgentStoreConfig newConfig() {
        AgentStoreConfig config = new AgentStoreConfig();
        config.useAllInSync(false);
        // If it were heeded, no queue would be whole after a cut.
        config.setEnableBuildConsumeQueueConcurrently(true);
        config.setStorePathRootDir(folder.toString());
        config.setStorePathCommitLog(folder.resolve("commitlog").toString());
        config.setStorePathEpochFile(folder.resolve("epochFileCheckpoint").toString());
        config.setMappedFileSizeCommitLog(FILE_BYTES);
        config.setMappedFileSizeConsumeQueue(20 * 1_000);
        config.setMaxHashSlotNum(100);
        config.setMaxIndexNum(1_000);
        config.setTimerWheelEnable(false);
        config.setHaListenPort(0);
        config.setHaSendHeartbeatInterval(100);
        // So that tests with three replicas have both ways of confirming.
        config.setFlushDiskType(id == 3 ? FlushDiskType.SYNC_FLUSH : FlushDiskType.ASYNC_FLUSH);
        settings.accept(config);
        return config;
    }

    private StoreReplica open(BrokerRole role, long brokerId) throws Exception {
        AgentStoreConfig config = newConfig();
        config.setBrokerRole(role);
        if (config.isEnableRocksDBStore()) {
            disableCompactionFilter();
        }
        // From 5.4 on each store opens a database here for features that are off. That would be half of a test's work.
        Files.createDirectories(folder);
        Files.write(folder.resolve("rocksdbstore"), new byte[0]);
        BrokerConfig identity = new BrokerConfig();
        identity.setBrokerId(brokerId);
        identity.setEnableControllerMode(true);
        identity.setBrokerIP1("127.0.0.1");
        synchronized (CONSTRUCTION) {
            MessageArrivingListener listener = (topic, queue, offset, tags, time, bits, properties) -> {};
            store = config.isEnableRocksDBStore()
                    ? new RocksDBMessageStore(config, STATISTICS, listener, identity, host.topics)
                    : new DefaultMessageStore(config, STATISTICS, listener, identity, host.topics);
        }
        replication = new ConfirmedHaService(
                () -> {},
                address -> others.get(address).log(),
                () -> inSyncStateSet,
                new TopicGuard(host.topics::containsKey, host::fetchTopics));
        slaves = new SharedLedger(
                ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE / 2),
                replication::commitRule,
                Clock::monotonicMs,
                cause -> {});
        StoreSetup.apply(store, replication, host, slaves);
        if (host.mutants.contains(QueueMutant.NO_QUEUE_START)) {
            ReplicatedQueues queues = queues();
            store.getDispatcherList().remove(queues);
            store.getDispatcherList().addLast(queues);
        }
        broker = new RecordingBroker(store, () -> services.map(StoreServices::positions));
        replicateWith(ReplicatedState.NONE);
        roles = new StoreRoleSwitch(store, replication, broker);
        assertTrue(store.load());
        afterLoad.accept(store);
        if (config.isTimerWheelEnable()) {
            services = Optional.of(new StoreServices(store, folder, checkedUntil));
        }
        services.map(StoreServices::positions).ifPresent(this::replicateWith);
        store.start();
        services.ifPresent(StoreServices::start);
        host.serve(store);
        replication.setLocalBrokerId(id);
        replication.setSyncStateSet(Set.of(id));
        return this;
    }

    /** Replicates what a store has, and these positions of services. The recording broker stands in for the tables. */
    public void replicateWith(ReplicatedState positions) {
        replication.replicateWith(new ReplicatedStates(kind -> switch (kind) {
            case LEDGER -> new LedgerTerms(slaves);
            case TABLES -> broker;
            case QUEUES -> queues();
            case COMPACTED_TOPICS ->
                CompactedTopics.of(store).map(ReplicatedState.class::cast).orElse(ReplicatedState.NONE);
            case CONSUMER_POSITIONS, CLAIMS -> ReplicatedState.NONE;
            case SERVICE_POSITIONS -> positions;
        }));
    }

    @Override
    public void close() {
        if (store != null) {
            host.master = null;
            host.serve(null);
            checkedUntil = services.map(StoreServices::checkedUntil).orElse(0L);
            services.ifPresent(StoreServices::close);
            services = Optional.empty();
            // RocketMQ sleeps for 3 s before it closes anything, and continues when that sleep is interrupted.
            Thread.currentThread().interrupt();
            store.shutdown();
            closeFiles();
            store = null;
        }
    }

    /** RocketMQ leaves that to the end of the process. A campaign opens thousands of stores in one. */
    private void closeFiles() {
        List<MappedFile> files =
                new ArrayList<>(store.getCommitLog().getMappedFileQueue().getMappedFiles());
        store.getConsumeQueueTable().values().stream()
                .flatMap(topic -> topic.values().stream())
                .flatMap(queue -> StoreInternals.filesOf(queue).stream())
                .forEach(queue -> files.addAll(queue.getMappedFiles()));
        try {
            for (MappedFile file : files) {
                file.getFileChannel().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Closes the store, and undoes what only a graceful stop records. */
    public void kill() throws IOException {
        Map<Path, byte[]> before = new HashMap<>(Map.of(folder.resolve("abort"), new byte[0]));
        for (String name : List.of("queueCheckpoint", "checkpoint")) {
            before.put(folder.resolve(name), Files.readAllBytes(folder.resolve(name)));
        }
        List<Path> logFiles = StoreFiles.list(folder.resolve("commitlog"), StoreFiles::isSegment);
        int fileBytes = store().getMessageStoreConfig().getMappedFileSizeCommitLog();
        close();
        // Only a graceful stop deletes the files that RocketMQ has created in advance.
        logFiles.stream().filter(Files::notExists).forEach(file -> before.put(file, new byte[fileBytes]));
        for (Map.Entry<Path, byte[]> file : before.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
    }

    /** Checks and repairs the closed store as the launcher does. Returns the reasons for which a broker would not start. */
    List<String> repairFiles() throws IOException {
        AgentStoreConfig config = new AgentStoreConfig();
        config.setStorePathRootDir(folder.toString());
        config.setMappedFileSizeCommitLog(FILE_BYTES);
        settings.accept(config);
        List<Finding> findings = StoreCheck.findings(StoreFiles.of(MixAll.object2Properties(config)));
        StoreRepair.repair(findings);
        return findings.stream()
                .filter(finding -> finding.remedy() == Finding.Remedy.REFUSE)
                .map(Finding::toString)
                .toList();
    }

    /** Takes messages as it is, master or a broker that has never heard of a controller. */
    public void write(String body, int messages) {
        for (int i = 0; i < messages; i++) {
            assertEquals(PutMessageStatus.PUT_OK, write(body + i));
        }
    }

    /** @return whether it counts as acknowledged, as far as replication goes */
    public PutMessageStatus write(String body) {
        return write(body, Map.of());
    }

    public PutMessageStatus write(String body, Map<String, String> properties) {
        return store.putMessage(message(body, properties)).getPutMessageStatus();
    }

    public static MessageExtBrokerInner message(String body, Map<String, String> properties) {
        MessageExtBrokerInner message = new MessageExtBrokerInner();
        message.setTopic("t");
        message.setQueueId(0);
        message.setBody(body.getBytes(StandardCharsets.UTF_8));
        message.setBornHost(new InetSocketAddress("127.0.0.1", 1));
        message.setStoreHost(new InetSocketAddress("127.0.0.1", 1));
        message.setBornTimestamp(1);
        MessageAccessor.setProperties(message, new HashMap<>(properties));
        message.setPropertiesString(MessageDecoder.messageProperties2String(properties));
        return message;
    }

    public void lead(int epoch, Set<Long> syncStateSet) throws Exception {
        host.master = null;
        roles.becomeMaster(new MasterRole(id, epoch, new TreeSet<>(syncStateSet)));
    }

    /** The controllers elect it again, as after a switch-over that is called off: its slaves stay connected. */
    public void leadOn(int epoch) throws Exception {
        lead(epoch, replication.getSyncStateSet());
    }

    public void follow(StoreReplica master, int epoch) throws Exception {
        follow(master, epoch, master.store.getMessageStoreConfig().getHaListenPort());
    }

    public void follow(StoreReplica master, int epoch, int haPort) throws Exception {
        host.master = master.host;
        roles.becomeSlave(new SlaveRole(id, epoch, master.id, master.address(), "127.0.0.1:" + haPort));
    }

    /** As a slave of an unmodified master, whose replication address the controllers do not know. */
    void followByRoute(StoreReplica master, int epoch, String haAddressInRoute) throws Exception {
        host.master = master.host;
        roles.becomeSlave(new SlaveRole(id, epoch, master.id, master.address(), ""));
        store.updateHaMasterAddress(haAddressInRoute);
        roles.connectNow();
    }

    /** For its next connection. */
    void copyFrom(int haPort) {
        roles.followHaAddress("127.0.0.1:" + haPort);
    }

    /** Copies nothing more by itself. */
    public void disconnect() throws Exception {
        replication.getHAClient().shutdown();
        // Or following the same master again would leave the connection as it is.
        roles = new StoreRoleSwitch(store, replication, broker);
    }

    /** Takes batches as RocketMQ's client does. They end anywhere, and so does what all slaves have confirmed. */
    public void copy(StoreReplica master, long until, long confirmed) {
        for (long at = ranges().end(); at < until; at = ranges().end()) {
            byte[] batch = master.ranges().read(at, (int) Math.min(until - at, FILE_BYTES - at % FILE_BYTES));
            assertTrue(store.appendToCommitLog(at, batch, 0, batch.length));
        }
        store.setConfirmOffset(confirmed);
    }

    /** Waits until consumers can read all messages of the log, each in its place. */
    public void awaitAllReadable() {
        List<Long> stored = new ArrayList<>();
        for (long at = ranges().begin(); at < ranges().end(); ) {
            long size = ranges().sizeAt(at);
            assertTrue(size >= 0, this + " has no message at " + at);
            if (size > 0 && at >= agedUntil) {
                stored.add(at);
            }
            at += size > 0 ? size : FILE_BYTES - at % FILE_BYTES;
        }
        within(this + " has all in its queue")
                .untilAsserted(() -> assertEquals(
                        stored,
                        LongStream.range(0, store.getMaxOffsetInQueue("t", 0))
                                .mapToObj(index -> store.getCommitLogOffsetInQueue("t", 0, index))
                                .toList()));
    }

    /** What the controllers say of it as a slave. */
    public void beInSyncStateSet(boolean member) {
        inSyncStateSet = member;
    }

    /** As if the disk had taken nothing from there on, within the last file. */
    public void zeroFrom(long offset) {
        SelectMappedBufferResult rest = store.getCommitLog().getData(offset);
        rest.getByteBuffer().put(new byte[rest.getSize()]);
        rest.release();
    }

    /** Replicates on, but answers no questions. */
    public void fallSilent() {
        // Waits for a response that is being built, which could still show what the test does next.
        synchronized (host) {
            host.silent = true;
        }
    }

    /** Waits for what stores do in the background, longer than a busy machine takes. */
    public static ConditionFactory within(String what) {
        return await(what).atMost(WITHIN_S, TimeUnit.SECONDS);
    }

    /** Waits until this slave has what its master has; its thread is woken as the broker does. */
    public void awaitAllOf(StoreReplica master) {
        // Each time a silent master's port is tried, for which it starts two threads: no more often than in a broker.
        within(this + " has all of " + master)
                .pollInterval(master.host.silent ? 200 : 20, TimeUnit.MILLISECONDS)
                .until(() -> {
                    roles.connectNow();
                    // Before that the ends may be equal by chance.
                    return replication.getHAClient().getCurrentState() == HAConnectionState.TRANSFER
                            && ranges().end() == master.ranges().end();
                });
    }

    /** Every byte that both have. */
    public void assertSameAs(StoreReplica other) {
        assertEquals(other.ranges().end(), ranges().end());
        long from = Math.max(ranges().begin(), other.ranges().begin());
        int length = (int) (ranges().end() - from);
        byte[] mine = ranges().read(from, length);
        assertEquals(length, mine.length);
        assertEquals(-1, Arrays.mismatch(mine, other.ranges().read(from, length)), () -> this + " and " + other);
    }

    public List<Start> epochsWithMessages() {
        return epochs().stream()
                .filter(start -> start.offset() < ranges().end())
                .toList();
    }

    private List<Start> epochs() {
        return replication.getEpochEntries().stream()
                .map(entry -> new Start(entry.getEpoch(), entry.getStartOffset()))
                .toList();
    }

    public LogRanges ranges() {
        return new LogRanges(store);
    }

    public DefaultMessageStore store() {
        return store;
    }

    public StoreRoleSwitch roles() {
        return roles;
    }

    RecordingBroker broker() {
        return broker;
    }

    public ConfirmedHaService replication() {
        return replication;
    }

    /** This log as another replica sees it. */
    private MasterLog log() {
        return new MasterLog() {
            @Override
            public boolean leads() {
                return store.getMessageStoreConfig().getBrokerRole() != BrokerRole.SLAVE;
            }

            @Override
            public Epochs epochs() throws IOException {
                if (host.silent) {
                    throw new IOException("no answer");
                }
                return new Epochs(StoreReplica.this.epochs(), ranges().end());
            }

            @Override
            public ReplicationTlsMode announcedTls() {
                return replication.tlsMode();
            }

            @Override
            public long begin() {
                return ranges().begin();
            }

            @Override
            public long fileSize() {
                return ranges().fileSize();
            }

            @Override
            public boolean holds(long offset, byte[] message) {
                return Arrays.equals(message, ranges().read(offset, message.length));
            }
        };
    }

    /** Gives this replica, which is closed, a copy of another one's files, which is closed too. */
    public void copyOf(StoreReplica other) throws IOException {
        host.copyOf(other.host);
        StoreDamage.copy(other.folder, folder);
    }

    /** Restarts as after a power cut, before which this part of the log had not reached the disk. */
    public void lose(long from, long until) throws Exception {
        close();
        for (long base = from - from % FILE_BYTES; base < until; base += FILE_BYTES) {
            Path path = folder.resolve("commitlog").resolve(UtilAll.offset2FileName(base));
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
                long begin = Math.max(from, base);
                file.seek(begin - base);
                file.write(new byte[(int) (Math.min(until, base + FILE_BYTES) - begin)]);
            }
        }
        restart(true);
    }

    /** The oldest files expire while the store is open. */
    public void expireOpen(int files) {
        long begin = ranges().begin() + (long) files * FILE_BYTES;
        // RocketMQ skips a file that another thread holds.
        within(this + " has deleted its old files").until(() -> {
            store.getCommitLog().deleteExpiredFile(0, 0, Long.MAX_VALUE, true, 1);
            return store.getCommitLog().getMappedFileQueue().getMinOffset() == begin;
        });
        replication.truncateEpochFilePrefix(ranges().begin() - 1);
    }

    /** As after some days: the oldest files are gone. The store is closed. */
    public void expire(int files) throws IOException {
        try (Stream<Path> log = Files.list(folder.resolve("commitlog"))) {
            log.sorted().limit(files).forEach(file -> {
                try {
                    Files.delete(file);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }

    @Override
    public String toString() {
        return address()
                + (store == null
                        ? " closed"
                        : " [" + ranges().begin() + ", " + ranges().end() + "] epochs " + replication.getEpochEntries()
                                + replication
                                        .logProblem()
                                        .map(problem -> " " + problem.text())
                                        .orElse(""));
    }
}
