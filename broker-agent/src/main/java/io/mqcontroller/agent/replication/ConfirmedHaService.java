package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.compat.DispatcherLoop;
import io.mqcontroller.agent.compat.DispatcherStop;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.agent.core.Unfitness;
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
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import io.mqcontroller.agent.runtime.ReplicatedState;
import io.mqcontroller.agent.runtime.WorkMonitor;
import io.mqcontroller.proto.controller.ReplicationTls;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.io.IOException;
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
import org.apache.rocketmq.remoting.protocol.body.HARuntimeInfo;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService;
import org.rocksdb.RocksDBException;

/**
 * Apache's replication service ({@code AutoSwitchHAService}), with the SyncStateSet that the agent gives it and no
 * other. Apache's own service takes a slave out of the set when its connection ends, before any controller has agreed
 * (5.5), or when the master is told to become a slave; a write that waits for that slave is then acknowledged, and lost
 * if the slave is elected. Here only {@link #commitBy} changes it. Both ends of a connection are the agent's, and speak RocketMQ's protocol.
 */
public final class ConfirmedHaService extends AutoSwitchHAService {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final Logger STORE_LOG = LoggerFactory.getLogger("RocketmqStore");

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

    /** Null until this broker has been a slave. */
    private volatile AgentHaClient client;

    /** Serializes the moves of a master's confirm offset, so that no older result overwrites a newer one. */
    private final Object confirming = new Object();

    /** See {@link #getLocalSyncStateSet}, which RocketMQ calls several times for each message. */
    private volatile Set<Long> awaited = Set.of();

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
        waitNotifyObject = new SenderWakeUps(connections());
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

    public ReplicaAuthenticator authenticator() {
        return authenticator;
    }

    SlaveAuthentication authentication() {
        return authentication;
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
        monitor.watch(Work.COPY_LOG, () -> client != null ? client.uncopiedBytes() : 0);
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

    EpochFile epochs() {
        return epochs;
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
        Link.sizeBuffers(link.socket());
        link.prepareForReplication();
        SlaveConnection connection = new SlaveConnection(this, epochs, link, handshake);
        addConnection(connection);
        connectionCount.incrementAndGet();
        try {
            // Checked after the connection is listed: a shutdown has either closed it, or shows here.
            if (!acceptSocketService.isStopped()) {
                connection.run();
            }
        } finally {
            connectionCount.decrementAndGet();
            removeConnection(connection);
        }
    }

    /** Oldest first. A slave's broken connection may still stand before its new one. */
    @SuppressWarnings("unchecked") // Only serve adds to it.
    private List<SlaveConnection> connections() {
        return (List<SlaveConnection>) (List<?>) connectionList;
    }

    boolean awaitsBufferedWrite() {
        return getDefaultMessageStore().isTransientStorePoolEnable() && !writes.isEmpty();
    }

    public ReplicationTls encryption() {
        return ReplicationTls.newBuilder()
                .setMode(tlsMode().text())
                .setLink(Optional.ofNullable(client)
                        .flatMap(AgentHaClient::linkState)
                        .orElse("none"))
                .setProblem(authenticator.tls().problem())
                .build();
    }

    public ReplicationTlsMode tlsMode() {
        return authenticator.tls().mode();
    }

    /** Disconnects the replicas that the controllers no longer know. */
    public void disconnectRemovedSlaves() {
        for (SlaveConnection connection : connections()) {
            if (authenticator.isRemoved(connection.slaveId())) {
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
                .or(() -> client != null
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
        if (client != null) {
            client.shutdown();
        }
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
        // No connection can send under an epoch that is forgotten.
        if (epochs.isFull()) {
            destroyConnections();
        }
        DefaultMessageStore store = getDefaultMessageStore();
        if (masterEpoch > epochs.lastEpoch() && epochs.isLastEmpty(store.getMaxPhyOffset())) {
            store.setStateMachineVersion(masterEpoch);
            return true;
        }
        boolean changed = super.changeToMasterWhenLastRoleIsMaster(masterEpoch);
        // A write that was in flight may have been sent while the new epoch was being recorded.
        connections().forEach(SlaveConnection::onAppended);
        return changed;
    }

    /** Takes RocketMQ's steps, with the agent's client. */
    @Override
    public boolean changeToSlave(String masterAddress, int masterEpoch, Long slaveId) {
        DefaultMessageStore store = getDefaultMessageStore();
        authentication.clearProblem();
        if (masterEpoch < epochs.lastEpoch()) {
            STORE_LOG.warn("the master's epoch {} is older than this log's, {}", masterEpoch, epochs.lastEpoch());
            return false;
        }
        destroyConnections();
        if (client != null) {
            // The commits below would never catch up with an old master that keeps sending.
            client.shutdown();
        }
        if (store.isTransientStorePoolEnable()) {
            waitingForAllCommit();
            store.getTransientStorePool().setRealCommit(false);
        }
        if (client == null) {
            AgentHaClient first = new AgentHaClient(this, epochs, preparation, inSyncStateSet, topics);
            first.paceBy(() -> masterEnd.getAsLong(), () -> members.getAsInt() >= minimum());
            client = first;
        }
        client.follow(masterAddress, slaveId);
        store.setStateMachineVersion(masterEpoch);
        return true;
    }

    @Override
    public HAClient getHAClient() {
        return client;
    }

    @Override
    public void updateHaMasterAddress(String address) {
        if (client != null) {
            client.updateHaMasterAddress(address);
        }
    }

    /** For {@code mqadmin haStatus}. */
    @Override
    public HARuntimeInfo getRuntimeInfo(long logEnd) {
        return HaStatus.of(this, logEnd);
    }

    /**
     * Cuts off half a message, before this broker leads or connects; as RocketMQ does, but by {@link StoreTruncation}.
     *
     * @return where the log ends now; -1 if it was not looked at
     */
    @Override
    public long truncateInvalidMsg() {
        boolean promotes = Thread.currentThread().equals(promoting);
        if (promotes) {
            // The last frame may have set the confirm offset back, and half a message beyond it would go unnoticed.
            getDefaultMessageStore().setConfirmOffset(computeConfirmOffset());
        }
        long end = truncateHalfMessage();
        if (promotes) {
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
        if (client != null) {
            client.close();
        }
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
        Set<Long> replicas = new HashSet<>(next.members());
        if (next.withholds()) {
            replicas.add(FORMER_MEMBERS);
        }
        rule = next;
        awaited = Set.copyOf(replicas);
        updateConfirmOffset();
        writes.wakeup();
    }

    private void updateConfirmOffset() {
        synchronized (confirming) {
            getDefaultMessageStore().setConfirmOffset(computeConfirmOffset());
        }
        DispatcherLoop.announceAppend(getDefaultMessageStore());
    }

    /**
     * Takes a slave's report, on the thread of its connection.
     *
     * @param first whether the slave has just aligned its log
     * @param caughtUp whether it has all that the log held when it was last sent a frame
     */
    void onConfirmed(SlaveConnection slave, boolean first, boolean caughtUp) {
        long confirmed = slave.getSlaveAckOffset();
        boolean member = rule.members().contains(slave.slaveId());
        if (member && slave.getCurrentState() == HAConnectionState.TRANSFER) {
            updateConfirmOffset();
        }
        push2SlaveMaxOffset.accumulateAndGet(confirmed, Math::max);
        writes.complete();
        if (first
                || (!member && caughtUp && confirmed >= getDefaultMessageStore().getConfirmOffset())) {
            progressed.run();
        }
    }

    /** Counts only the newest connection of each slave. */
    private Map<Long, Long> confirmedOffsets() {
        Map<Long, Long> confirmed = new HashMap<>();
        for (SlaveConnection connection : connections()) {
            confirmed.put(connection.slaveId(), connection.getSlaveAckOffset());
        }
        return confirmed;
    }

    /** Removes a connection, and nothing else. Apache's method also takes the slave out of the set. */
    @Override
    public void removeConnection(HAConnection connection) {
        synchronized (connectionList) {
            connectionList.remove(connection);
        }
        if (!getDefaultMessageStore().isShutdown()) {
            progressed.run();
        }
    }

    /** The newest connection of each slave. */
    public List<SlaveConnection> slaves() {
        Map<Long, SlaveConnection> newest = new LinkedHashMap<>();
        connections().forEach(connection -> newest.put(connection.slaveId(), connection));
        return List.copyOf(newest.values());
    }

    @Override
    public List<HAConnection> getConnectionList() {
        return List.copyOf(slaves());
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
        return awaited;
    }

    /** The offset stays where it is while a member has reported nothing. */
    @Override
    public long computeConfirmOffset() {
        DefaultMessageStore store = getDefaultMessageStore();
        long least = store.getMaxPhyOffset();
        CommitRule now = rule;
        Map<Long, Long> confirmed = confirmedOffsets();
        for (long member : now.members()) {
            long offset = member == brokerId ? Long.MAX_VALUE : confirmed.getOrDefault(member, 0L);
            if (offset <= 0) {
                return store.getConfirmOffsetDirectly();
            }
            least = Math.min(least, offset);
        }
        return now.withholds() ? store.getConfirmOffsetDirectly() : least;
    }

    /**
     * Disables the store's own check of the minimum, whose rejections some of RocketMQ's processors report as success. The agent checks
     * the minimum when it admits a write, and again when it acknowledges it.
     */
    @Override
    public int inSyncReplicasNums(long masterPutWhere) {
        return Math.max(rule.members().size(), minimum());
    }
}
