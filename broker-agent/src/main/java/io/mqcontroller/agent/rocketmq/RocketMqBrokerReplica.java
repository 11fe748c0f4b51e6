package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.SlaveProgress;
import io.mqcontroller.agent.core.comparison.ComparisonOrder;
import io.mqcontroller.agent.core.comparison.LogComparison;
import io.mqcontroller.agent.rocketmq.comparison.DamageReports;
import io.mqcontroller.agent.rocketmq.comparison.LogComparer;
import io.mqcontroller.agent.rocketmq.compat.HaClientWaker;
import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import io.mqcontroller.agent.rocketmq.config.AgentStoreConfig;
import io.mqcontroller.agent.rocketmq.fencing.WritesInProgress;
import io.mqcontroller.agent.rocketmq.log.LogTail;
import io.mqcontroller.agent.rocketmq.peers.PeerClient;
import io.mqcontroller.agent.rocketmq.replication.ConfirmedHaService;
import io.mqcontroller.agent.rocketmq.replication.MessageCount;
import io.mqcontroller.agent.rocketmq.replication.StoreHealth;
import io.mqcontroller.agent.rocketmq.replication.StoreTruncation;
import io.mqcontroller.agent.rocketmq.tables.BrokerTables;
import io.mqcontroller.agent.spi.BrokerReplica;
import io.mqcontroller.agent.spi.LogPosition;
import io.mqcontroller.agent.spi.MasterRole;
import io.mqcontroller.agent.spi.SlaveRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnection;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAConnection;

/** Lets the agent control a RocketMQ broker: the {@link BrokerReplica} for {@link AgentBrokerController}. */
final class RocketMqBrokerReplica implements BrokerReplica {
    /**
     * How long a write may go on before a switch is given up: longer than a write waits for replicas
     * ({@code slaveTimeout}).
     */
    private static final long WRITES_END_WITHIN_MS = 5_000;
    /** How long the broker's own writes may take to end: they are not counted, but no new ones begin. */
    private static final long OWN_WRITES_END_WITHIN_MS = 30;

    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long NOTHING_WRITTEN = -1;
    private static final long LOOK_NANOS = 2_000_000;
    private static final long COUNT_PERIOD_NANOS = 200_000_000;

    private final AgentBrokerController broker;
    private final ConfirmedHaService replication;
    private final AgentStoreConfig storeConfig;
    private final WritesInProgress writes;
    private final PeerClient peers;
    private final BrokerTables tables;
    private final StoreHealth health;
    private final DamageReports damageReports;
    private Optional<LogComparer> comparer = Optional.empty();
    /** On a master: the end of its log when its disk was last found to take writes. */
    private volatile long readableUntil = NOTHING_WRITTEN;

    /** The fields from here on belong to the agent's thread. */
    private MessageCount messages = new MessageCount();

    private MasterRole messagesOf;
    private long messagesCountedNanos;

    private volatile SlaveRole following;
    private volatile MasterRole leading;

    RocketMqBrokerReplica(
            AgentBrokerController broker,
            ConfirmedHaService replication,
            AgentStoreConfig storeConfig,
            WritesInProgress writes,
            DamageReports damageReports) {
        this.damageReports = damageReports;
        this.broker = broker;
        this.replication = replication;
        this.storeConfig = storeConfig;
        this.writes = writes;
        peers = new PeerClient(() -> broker.getBrokerOuterAPI().getRemotingClient());
        tables = new BrokerTables(broker, () -> leading != null);
        health = StoreHealth.of(broker.getMessageStore());
    }

    @Override
    public LogPosition position() {
        List<EpochEntry> epochs = replication.getEpochEntries();
        EpochEntry last = epochs.isEmpty() ? null : epochs.get(epochs.size() - 1);
        return new LogPosition(
                last == null ? -1 : last.getEpoch(),
                last == null ? 0 : last.getStartOffset(),
                end(),
                broker.getMessageStore().getConfirmOffset());
    }

    /**
     * The end of the log. With {@code transientStorePoolEnable} a master may have acknowledged messages that are still in a buffer,
     * which RocketMQ does not count, and no slave can have.
     */
    private long end() {
        MessageStore store = broker.getMessageStore();
        long buffered =
                leading != null && storeConfig.isTransientStorePoolEnable() ? store.remainHowManyDataToCommit() : 0;
        return store.getMaxPhyOffset() + Math.max(0, buffered);
    }

    @Override
    public List<SlaveProgress> slaves() {
        if (leading == null) {
            return List.of();
        }
        countMessages();
        List<SlaveProgress> slaves = new ArrayList<>();
        for (HAConnection connection : replication.getConnectionList()) {
            AutoSwitchHAConnection slave = (AutoSwitchHAConnection) connection;
            // Before TRANSFER the slave has not cut its log to this one. A slave whose log is damaged counts as gone
            // until it is repaired.
            if (slave.getSlaveId() > 0
                    && slave.getCurrentState() == HAConnectionState.TRANSFER
                    && !damageReports.isDamaged(slave.getSlaveId())) {
                long acked = slave.getSlaveAckOffset();
                slaves.add(new SlaveProgress(
                        slave.getSlaveId(),
                        true,
                        acked,
                        slave.isAsyncLearner(),
                        tables.has(slave.getSlaveId()),
                        messages.from(Math.max(0, acked))));
            }
        }
        return slaves;
    }

    /** Counts messages, but not at each call: slaves confirm much more often than their progress is asked for. */
    private void countMessages() {
        long nowNanos = System.nanoTime();
        if (messagesOf != leading || nowNanos - messagesCountedNanos >= COUNT_PERIOD_NANOS) {
            if (messagesOf != leading) {
                messagesOf = leading;
                messages = new MessageCount();
            }
            messagesCountedNanos = nowNanos;
            MessageStore store = broker.getMessageStore();
            messages.add(store.getMaxPhyOffset(), store.getStoreStatsService().getPutMessageTimesTotal());
        }
    }

    @Override
    public void becomeMaster(MasterRole role) throws Exception {
        replication.setLocalBrokerId(role.brokerId());
        replication.setSyncStateSet(role.syncStateSet());
        boolean wasMaster = leading != null;
        leaveRole();
        if (wasMaster) {
            require(replication.changeToMasterWhenLastRoleIsMaster(role.epoch()), "master", role.epoch());
        } else {
            tables.follow(null);
            require(atOnce(() -> replication.changeToMaster(role.epoch())), "master", role.epoch());
            broker.getBrokerConfig().setBrokerId(MixAll.MASTER_ID);
            readableUntil = broker.getMessageStore().getMaxPhyOffset();
            broker.services().start();
        }
        leading = role;
        announce(role.epoch());
    }

    @Override
    public void becomeSlave(SlaveRole role) throws Exception {
        SlaveRole before = following;
        leaveRole();
        replication.setLocalBrokerId(role.brokerId());
        if (before != null && follows(before, role)) {
            require(
                    replication.changeToSlaveWhenMasterNotChange(role.masterAddress(), role.epoch()),
                    "slave",
                    role.epoch());
        } else {
            stopWriting();
            broker.getBrokerConfig().setBrokerId(role.brokerId());
            tables.follow(role.masterAddress());
            cutUnreadable();
            // Epochs that began in a part of the log that a crash has lost: the replication would take them for
            // written.
            replication.truncateEpochFileSuffix(broker.getMessageStore().getMaxPhyOffset() + 1);
            require(
                    atOnce(() -> replication.changeToSlave(role.masterAddress(), role.epoch(), role.brokerId())),
                    "slave",
                    role.epoch());
        }
        following = role;
        followHaAddress(role.masterHaAddress());
        announce(role.epoch());
    }

    private synchronized void noteReadable(long end) {
        if (leading != null) {
            readableUntil = end;
        }
    }

    private synchronized void leaveRole() {
        following = null;
        leading = null;
    }

    /**
     * Cuts off the end of the log that can't be read. Only of what was written as master: what a slave copies does not
     * come message by message.
     */
    private void cutUnreadable() throws Exception {
        if (readableUntil != NOTHING_WRITTEN) {
            OptionalLong end = LogTail.cutUnreadable(
                    StoreInternals.innermost(broker.getMessageStore()), readableUntil, StoreTruncation::cut);
            if (end.isPresent()) {
                LOG.warn("agent: the log can't be read from {} on, and ends there now", end.getAsLong());
            }
            readableUntil = NOTHING_WRITTEN;
        }
    }

    /**
     * Waits until each write that has seen the permit is appended, so that it still waits for replicas as on a master,
     * before the broker stops being one.
     */
    private void stopWriting() throws InterruptedException {
        broker.services().stop();
        if (!writes.awaitNone(WRITES_END_WITHIN_MS)) {
            throw new IllegalStateException("a write that began before the broker was fenced has not ended within "
                    + WRITES_END_WITHIN_MS + " ms; a slave's log could get what its master does not have");
        }
        Thread.sleep(OWN_WRITES_END_WITHIN_MS);
        storeConfig.setBrokerRole(BrokerRole.SLAVE);
    }

    private boolean atOnce(Callable<Boolean> change) throws Exception {
        Optional<HaClientWaker> copying = StoreInternals.copyThread(replication.getHAClient());
        return copying.isPresent() ? copying.get().awakeDuring(change) : change.call();
    }

    private static boolean follows(SlaveRole before, SlaveRole now) {
        return before.masterId() == now.masterId()
                && before.masterAddress().equals(now.masterAddress())
                && before.masterHaAddress().equals(now.masterHaAddress());
    }

    private static void require(boolean done, String role, int epoch) {
        if (!done) {
            throw new IllegalStateException("the replication did not become " + role + " under epoch " + epoch
                    + "; the broker's log tells why, as a rule its epoch file has a newer one");
        }
    }

    /**
     * Announces the new master: topics get a version that is newer than the last master's, and the name server the new
     * role.
     */
    private void announce(int epoch) {
        broker.getTopicConfigManager().getDataVersion().nextVersion(epoch);
        broker.openAfterSwitch();
    }

    @Override
    public void keepSends() {
        broker.keepSends();
    }

    @Override
    public void awaitWritesEnd() {
        if (!writes.awaitNone(WRITES_END_WITHIN_MS)) {
            throw new IllegalStateException("a write that began before writes were paused has not ended within "
                    + WRITES_END_WITHIN_MS + " ms");
        }
        tables.handOver();
    }

    /**
     * Waits until all slaves have the tables beside the log, but no longer than {@code withinMs}. For a master that is
     * about to give its role back.
     */
    void handTablesOver(long withinMs) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(withinMs);
        tables.handOver();
        while (!slaves().stream().allMatch(SlaveProgress::hasTables) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    /** The tables that this broker keeps beside its log. */
    BrokerTables tables() {
        return tables;
    }

    @Override
    public void followHaAddress(String masterHaAddress) {
        if (masterHaAddress.isEmpty()) {
            return;
        }
        replication.updateHaMasterAddress(masterHaAddress);
        connectNow();
    }

    /**
     * Makes a slave connect to its master now. Its client sleeps for 5 s when it found no master; the new master is as
     * a rule ready much sooner.
     */
    void connectNow() {
        HAClient client = replication.getHAClient();
        if (following != null && client != null && client.getCurrentState() == HAConnectionState.READY) {
            StoreInternals.copyThread(client).ifPresent(HaClientWaker::wake);
        }
    }

    /** The master that this slave follows; null: none. */
    SlaveRole following() {
        return following;
    }

    /** The role of this broker as master; null: it is none. */
    MasterRole leading() {
        return leading;
    }

    @Override
    public void acknowledgeBy(SortedSet<Long> members) {
        replication.setSyncStateSet(members);
    }

    @Override
    public AckRule wantedAckRule() {
        return storeConfig.wantsAllInSync() ? AckRule.ALL_IN_SYNC : AckRule.WEAKER;
    }

    @Override
    public void useAckRule(AckRule rule) {
        storeConfig.useAllInSync(rule == AckRule.ALL_IN_SYNC);
    }

    @Override
    public Optional<String> probe() {
        if (following != null && !tables.complete()) {
            return Optional.of(
                    "its topic and subscription tables are behind those of the master, or its consumer offsets");
        }
        if (following != null && replication.logProblem().isPresent()) {
            return replication.logProblem();
        }
        Optional<String> damage = comparer.flatMap(LogComparer::damage);
        if (following != null && damage.isPresent()) {
            return damage;
        }
        long end = broker.getMessageStore().getMaxPhyOffset();
        Optional<String> problem = health.problem();
        if (problem.isEmpty()) {
            noteReadable(end);
        }
        return problem;
    }

    @Override
    public CompletionStage<byte[]> askPeer(String address, byte[] question, long timeoutMs) {
        return peers.ask(address, question, timeoutMs);
    }

    /** Knows what the last {@link #probe} found. */
    StoreHealth health() {
        return health;
    }

    /** Sets what compares the logs. To be called before the agent starts. */
    void use(LogComparer logComparer) {
        comparer = Optional.of(logComparer);
    }

    @Override
    public Optional<LogComparison> logComparison() {
        return comparer.map(LogComparer::report);
    }

    @Override
    public Optional<String> cutOff() {
        return replication.cutOff();
    }

    @Override
    public void compareLog(ComparisonOrder order) {
        comparer.ifPresent(one -> one.order(order));
    }

    void close() {
        tables.close();
        peers.close();
    }
}
