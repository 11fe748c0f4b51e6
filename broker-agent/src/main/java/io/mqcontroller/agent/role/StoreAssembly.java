package io.mqcontroller.agent.role;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.jobs.logging.BrokerLog;
import io.mqcontroller.agent.log.Backlog;
import io.mqcontroller.agent.log.CopiedFiles;
import io.mqcontroller.agent.log.LogExtentWatch;
import io.mqcontroller.agent.log.ReplicaLog;
import io.mqcontroller.agent.log.comparison.DamageReports;
import io.mqcontroller.agent.log.comparison.LogComparer;
import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.metadata.tables.BrokerTables;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.peers.authentication.ReplicaAuthenticator;
import io.mqcontroller.agent.queues.compaction.CompactedTopics;
import io.mqcontroller.agent.queues.follow.BrokerQueueHost;
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import io.mqcontroller.agent.replication.ConfirmedHaService;
import io.mqcontroller.agent.replication.StoreHealth;
import io.mqcontroller.agent.replication.StoreSetup;
import io.mqcontroller.agent.retention.Retention;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.ReplicatedState;
import io.mqcontroller.agent.runtime.WorkMonitor;
import io.mqcontroller.agent.services.ServicePositions;
import io.mqcontroller.agent.store.SyncedCopies;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;

/** Wires the replication of a store that is not loaded yet: its commit log, the state beside it, and the checks of both. */
@NullMarked
public final class StoreAssembly {
    private static final long REPLICA_LOG_TIMEOUT_MS = 3_000;

    private final Host host;
    private final DefaultMessageStore store;
    private final BrokerTables tables;
    private final ConfirmedHaService replication;
    private final StoreRoleSwitch roles;
    private final Retention retention;
    private final StoreHealth health;
    private final DamageReports damageReports;
    private final Optional<LogComparer> comparer;
    private final LogExtentWatch extent;

    /**
     * Describes the broker around the store.
     *
     * @param agent exists before the store is loaded
     * @param others the addresses of the group's other brokers
     * @param comparedBytesPerSecond 0 turns the comparison of commit logs off
     */
    public record Host(
            BrokerController broker,
            Supplier<BrokerAgent> agent,
            Peers peers,
            ReplicaAuthenticator authenticator,
            SyncedCopies files,
            ServicePositions positions,
            StoreRoleSwitch.Broker roleSteps,
            Supplier<List<String>> others,
            long comparedBytesPerSecond) {}

    public StoreAssembly(Host host) {
        this.host = host;
        BrokerController broker = host.broker();
        store = StoreInternals.innermost(broker.getMessageStore());
        SharedLedger slaves = new SharedLedger(
                ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE / 2),
                this::isUnmodified,
                this::commitRule,
                Clock::monotonicMs,
                this::onEndOfWithholding);
        tables = new BrokerTables(
                broker,
                host.files(),
                this::isMaster,
                slaves,
                host.peers(),
                () -> ReplicatedQueues.of(store).compareNow(),
                this::whenMasterIsAccepted);
        replication =
                new ConfirmedHaService(this::checkSlavesSoon, this::logOf, this::isInSyncStateSet, tables.topicGuard());
        replication.learnMembersFrom(this::confirmedMembers);
        replication.learnMasterEndFrom(tables::masterLogEnd);
        replication.authenticateBy(host.authenticator());
        StoreSetup.apply(store, replication, new BrokerQueueHost(host.peers(), tables), slaves);
        roles = new StoreRoleSwitch(store, replication, host.roleSteps());
        retention = new Retention(broker, store, host.positions().pending(), new PlaceInGroup());
        health = StoreHealth.of(store, retention::isLowOnSpace);
        damageReports = new DamageReports(GroupIdentity.of(broker.getBrokerConfig()), slaves, this::onDamageFound);
        comparer = host.comparedBytesPerSecond() > 0 ? Optional.of(newComparer()) : Optional.empty();
        extent = new LogExtentWatch(store, Backlog.Progress.of(broker, retention::neededFrom));
    }

    private LogComparer newComparer() {
        return new LogComparer(
                new LogComparer.Host(
                        store,
                        replication::savedRanges,
                        roles::followingWithCommonHistory,
                        host.others(),
                        host.peers(),
                        damageReports,
                        new BrokerLog()),
                host.comparedBytesPerSecond());
    }

    /** Completes the replicated state with the two kinds that belong to clients. To be called once, before the store is loaded. */
    public void replicateWith(ReplicatedState consumerPositions, ReplicatedState claims) {
        replication.replicateWith(new ReplicatedStates(kind -> switch (kind) {
            case LEDGER -> new LedgerTerms(tables.slaves());
            case TABLES -> tables;
            case QUEUES -> ReplicatedQueues.of(store);
            case COMPACTED_TOPICS ->
                CompactedTopics.of(store).map(ReplicatedState.class::cast).orElse(ReplicatedState.NONE);
            case CONSUMER_POSITIONS -> consumerPositions;
            case CLAIMS -> claims;
            case SERVICE_POSITIONS -> host.positions();
        }));
    }

    public void reportTo(WorkMonitor work) {
        replication.reportTo(work, store);
        host.positions().reportTo(work);
    }

    /** Needs the store to be started. */
    public void start(JobScope jobs) {
        jobs.add(JobKind.CONNECT_TO_MASTER).repeat(roles::connectNow);
        jobs.add(JobKind.DISCONNECT_SLAVES).repeat(() -> {
            replication.disconnectOvertakenSlaves();
            replication.disconnectRemovedSlaves();
        });
        jobs.add(JobKind.FIND_BACKLOG).repeatAfter(0, () -> extent.scan(System.currentTimeMillis()));
        CopiedFiles copied = new CopiedFiles(store);
        jobs.add(JobKind.DATE_COPIED_FILES).repeatAfter(0, () -> copied.update(masterOfCopiedFiles()));
        comparer.ifPresent(LogComparer::start);
    }

    private Optional<CopiedFiles.Master> masterOfCopiedFiles() {
        return Optional.ofNullable(roles.followingWithCommonHistory())
                .map(role -> logOf(role.masterAddress())::fileAgesMs);
    }

    /** The commit log of the broker at this address. */
    public ReplicaLog logOf(String address) {
        return new ReplicaLog(host.peers(), GroupIdentity.of(store.getBrokerConfig()), address, REPLICA_LOG_TIMEOUT_MS);
    }

    public boolean isMaster() {
        return roles.leading() != null;
    }

    /** Whether this replica has a role, is fit, and is in the SyncStateSet unless it is a learner. */
    public boolean hasCaughtUp() {
        return roles.alignedEpoch() > 0
                && host.agent().get().unfit().isEmpty()
                && (isInSyncStateSet() || store.getMessageStoreConfig().isAsyncLearner());
    }

    private boolean isInSyncStateSet() {
        AgentStatus status = host.agent().get().status();
        return status != null && status.isMember();
    }

    private int confirmedMembers() {
        AgentStatus status = host.agent().get().status();
        return status == null ? 0 : status.confirmed().members().size();
    }

    private boolean isUnmodified(long brokerId) {
        return ReplicaView.isUnmodified(brokerId, host.agent().get().replicas());
    }

    private CommitRule commitRule() {
        return replication.commitRule();
    }

    private void whenMasterIsAccepted(String masterAddress, Runnable task) {
        replication.whenMasterIsAccepted(masterAddress, task);
    }

    private void checkSlavesSoon() {
        host.agent().get().lookSoon();
    }

    private void onEndOfWithholding(String cause) {
        new BrokerLog().info("former members cannot stay electable: " + cause);
        checkSlavesSoon();
    }

    private void onDamageFound(ByteRange range) {
        comparer.ifPresent(present -> present.foundByOther(range));
    }

    public DefaultMessageStore messages() {
        return store;
    }

    public BrokerTables tables() {
        return tables;
    }

    public ConfirmedHaService replication() {
        return replication;
    }

    public StoreRoleSwitch roles() {
        return roles;
    }

    public Retention retention() {
        return retention;
    }

    public StoreHealth health() {
        return health;
    }

    public DamageReports damageReports() {
        return damageReports;
    }

    /** Empty if commit logs are not compared. */
    public Optional<LogComparer> comparer() {
        return comparer;
    }

    public LogExtentWatch extent() {
        return extent;
    }

    private final class PlaceInGroup implements Retention.Replica {
        @Override
        public boolean isMaster() {
            return StoreAssembly.this.isMaster();
        }

        /** The agent learns of tables that are behind only with its next probe. */
        @Override
        public boolean hasOffsets() {
            return isMaster() || (hasCaughtUp() && tables.problem().isEmpty());
        }

        @Override
        public OptionalLong masterLogBegin() throws IOException, InterruptedException {
            SlaveRole role = roles.followingWithCommonHistory();
            return role == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(logOf(role.masterAddress()).begin());
        }
    }
}
