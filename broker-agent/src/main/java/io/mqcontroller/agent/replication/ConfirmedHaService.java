package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.compat.DispatcherLoop;
import io.mqcontroller.agent.compat.DispatcherStop;
import io.mqcontroller.agent.compat.Feature;
import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.core.reports.ReplicationEncryption;
import io.mqcontroller.agent.core.reports.Work;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.log.AckWatermark;
import io.mqcontroller.agent.log.LogPreloader;
import io.mqcontroller.agent.log.LogResidue;
import io.mqcontroller.agent.log.LogTail;
import io.mqcontroller.agent.log.MasterLog;
import io.mqcontroller.agent.log.SavedRanges;
import io.mqcontroller.agent.metadata.tables.TopicGuard;
import io.mqcontroller.agent.peers.authentication.PendingConnections;
import io.mqcontroller.agent.peers.authentication.ReplicaAuthenticator;
import io.mqcontroller.agent.peers.authentication.SlaveAuthentication;
import io.mqcontroller.agent.peers.authentication.SlaveHandshake;
import io.mqcontroller.agent.peers.tls.Link;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import io.mqcontroller.agent.runtime.ReplicatedState;
import io.mqcontroller.agent.runtime.WorkMonitor;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.rocksdb.RocksDBException;

/**
 * Apache's replication service ({@code AutoSwitchHAService}), with the SyncStateSet that the agent gives it and no
 * other. Apache's own service takes a slave out of the set when its connection ends, before any controller has agreed
 * (5.5), or when the master is told to become a slave; a write that waits for that slave is then acknowledged, and lost
 * if the slave is elected. Here only {@link #commitBy} changes it.
 */
public final class ConfirmedHaService extends AutoSwitchHAService {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** Stands for the former members in RocketMQ's copy of the SyncStateSet. */
    private static final long FORMER_MEMBERS = -2;

    private final Runnable progressed;
    private volatile long brokerId;

    private volatile ReplicatedState states = ReplicatedState.NONE;
    private volatile IntSupplier members = () -> 0;
    private volatile LongSupplier masterEnd = () -> 0;
    private volatile CommitRule rule = new CommitRule(0, Set.of(), 0, 1);
    private final Function<String, MasterLog> replicaLogs;
    private final BooleanSupplier inSyncStateSet;
    private final TopicGuard topics;
    private final PendingConnections pending = new PendingConnections(this::serve);
    private volatile ReplicaAuthenticator authenticator = ReplicaAuthenticator.open();
    private volatile SlaveAuthentication authentication = authenticator.asSlave();
    private final PendingWrites writes = new PendingWrites(
            this::commitRule,
            this::confirmedOffsets,
            () -> getDefaultMessageStore().getMessageStoreConfig().getSlaveTimeout());
    private final LogPreloader preloader = new LogPreloader(
            () -> getDefaultMessageStore().getCommitLog().getMappedFileQueue().getLastMappedFile());
    private EpochFile epochs;
    private SlaveLogPreparation preparation;
    private LogResidue residue;

    /** The thread that is in {@link #changeToMaster}; null: none. */
    private volatile Thread promoting;

    /**
     * @param progressed called when a slave has caught up or has gone; must not block
     * @param replicaLogs the log of the replica with this address
     * @param inSyncStateSet whether this broker is, as far as it knows; must not block
     */
    public ConfirmedHaService(
            Runnable progressed,
            Function<String, MasterLog> replicaLogs,
            BooleanSupplier inSyncStateSet,
            TopicGuard topics) {
        this.topics = topics;
        this.inSyncStateSet = inSyncStateSet;
        this.progressed = progressed;
        this.replicaLogs = replicaLogs;
    }

    @Override
    public void init(DefaultMessageStore store) throws IOException {
        StoreInternals.replaceConnections(this);
        super.init(store);
        groupTransferService = writes;
        waitNotifyObject = new SenderWakeUps(() -> store.isTransientStorePoolEnable() && !writes.isEmpty());
        acceptSocketService = new Acceptor(store.getMessageStoreConfig());
        // The load has cut what pointed behind the log, and nothing runs yet.
        StoreTruncation.eraseBehindQueues(store);
        ReplicatedQueues.of(store).onLoaded();
        epochs = new EpochFile(store.getMessageStoreConfig().getStorePathEpochFile());
        epochs.initCacheFromFile();
        StoreInternals.replaceEpochFile(this, epochs);
        preparation = new SlaveLogPreparation(store, epochs, replicaLogs);
        residue = new LogResidue(store);
    }

    /** The store calls this after it has started its dispatcher. */
    @Override
    public void start() throws Exception {
        DispatcherLoop.takeOver(getDefaultMessageStore());
        ReplicatedQueues.of(getDefaultMessageStore()).start();
        TornTailRepair.of(getDefaultMessageStore()).run(savedRanges());
        residue.search();
        if (getDefaultMessageStore().isSyncDiskFlush()) {
            preloader.start();
        }
        super.start();
    }

    /** Sets whom the replication port serves, and how this broker authenticates as a slave. To be called before it has a role. */
    public void authenticateBy(ReplicaAuthenticator rules) {
        authenticator = rules;
        authentication = rules.asSlave();
    }

    /** @param size of the SyncStateSet, as far as this broker knows; must not block */
    public void learnMembersFrom(IntSupplier size) {
        members = size;
    }

    /** @param end of the master's log, as far as this slave has heard apart from the replication, or 0; must not block */
    public void learnMasterEndFrom(LongSupplier end) {
        masterEnd = end;
    }

    public void reportTo(WorkMonitor monitor, DefaultMessageStore store) {
        monitor.watch(Work.COPY_LOG, () -> getHAClient() instanceof AgentHaClient client ? client.uncopiedBytes() : 0);
        // The dispatcher has no position before the store has started.
        monitor.watch(Work.DISPATCH, () -> store.isShutdown() ? 0 : store.dispatchBehindBytes());
        ReplicatedQueues.of(store).reportTo(monitor);
    }

    /** Sets the state that is replicated beside the commit log. To be called before the store is loaded. */
    public void replicateWith(ReplicatedState replicated) {
        states = replicated;
    }

    public ReplicatedState states() {
        return states;
    }

    LogResidue residue() {
        return residue;
    }

    /** Sends each new connection through authentication. RocketMQ's own loop would log every probe of another replica. */
    private final class Acceptor extends AcceptSocketService {
        private static final long RETRY_MS = 100;

        private final MessageStoreConfig config;
        private volatile ServerSocketChannel port;

        Acceptor(MessageStoreConfig config) {
            super(config);
            this.config = config;
        }

        @Override
        public String getServiceName() {
            return "AutoSwitchAcceptSocketService";
        }

        @Override
        public void beginAccept() throws IOException {
            port = ServerSocketChannel.open();
            port.socket().setReuseAddress(true);
            port.bind(new InetSocketAddress(config.getHaListenPort()));
            config.setHaListenPort(port.socket().getLocalPort());
        }

        /** Ends with the interrupt of the shutdown, which closes the port. */
        @Override
        public void run() {
            while (port.isOpen()) {
                try {
                    pending.add(port.accept(), authenticator);
                } catch (IOException e) {
                    if (port.isOpen()) {
                        LOG.warn("agent: the replication port cannot accept a connection: {}", e.toString());
                        Wait.backOff(RETRY_MS);
                    }
                }
            }
        }

        @Override
        protected HAConnection createConnection(SocketChannel channel) {
            throw new UnsupportedOperationException("only the authenticator creates connections");
        }
    }

    private void serve(Link link, SlaveHandshake handshake) throws IOException {
        HAConnection connection = new AuthenticatedConnection(this, link, epochs, handshake, progressed);

        if (Feature.JOINED_FRAMES.isAvailable()) {
            FrameJoiner.addTo(connection);
        }
        if (link.isEncrypted()) {
            link.prepareForReplication();
            LinkStreams streams = new LinkStreams(() -> Optional.of(link));
            StoreInternals.wrapStreams(connection, streams::reader, streams::writer);
        }
        // RocketMQ holds this lock while it ends all connections. It would miss one that is starting, or throw.
        synchronized (connectionList) {
            addConnection(connection);
            try {
                connection.start();
            } catch (OutOfMemoryError noThread) {
                removeConnection(connection);
                connection.shutdown();
                throw new IOException("no thread can be started for a slave", noThread);
            }
        }
        if (acceptSocketService.isStopped()) {
            connection.shutdown();
        }
    }

    public ReplicationEncryption encryption() {
        ReplicationTls tls = authenticator.tls();
        return new ReplicationEncryption(
                tls.mode(),
                getHAClient() instanceof AgentHaClient client
                        ? client.linkState()
                        : ReplicationEncryption.ToMaster.NONE,
                tls.problem());
    }

    public ReplicationTlsMode tlsMode() {
        return authenticator.tls().mode();
    }

    /** Disconnects the replicas that the controllers no longer know. */
    public void disconnectRemovedSlaves() {
        for (HAConnection connection : connectionList) {
            if (authenticator.isRemoved(((AutoSwitchHAConnection) connection).getSlaveId())) {
                connection.close();
            }
        }
    }

    /** Why this slave cannot replicate its master's log, or that it has a large backlog. */
    public Optional<Unfitness> logProblem() {
        return authentication
                .problem()
                .flatMap(Unfitness.Code.NO_ACCESS_TO_MASTER::because)
                .or(preparation::problem)
                .or(() -> getHAClient() instanceof AgentHaClient client
                        ? client.backlogProblem().flatMap(Unfitness.Code.LOG_NOT_REPLICATED::because)
                        : Optional.empty());
    }

    /**
     * Runs the action now, or after the next alignment if the log is older than controller mode. Such a log rejects a master that
     * began empty, whose metadata must then not replace the topics and offsets of these messages.
     */
    public void whenMasterIsAccepted(String masterAddress, Runnable action) {
        preparation.whenMasterIsAccepted(masterAddress, action);
    }

    public boolean isAlignedWith(String masterAddress) {
        return preparation.isAlignedWith(masterAddress);
    }

    /** Describes, for people, what was cut off this replica's log, and where it is kept; empty: nothing is kept. */
    public Optional<String> cutOff() {
        return preparation.cutOff();
    }

    /** Exists once the store is loaded. */
    public SavedRanges savedRanges() {
        return preparation.saved();
    }

    /** Exists once the store is loaded. */
    public AckWatermark ackWatermark() {
        return preparation.ackWatermark();
    }

    /** Never waits for the disk, unlike {@link #getEpochEntries}. */
    public Optional<EpochHistory.Start> newestEpoch() {
        return epochs.newest();
    }

    /** The effective rule. An operator can change the minimum at any time. */
    public CommitRule commitRule() {
        return rule.withMinimum(minimum());
    }

    private int minimum() {
        return getDefaultMessageStore().getMessageStoreConfig().getMinInSyncReplicas();
    }

    /** How much of this master's log is committed under all-ack. */
    public long committedOffset() {
        long logEnd = getDefaultMessageStore().getMaxPhyOffset();
        return commitRule().committedOffset(logEnd, confirmedOffsets());
    }

    /**
     * Becomes master. Messages from before there were controllers get an epoch, too: slaves are sent nothing that has
     * none.
     */
    @Override
    public boolean changeToMaster(int masterEpoch) throws RocksDBException {
        DefaultMessageStore store = getDefaultMessageStore();
        epochs.coverFrom(store.getMinPhyOffset(), store.getMaxPhyOffset());
        promoting = Thread.currentThread();
        try {
            return super.changeToMaster(masterEpoch);
        } finally {
            promoting = null;
        }
    }

    /**
     * Stays master under a new epoch. If nothing was written under the last epoch, its entry becomes the new epoch's:
     * slaves are being sent that entry, so it stays.
     */
    @Override
    public boolean changeToMasterWhenLastRoleIsMaster(int masterEpoch) {
        // Up to 5.3.3 a connection sends on under the epoch with which it began; a slave without an agent would later
        // cut off what it got. And no connection can send under an epoch that is forgotten.
        if (RocketMqRelease.running().has(Trait.EPOCH_FIXED_PER_CONNECTION) || epochs.isFull()) {
            destroyConnections();
        }
        DefaultMessageStore store = getDefaultMessageStore();
        if (masterEpoch > epochs.lastEpoch() && epochs.isLastEmpty(store.getMaxPhyOffset())) {
            store.setStateMachineVersion(masterEpoch);
            return true;
        }
        return super.changeToMasterWhenLastRoleIsMaster(masterEpoch);
    }

    /** Becomes slave, with a client of the agent's: RocketMQ makes its own client only where there is none. */
    @Override
    public boolean changeToSlave(String masterAddress, int masterEpoch, Long slaveId) {
        authentication.clearProblem();
        if (getHAClient() == null) {
            try {
                AgentHaClient client = new AgentHaClient(
                        this,
                        getDefaultMessageStore(),
                        epochs,
                        slaveId,
                        preparation,
                        inSyncStateSet,
                        topics,
                        authentication,
                        () -> authenticator);
                client.paceBy(() -> masterEnd.getAsLong(), () -> members.getAsInt() >= minimum());
                StoreInternals.replaceClient(this, client);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return super.changeToSlave(masterAddress, masterEpoch, slaveId);
    }

    /**
     * Cuts off half a message, before this broker leads or connects; as RocketMQ does, but by {@link StoreTruncation}.
     *
     * @return where the log ends now; -1 if it was not looked at
     */
    @Override
    public long truncateInvalidMsg() {
        long end = truncateHalfMessage();
        if (Thread.currentThread().equals(promoting)) {
            // RocketMQ does the same next, but sleeps 100 ms at a time.
            getDefaultMessageStore().setConfirmOffset(computeConfirmOffset());
            DispatcherLoop.awaitConfirmed(getDefaultMessageStore());
        }
        return end;
    }

    private long truncateHalfMessage() {
        DefaultMessageStore store = getDefaultMessageStore();
        if (store.dispatchBehindBytes() <= 0 && store.getReputFromOffset() <= store.getMaxPhyOffset()) {
            return -1;
        }
        LogTail.halfMessage(store).ifPresent(begin -> StoreTruncation.cut(store, begin));
        return store.getMaxPhyOffset();
    }

    /** RocketMQ would forget the epochs of expired files, by which a returning replica tells what was replicated. */
    @Override
    public void truncateEpochFilePrefix(long offset) {
        super.truncateEpochFilePrefix(Math.min(offset, epochs.keptFrom()));
    }

    /** The store calls this when it closes, right before it waits for the thread that builds its queues. */
    @Override
    public void shutdown() {
        ReplicatedQueues.of(getDefaultMessageStore()).close();
        super.shutdown();
        pending.close();
        preloader.close();
        DispatcherStop.atConfirmOffset(getDefaultMessageStore());
        ReplicatedQueues.of(getDefaultMessageStore()).onLogClosed();
    }

    @Override
    public void setLocalBrokerId(Long id) {
        brokerId = id;
        super.setLocalBrokerId(id);
    }

    @Override
    public void setSyncStateSet(Set<Long> confirmed) {
        commitBy(ruleFor(confirmed, confirmed.size()));
    }

    public CommitRule ruleFor(Set<Long> members, int recorded) {
        return new CommitRule(brokerId, Set.copyOf(members), recorded, minimum());
    }

    public synchronized void commitBy(CommitRule next) {
        rule = next;
        super.setSyncStateSet(next.members());
        writes.wakeup();
        DispatcherLoop.announceAppend(getDefaultMessageStore());
    }

    /** RocketMQ calls this for each confirmation of a slave, after it has moved the confirm offset. */
    @Override
    public void notifyTransferSome(long offset) {
        super.notifyTransferSome(offset);
        writes.complete();
        DispatcherLoop.announceAppend(getDefaultMessageStore());
    }

    /** Counts only the newest connection of each slave: a broken one may still stand beside it. */
    private Map<Long, Long> confirmedOffsets() {
        Map<Long, Long> confirmed = new HashMap<>();
        for (HAConnection connection : connectionList) {
            confirmed.put(((AutoSwitchHAConnection) connection).getSlaveId(), connection.getSlaveAckOffset());
        }
        return confirmed;
    }

    /**
     * Removes a connection, and nothing else. Apache's method (5.4 and later) also forgets the slave as a member of the
     * set. When the slave was back, its acknowledgements would no longer move the confirm offset, and consumers would
     * get nothing new.
     */
    @Override
    public void removeConnection(HAConnection connection) {
        super.removeConnection(connection);
        if (!getDefaultMessageStore().isShutdown()) {
            restoreMembers();
            progressed.run();
        }
        // Both threads of a connection come here when they end, whatever has ended them.
        if (connection instanceof AuthenticatedConnection authenticated) {
            authenticated.closeLink();
        }
    }

    private synchronized void restoreMembers() {
        super.setSyncStateSet(rule.members());
    }

    /** The newest connection of each slave. */
    @Override
    public List<HAConnection> getConnectionList() {
        Map<Long, HAConnection> newest = new LinkedHashMap<>();
        synchronized (connectionList) {
            connectionList.forEach(
                    connection -> newest.put(((AutoSwitchHAConnection) connection).getSlaveId(), connection));
        }
        return List.copyOf(newest.values());
    }

    /**
     * Disconnects slaves whose next message has expired before it was copied: RocketMQ would wait for ever. Connected
     * anew, such a slave begins at the first message that exists.
     */
    public void disconnectOvertakenSlaves() {
        long begin = getDefaultMessageStore().getMinPhyOffset();
        for (HAConnection connection : getConnectionList()) {
            long next = connection.getTransferFromWhere();
            if (next >= 0 && next < begin) {
                LOG.warn(
                        "agent: the log begins at {} now, and {} was to get {} next",
                        begin,
                        connection.getClientAddress(),
                        next);
                connection.close();
            }
        }
    }

    @Override
    public Set<Long> getSyncStateSet() {
        return new HashSet<>(rule.members());
    }

    /** With a set of one, RocketMQ lets consumers read the whole log. */
    @Override
    public Set<Long> getLocalSyncStateSet() {
        CommitRule now = rule;
        Set<Long> awaited = new HashSet<>(now.members());
        if (now.withholds()) {
            awaited.add(FORMER_MEMBERS);
        }
        return awaited;
    }

    @Override
    public long computeConfirmOffset() {
        // Before the check, because the set may shrink meanwhile.
        long ofMembers = super.computeConfirmOffset();
        return rule.withholds() ? getDefaultMessageStore().getConfirmOffsetDirectly() : ofMembers;
    }

    /**
     * Disables the store's own check of the minimum, whose rejections some of RocketMQ's processors report as success. The agent checks
     * the minimum when it admits a write, and again when it acknowledges it.
     */
    @Override
    public int inSyncReplicasNums(long masterPutWhere) {
        return Math.max(rule.members().size(), minimum());
    }

    /** RocketMQ would log each confirmation of a slave that has caught up, for as long as that slave backs off. */
    @Override
    public void maybeExpandInSyncStateSet(Long slaveId, long confirmed) {
        if (!rule.members().contains(slaveId)
                && confirmed >= getDefaultMessageStore().getConfirmOffset()) {
            progressed.run();
        }
    }

    /**
     * Takes the set that Apache's broker would propose to its controller. The agent has rules of its own, and only
     * looks at its slaves sooner.
     */
    @Override
    public void notifySyncStateSetChanged(Set<Long> proposed) {
        progressed.run();
    }
}
