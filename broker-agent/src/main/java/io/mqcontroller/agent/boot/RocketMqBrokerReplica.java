package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.clients.fencing.Fencing;
import io.mqcontroller.agent.clients.fencing.MasterServices;
import io.mqcontroller.agent.clients.fencing.WritesInProgress;
import io.mqcontroller.agent.clients.forwarding.ClientForwarding;
import io.mqcontroller.agent.compat.RocketMqRelease;
import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.agent.config.CertificateRenewal;
import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.EpochHistory;
import io.mqcontroller.agent.core.LostCall;
import io.mqcontroller.agent.core.SlaveProgress;
import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.core.Unfitness.Code;
import io.mqcontroller.agent.core.ledger.Standing;
import io.mqcontroller.agent.core.replica.LastWriter;
import io.mqcontroller.agent.core.replica.LogPosition;
import io.mqcontroller.agent.core.replica.MasterRole;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.core.replica.StoreCondition;
import io.mqcontroller.agent.health.HealthMonitor;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.jobs.logging.UnfitNotice;
import io.mqcontroller.agent.log.LastWriterSearch;
import io.mqcontroller.agent.log.LogExtentWatch;
import io.mqcontroller.agent.log.comparison.LogComparer;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.metadata.tables.BrokerTables;
import io.mqcontroller.agent.peers.LeaseQuestions;
import io.mqcontroller.agent.peers.PeerToken;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import io.mqcontroller.agent.replication.ConfirmedHaService;
import io.mqcontroller.agent.replication.MessageCount;
import io.mqcontroller.agent.replication.SlaveConnection;
import io.mqcontroller.agent.replication.StoreHealth;
import io.mqcontroller.agent.role.StoreAssembly;
import io.mqcontroller.agent.role.StoreRoleSwitch;
import io.mqcontroller.agent.runtime.BrokerReplica;
import io.mqcontroller.agent.runtime.ReplicaDescription;
import io.mqcontroller.agent.runtime.WorkMonitor;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.CompanionState;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.LogOrder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.ha.HAConnectionState;

/** Presents a RocketMQ broker to the agent as a {@link BrokerReplica}. */
final class RocketMqBrokerReplica implements BrokerReplica {

    /** Bounds what a slow slave other than the successor adds to the pause. */
    private static final long COMMIT_WITHIN_MS = 250;

    private static final long COUNT_PERIOD_NANOS = 200_000_000;

    private final DefaultMessageStore store;
    private final AgentStoreConfig storeConfig;
    private final ConfirmedHaService replication;
    private final StoreRoleSwitch roles;
    private final ReplicatedQueues queues;
    private final StoreHealth health;
    private final SharedLedger ledger;
    private final Optional<LogComparer> comparer;
    private final LogExtentWatch extent;
    private final WorkMonitor work;
    private final BrokerTables tables;
    private final WritesInProgress writes;
    private final MasterServices services;

    private final ClientForwarding forwarding;
    private final LongConsumer routeDelay;
    private final Peers peers;
    private final HealthMonitor monitor;
    private final Supplier<DurabilitySettings> durability;
    private final Supplier<Map<String, String>> clientSettings;
    private final CertificateRenewal certificates;
    private final UnfitNotice unfitNotice = new UnfitNotice(System.out::println);
    private final Supplier<CompanionState> companion;
    private final AgentStatus constants = AgentStatus.newBuilder()
            .setBrokerVersion(RocketMqRelease.running().toString())
            .setBrokerVersionWarning(RocketMqRelease.running().warning().orElse(""))
            .setPeerTokenDigest(PeerToken.OWN_DIGEST)
            .build();

    private volatile Optional<LastWriter> lastWriter = Optional.empty();

    /** The fields from here on belong to the agent's thread. */
    private MessageCount messages = new MessageCount();

    private MasterRole messagesOf;
    private long messagesCountedNanos;

    RocketMqBrokerReplica(
            StoreAssembly parts,
            Fencing fencing,
            WorkMonitor work,
            ClientForwarding forwarding,
            LongConsumer routeDelay,
            Peers peers,
            HealthMonitor monitor,
            Supplier<DurabilitySettings> durability,
            Supplier<Map<String, String>> clientSettings,
            CertificateRenewal certificates,
            Supplier<CompanionState> companion) {
        store = parts.messages();
        storeConfig = (AgentStoreConfig) store.getMessageStoreConfig();
        replication = parts.replication();
        roles = parts.roles();
        queues = ReplicatedQueues.of(store);
        health = parts.health();
        tables = parts.tables();
        ledger = tables.slaves();
        comparer = parts.comparer();
        extent = parts.extent();
        this.work = work;
        writes = fencing.writes();
        services = fencing.services();
        this.forwarding = forwarding;
        this.routeDelay = routeDelay;
        this.peers = peers;
        this.monitor = monitor;
        this.durability = durability;
        this.clientSettings = clientSettings;
        this.certificates = certificates;
        this.companion = companion;
    }

    @Override
    public LogPosition position() {
        Optional<EpochHistory.Start> newest = replication.newestEpoch();
        return new LogPosition(
                newest.map(EpochHistory.Start::epoch).orElse(-1),
                newest.map(EpochHistory.Start::offset).orElse(0L),
                end(),
                store.getConfirmOffset());
    }

    /**
     * The end of the log. With {@code transientStorePoolEnable} a master may have acknowledged messages that are still in a buffer,
     * which RocketMQ does not count, and no slave can have.
     */
    private long end() {
        long buffered = roles.leading() != null && storeConfig.isTransientStorePoolEnable()
                ? store.remainHowManyDataToCommit()
                : 0;
        return store.getMaxPhyOffset() + Math.max(0, buffered);
    }

    @Override
    public List<SlaveProgress> slaves() {
        if (roles.leading() == null) {
            return List.of();
        }
        countMessages();
        List<SlaveProgress> slaves = new ArrayList<>();
        for (SlaveConnection slave : replicating()) {
            Standing standing = ledger.review(slave.slaveId(), slave, slave.isLearner());
            if (standing.mayJoin()) {
                long acked = slave.getSlaveAckOffset();
                slaves.add(new SlaveProgress(
                        slave.slaveId(),
                        true,
                        acked,
                        slave.isLearner(),
                        standing.hasHandOver(),
                        messages.from(Math.max(0, acked)),
                        standing.lagMs()));
            }
        }
        return slaves;
    }

    /** Before TRANSFER a slave has not truncated its log to this one. */
    private List<SlaveConnection> replicating() {
        return replication.slaves().stream()
                .filter(slave -> slave.slaveId() > 0 && slave.getCurrentState() == HAConnectionState.TRANSFER)
                .toList();
    }

    /** Counts messages, but not at each call: slaves confirm much more often than their progress is asked for. */
    private void countMessages() {
        long nowNanos = System.nanoTime();
        MasterRole leading = roles.leading();
        if (messagesOf != leading || nowNanos - messagesCountedNanos >= COUNT_PERIOD_NANOS) {
            if (messagesOf != leading) {
                messagesOf = leading;
                messages = new MessageCount();
            }
            messagesCountedNanos = nowNanos;
            messages.add(store.getMaxPhyOffset(), store.getStoreStatsService().getPutMessageTimesTotal());
        }
    }

    @Override
    public void becomeMaster(MasterRole role) throws Exception {
        forwarding.admission().onPromotion();
        roles.becomeMaster(role);
        forwarding.onPromotion();
    }

    @Override
    public void becomeSlave(SlaveRole role) throws Exception {
        forwarding.admission().onDemotion();
        boolean wasMaster = roles.leading() != null;
        if (wasMaster) {
            forwarding.onDemotion();
        }
        roles.becomeSlave(role);
        // An earlier master has opened no connections in advance, and most of its clients have left.
        forwarding.onRoleChange(wasMaster ? 0 : role.compareAfterMs());
    }

    /** A promotion waits for the dispatcher, and for a rebuild of queues. */
    @Override
    public long switchProgress() {
        return queues.rebuildSteps() - (store.getMaxPhyOffset() - store.getReputFromOffset());
    }

    @Override
    public void leaveGroup() throws InterruptedException {
        roles.leaveGroup();
        forwarding.onRoleChange();
    }

    @Override
    public CompletableFuture<Void> prepareHandOver(String successorAddress) {
        return monitor.withCheckOf(successorAddress, forwarding.prepare(successorAddress));
    }

    @Override
    public void flushBeforePause() {
        if (roles.leading() != null) {
            flush();
        }
    }

    @Override
    public void onMasterKnown(String address) {
        forwarding.onMasterKnown(address);
    }

    @Override
    public void delayRoute(long ms) {
        routeDelay.accept(ms);
    }

    @Override
    public void answerLostCalls(List<LostCall> calls) {
        forwarding.answerLostCalls(calls);
    }

    @Override
    public void keepSends() {
        forwarding.beginSwitchover();
    }

    @Override
    public void awaitWritesEnd() {
        forwarding.admission().onDemotion();
        writes.awaitNoneOrThrow();
        flush();
        // The last sends also wait for the other slaves and for this disk. They would fail if the permit ended first.
        Wait.until(this::isCommitted, COMMIT_WITHIN_MS);
    }

    private boolean isCommitted() {
        return (!storeConfig.isAllAckInSyncStateSet() || replication.committedOffset() >= end())
                && (!store.isSyncDiskFlush() || store.getFlushedWhere() >= end())
                && forwarding.hasAnsweredStoredSends();
    }

    private void flush() {
        services.flush();
        replication.states().handOver();
    }

    @Override
    public void followHaAddress(String masterHaAddress) {
        roles.followHaAddress(masterHaAddress);
    }

    @Override
    public void acknowledgeBy(SortedSet<Long> members, int recorded, boolean withholds) {
        CommitRule rule = replication.ruleFor(members, recorded).withholding(withholds);
        forwarding.admission().onSyncStateSet(rule.hasMinimum());
        replication.commitBy(rule);
        ledger.settle();
    }

    @Override
    public long syncedOffset() {
        return store.isSyncDiskFlush() ? store.getFlushedWhere() : Long.MAX_VALUE;
    }

    @Override
    public boolean mayWithhold() {
        return store.isSyncDiskFlush() && ledger.mayWithhold();
    }

    @Override
    public AckRule wantedAckRule() {
        return storeConfig.wantsAllInSync() || replication.ackWatermark().claimsAllAck()
                ? AckRule.ALL_IN_SYNC
                : AckRule.WEAKER;
    }

    @Override
    public void useAckRule(AckRule rule) {
        storeConfig.useAllInSync(rule == AckRule.ALL_IN_SYNC);
    }

    @Override
    public void useGroupMinimum(int minimum) {
        storeConfig.useGroupMinimum(minimum);
    }

    @Override
    public Optional<Unfitness> probeFitness() {
        Optional<Unfitness> problem = problem();
        unfitNotice.update(problem.map(Unfitness::text), System.nanoTime());
        return problem;
    }

    private Optional<Unfitness> problem() {
        long end = store.getMaxPhyOffset();
        Optional<Unfitness> problem = health.problem().flatMap(Code.STORE_FAILING::because);
        if (problem.isEmpty()) {
            roles.noteReadable(end);
        }
        if (roles.following() == null) {
            return roles.leading() == null
                    ? problem
                    : problem.or(() -> replication.states().problemAsMaster().flatMap(Code.STATE_INCOMPLETE::because));
        }
        // In the order of cause and effect: the log needs access to the master, and the other state waits for the log.
        return tables.accessProblem()
                .flatMap(Code.NO_ACCESS_TO_MASTER::because)
                .or(replication::logProblem)
                .or(() -> replication.states().problem().flatMap(Code.STATE_INCOMPLETE::because))
                .or(() -> comparer.flatMap(LogComparer::damage).flatMap(Code.LOG_CORRUPT::because))
                .or(() -> problem);
    }

    @Override
    public CompletionStage<byte[]> askPeer(String address, byte[] question, long timeoutMs) {
        return LeaseQuestions.ask(peers, address, question, timeoutMs);
    }

    @Override
    public void findLastWriter(String ownAddress) throws IOException {
        if (replication.newestEpoch().isEmpty()) {
            lastWriter = LastWriterSearch.in(store, ownAddress);
        }
    }

    @Override
    public StoreCondition storeCondition() {
        return health.condition();
    }

    @Override
    public int minInSyncReplicas() {
        return storeConfig.getMinInSyncReplicas();
    }

    @Override
    public ReplicaDescription describe() {
        StoreCondition condition = storeCondition();
        AgentStatus.Builder status = constants.toBuilder()
                .setDurability(durability.get().toBuilder()
                        .putAllClientSettings(clientSettings.get())
                        .addAllNameServers(monitor.nameServers()))
                .setStoreRejection(condition.rejection().orElse(""))
                .setDiskNearlyFull(condition.diskNearlyFull())
                .setCutOff(replication.cutOff().orElse(""))
                .setCompanion(companion.get())
                .addAllWork(work.progress())
                .addAllConnectedSlaves(connectedSlaves());
        certificates.expiry().ifPresent(end -> status.setCertificateExpiryMs(end.toEpochMilli()));
        comparer.map(LogComparer::report).ifPresent(status::setLogComparison);
        monitor.report().ifPresent(status::setHealth);
        return new ReplicaDescription(
                status.build(),
                extent.extent(),
                store.isSyncDiskFlush() && comparer.flatMap(LogComparer::damage).isEmpty(),
                lastWriter);
    }

    private List<Long> connectedSlaves() {
        return roles.leading() == null
                ? List.of()
                : replicating().stream().map(SlaveConnection::slaveId).toList();
    }

    @Override
    public void compareLog(LogOrder order) {
        comparer.ifPresent(one -> one.order(order));
    }
}
