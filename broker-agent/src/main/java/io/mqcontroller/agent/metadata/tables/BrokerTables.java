package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.compat.ConfigStorage;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.jobs.TaskQueue;
import io.mqcontroller.agent.metadata.FollowedMaster;
import io.mqcontroller.agent.metadata.MasterRequests;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.metadata.SyncFailures;
import io.mqcontroller.agent.metadata.offsets.ChangesServer;
import io.mqcontroller.agent.metadata.offsets.OffsetRestore;
import io.mqcontroller.agent.metadata.offsets.OffsetTable;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.ParkedRequests;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.runtime.ReplicatedState;
import io.mqcontroller.agent.store.SyncedCopies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.store.hook.PutMessageHook;

/** The tables beside a broker's log: a slave copies them from its master, a master sends them to its slaves. */
public final class BrokerTables implements ReplicatedState {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final String BEHIND = "its topic and subscription tables are behind";

    private final BrokerController broker;
    private final OffsetTable offsets;
    private final DurableTopics durableTopics;
    private final Peers peers;
    private final JobScope jobs = new JobScope();
    private final TaskQueue restores = new TaskQueue(JobKind.RESTORE_OFFSETS);

    /** In order, so that a promotion starts no thread for each request that it releases. */
    private final TaskQueue unparked = new TaskQueue(JobKind.SERVE_PARKED);

    private final ChangesServer server;
    private final ParkedRequests parked;
    private final Supplier<BooleanSupplier> compareQueues;
    private final BiConsumer<String, Runnable> whenAccepted;
    private final BooleanSupplier leads;
    private final SharedLedger slaves;
    private final List<ReplicatedTable> tables = new CopyOnWriteArrayList<>();
    private final ReplicatedTable topics;
    private volatile MetadataSync copy;

    /**
     * @param leads whether this broker is master
     * @param compareQueues starts a comparison of a slave's queues with the master's; its result tells whether that has finished
     * @param whenAccepted runs a task once the commit log may follow the master at this address
     */
    public BrokerTables(
            BrokerController broker,
            SyncedCopies files,
            BooleanSupplier leads,
            SharedLedger slaves,
            Peers peers,
            Supplier<BooleanSupplier> compareQueues,
            BiConsumer<String, Runnable> whenAccepted) {
        this.whenAccepted = whenAccepted;
        this.compareQueues = compareQueues;
        this.broker = broker;
        this.slaves = slaves;
        this.peers = peers;
        offsets = new OffsetTable(broker.getConsumerOffsetManager());
        this.leads = leads;
        parked = new ParkedRequests(leads, JobKind.SERVE_PARKED.after(ParkedRequests.DEADLINE_MS));
        server = new ChangesServer(broker, offsets, slaves, leads, jobs.add(JobKind.SERVE_OFFSETS));
        topics = replicate(new TopicTable(broker, files));
        replicate(new MappingTable(broker, files));
        replicate(new GroupTable(broker, files));
        replicate(new ReadBanTable(broker, files));
        replicate(new RequestModeTable(broker, files));
        AuthTable.of(broker.getAuthConfig()).forEach(this::replicate);
        durableTopics = new DurableTopics(broker.getTopicConfigManager(), topics);
        // The journals keep what a failed flush has not written.
        jobs.add(JobKind.FLUSH_TABLES).repeat(this::flush);
    }

    /** Adds a table to those that slaves replicate and a switchover waits for. To be called before the broker's first role. */
    public ReplicatedTable replicate(Table<?> table) {
        Path directory = Path.of(broker.getMessageStoreConfig().getStorePathRootDir(), "config");
        try {
            ReplicatedTable added = new ReplicatedTable(
                    new TableReplica(table, directory),
                    new TableFeed.Context(
                            slaves,
                            () -> broker.getMessageStore().getStateMachineVersion(),
                            () -> ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE),
                            warning -> LOG.warn("agent: {}", warning)));
            tables.add(added);
            return added;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot read the journal of " + table.name() + " in " + directory
                            + "; check the disk and the file's permissions",
                    e);
        }
    }

    private void flush() throws IOException {
        for (ReplicatedTable table : tables) {
            table.flushIfDue();
        }
    }

    /** Serves the tables to slaves at a port; they ask at the broker's ports for clients. */
    public void serveAt(RemotingServer port) {
        port.registerProcessor(AgentRequest.METADATA_CHANGES.code(), parked.around(server, unparked), null);
        GroupIdentity group = GroupIdentity.of(broker.getBrokerConfig());
        port.registerProcessor(
                AgentRequest.TABLE_ENTRIES.code(),
                group.guard(parked.around(new TableServer(tables, slaves, leads), unparked)),
                null);
        port.registerProcessor(
                AgentRequest.RESTORE_OFFSETS.code(),
                group.guard(new OffsetRestore(
                        broker, () -> leads.getAsBoolean() && !topics.replica().isVerified())),
                restores);
    }

    /** The feeds of these tables; none unless this broker is master. */
    public List<TableFeed> feedsOf(Set<String> names) {
        return tables.stream()
                .filter(table -> names.contains(table.name()))
                .flatMap(table -> table.feed().stream())
                .toList();
    }

    public SharedLedger slaves() {
        return slaves;
    }

    public boolean leads() {
        return leads.getAsBoolean();
    }

    /** Holds the requests of slaves that arrive before this broker's promotion has finished. */
    public ParkedRequests parkedRequests() {
        return parked;
    }

    @Override
    public void lead() {
        server.onPromotion();
    }

    @Override
    public void afterLead() {
        parked.release();
    }

    @Override
    public void beforeLead() {
        stopFollowing();
    }

    @Override
    public synchronized void beforeFollow(SlaveRole role) {
        endCopy(role.masterAddress());
        MasterRequests master =
                new MasterRequests(peers, GroupIdentity.of(broker.getBrokerConfig()), role.masterAddress());
        MetadataSync next = new MetadataSync(broker, master, role.brokerId(), tables, offsets, compareQueues);
        copy = next;
        offsets.resets().hold();
        whenAccepted.accept(role.masterAddress(), () -> next.startAfter(role.compareAfterMs()));
    }

    @Override
    public void leaveGroup() {
        stopFollowing();
    }

    /** A truncation may move offsets back, and the master sends only those that it has changed itself. */
    @Override
    public void truncate(long end, Runnable truncation) {
        boolean shortens = end < broker.getMessageStore().getMaxPhyOffset();
        truncation.run();
        MetadataSync now = copy;
        if (shortens && now != null && now.complete()) {
            now.fetchAllOffsetsAgain();
        }
    }

    private synchronized void stopFollowing() {
        endCopy(null);
        copy = null;
        offsets.resets().activate();
    }

    /** @param nextMaster null: this broker */
    private void endCopy(String nextMaster) {
        if (copy != null) {
            copy.end();
        }
        tables.forEach(table -> table.setMaster(nextMaster == null));
        broker.getSlaveSynchronize().setMasterAddr(nextMaster);
    }

    /** Makes a slave's configuration of a topic at least as new as the message at this position. Blocks for a bounded time. */
    public void refreshTopic(String topic, long position) {
        refreshTopics(Set.of(topic), position);
    }

    private boolean refreshTopics(Set<String> topics, long position) {
        MetadataSync now = copy;
        return now != null && now.refreshTopics(topics, position);
    }

    /** Keeps a slave from confirming a message whose topic it could lose. */
    public TopicGuard topicGuard() {
        return new TopicGuard(topics.replica()::isStored, names -> refreshTopics(names, Long.MAX_VALUE));
    }

    /** Keeps a master from appending a message whose topic it could lose. */
    public PutMessageHook topicHook() {
        return durableTopics;
    }

    /** Where the log of the followed master ended about a second ago; 0 if that is not known. Does not block. */
    public long masterLogEnd() {
        MetadataSync now = copy;
        return now == null ? 0 : now.masterLogEnd();
    }

    /** Sets the offsets of all groups in a queue to 0. A slave then fetches its master's again, which may be newer than the rewind. */
    public void rewindConsumers(String topic, int queue) {
        offsets.rewind(topic, queue);
        MetadataSync now = copy;
        if (now != null) {
            now.fetchAllOffsetsAgain();
        }
    }

    /** Whether the tables here were once equal to the master's, since this master is followed. */
    public boolean complete() {
        MetadataSync now = copy;
        return now == null || now.complete();
    }

    /** Why this slave's requests to its master fail, if a setting or the network is at fault. */
    public Optional<String> accessProblem() {
        return behind().flatMap(MetadataSync::failure)
                .filter(SyncFailures.Cause::needsOperator)
                .map(cause -> BEHIND + ": " + cause.text());
    }

    @Override
    public Optional<String> problem() {
        if (copy != null
                && broker.getMessageStoreConfig().isEnableLmq()
                && ConfigStorage.hidesLightOffsets(broker.getConsumerOffsetManager())) {
            return Optional.of(
                    "the consumer offsets of light message queues (enableLmq) cannot be replicated from RocksDB;"
                            + " set configManagerVersion=v1, and on RocketMQ 5.3.0 storeType=default");
        }
        return behind().map(sync -> BEHIND
                + sync.failure()
                        .map(cause -> ": " + cause.text())
                        .orElse(" those of the master, or its consumer offsets"));
    }

    private Optional<MetadataSync> behind() {
        return Optional.ofNullable(copy).filter(MetadataSync::isBehind);
    }

    /** The master that is followed; empty: this broker is the master, or follows none yet. */
    public Optional<FollowedMaster> master() {
        return Optional.ofNullable(copy).map(MetadataSync::master);
    }

    @Override
    public void handOver() {
        long number = slaves.ask(SlaveLedger::beginHandOver);
        for (ReplicatedTable table : tables) {
            table.feed().ifPresent(feed -> feed.handOver(number));
        }
        server.onHandOver();
    }

    public synchronized void close() {
        if (copy != null) {
            copy.end();
        }
        jobs.end();
        restores.shutdownNow();
        for (ReplicatedTable table : tables) {
            try {
                table.close();
            } catch (IOException e) {
                LOG.warn(
                        "agent: {} could not be flushed; the next start reads its journal: {}",
                        table.name(),
                        e.toString());
            }
        }
    }
}
