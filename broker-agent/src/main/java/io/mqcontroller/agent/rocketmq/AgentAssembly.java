package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.core.AgentKeys;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.comparison.ByteRange;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.JobScope;
import io.mqcontroller.agent.probes.BrokerCondition;
import io.mqcontroller.agent.rocketmq.compaction.CompactedTopics;
import io.mqcontroller.agent.rocketmq.comparison.DamageReports;
import io.mqcontroller.agent.rocketmq.comparison.LogComparer;
import io.mqcontroller.agent.rocketmq.compat.Feature;
import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import io.mqcontroller.agent.rocketmq.compat.StoreLockStandIn;
import io.mqcontroller.agent.rocketmq.config.BrokerSettings;
import io.mqcontroller.agent.rocketmq.config.CertificateRenewal;
import io.mqcontroller.agent.rocketmq.config.EffectiveSettings;
import io.mqcontroller.agent.rocketmq.consumers.ConsumerRewind;
import io.mqcontroller.agent.rocketmq.fencing.AcceptanceLimits;
import io.mqcontroller.agent.rocketmq.fencing.MasterServices;
import io.mqcontroller.agent.rocketmq.fencing.MinimumHook;
import io.mqcontroller.agent.rocketmq.fencing.OwnWrites;
import io.mqcontroller.agent.rocketmq.fencing.PermitHook;
import io.mqcontroller.agent.rocketmq.fencing.SentBackHook;
import io.mqcontroller.agent.rocketmq.fencing.WritesInProgress;
import io.mqcontroller.agent.rocketmq.forwarding.AgentBroker2Client;
import io.mqcontroller.agent.rocketmq.forwarding.ClientForwarding;
import io.mqcontroller.agent.rocketmq.forwarding.GroupMembers;
import io.mqcontroller.agent.rocketmq.forwarding.JoinHook;
import io.mqcontroller.agent.rocketmq.forwarding.PinnedConnections;
import io.mqcontroller.agent.rocketmq.forwarding.ProxyForwarder;
import io.mqcontroller.agent.rocketmq.forwarding.RouteHandover;
import io.mqcontroller.agent.rocketmq.forwarding.RoutedRocketMq;
import io.mqcontroller.agent.rocketmq.forwarding.Staleness;
import io.mqcontroller.agent.rocketmq.health.Deliveries;
import io.mqcontroller.agent.rocketmq.health.HealthMonitor;
import io.mqcontroller.agent.rocketmq.health.RevivalReads;
import io.mqcontroller.agent.rocketmq.log.Backlog;
import io.mqcontroller.agent.rocketmq.log.CopiedFiles;
import io.mqcontroller.agent.rocketmq.log.LogExtentWatch;
import io.mqcontroller.agent.rocketmq.log.ReplicaLog;
import io.mqcontroller.agent.rocketmq.logging.BrokerLog;
import io.mqcontroller.agent.rocketmq.order.ConsumerClaims;
import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import io.mqcontroller.agent.rocketmq.peers.LeaseQuestions;
import io.mqcontroller.agent.rocketmq.peers.Peers;
import io.mqcontroller.agent.rocketmq.pops.MisdatedPopHook;
import io.mqcontroller.agent.rocketmq.pops.PopRecords;
import io.mqcontroller.agent.rocketmq.positions.ProgressSync;
import io.mqcontroller.agent.rocketmq.positions.ServicePositions;
import io.mqcontroller.agent.rocketmq.process.BrokerCompanion;
import io.mqcontroller.agent.rocketmq.queues.BrokerQueueHost;
import io.mqcontroller.agent.rocketmq.queues.ReplicatedQueues;
import io.mqcontroller.agent.rocketmq.replication.ConfirmedHaService;
import io.mqcontroller.agent.rocketmq.replication.StoreHealth;
import io.mqcontroller.agent.rocketmq.replication.StoreRoleSwitch;
import io.mqcontroller.agent.rocketmq.replication.StoreSetup;
import io.mqcontroller.agent.rocketmq.resend.LossTracking;
import io.mqcontroller.agent.rocketmq.routes.VirtualIp;
import io.mqcontroller.agent.rocketmq.state.LedgerTerms;
import io.mqcontroller.agent.rocketmq.state.ReplicatedState;
import io.mqcontroller.agent.rocketmq.state.ReplicatedStates;
import io.mqcontroller.agent.rocketmq.tables.BrokerTables;
import io.mqcontroller.agent.rocketmq.warmup.PromotionWarmUp;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.spi.Durability;
import io.mqcontroller.agent.spi.SlaveRole;
import io.mqcontroller.agent.spi.WritePermit;
import io.mqcontroller.agent.store.SyncedCopies;
import io.mqcontroller.agent.tables.SharedLedger;
import io.mqcontroller.agent.truncation.RebuildRequests;
import io.mqcontroller.proto.config.BrokerStoreLock;
import io.mqcontroller.proto.config.StoreFiles;
import io.mqcontroller.proto.config.StoreSetAside;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.net.Broker2Client;
import org.apache.rocketmq.broker.controller.ReplicasManager;
import org.apache.rocketmq.broker.failover.EscapeBridge;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.hook.PutMessageHook;

/** Builds the parts of the agent around a broker whose store exists but is not loaded yet, and starts and stops them in order. */
final class AgentAssembly {
    private static final long REPLICA_LOG_TIMEOUT_MS = 3_000;
    private static final long LAST_WRITES_WITHIN_MS = 60_000;

    private final BrokerController broker;
    private final Supplier<String> ownAddress;
    private final ControllerAccess login;
    private final BrokerAuthentication authentication;
    private final AgentConfig config;
    private final WritePermit permit = new WritePermit(this::revokedEpoch);
    private final WritesInProgress writes = new WritesInProgress(permit);
    /** End when the broker has given its role back. */
    private final JobScope jobs = new JobScope();

    /** End when the store is closed. */
    private final JobScope storeJobs = new JobScope();

    private final ServicePositions positions;
    private final MasterServices services;
    private final VirtualIp virtualIp;
    private final SyncedCopies files;
    private final Job smallFiles = storeJobs.add(JobKind.SYNC_SMALL_FILES);
    private final GroupMembers members;
    private final RouteHandover routes;
    private final ClientForwarding forwarding;
    private final Broker2Client toClients;
    private final ConfirmedHaService replication;

    private final BrokerTables tables;
    private final ConsumerClaims claims;
    private final StoreRoleSwitch roles;
    private final ConsumerRewind consumers;
    private final StoreHealth health;
    private final DamageReports damageReports;
    private final Optional<LogComparer> comparer;
    private final Peers peers = new Peers(this::client);
    private final Deliveries deliveries;
    private final HealthMonitor monitor;
    private final LogExtentWatch extent;
    private final RebuildRequests rebuilds;
    private final LossTracking losses;
    private final CertificateRenewal certificates = new CertificateRenewal();
    private final RocketMqBrokerReplica replica;
    private final BrokerAgent agent;
    private final PortHandover ports;
    private final Runnable closeProbes;
    private final BrokerStoreLock lock;
    private boolean addressesReleased;
    /** Empty until the broker runs, and if none is wanted. */
    private volatile Optional<BrokerCompanion> companion = Optional.empty();

    /** @param ownAddress reaches this broker whatever its role is */
    AgentAssembly(
            BrokerController broker, Supplier<String> ownAddress, Consumer<Boolean> toggleServices, Launch launch) {
        BrokerSettings settings = launch.settings();
        closeProbes = launch.closeProbes();
        lock = launch.lock();
        this.broker = broker;
        this.ownAddress = ownAddress;
        login = launch.login();
        authentication = launch.authentication();
        BrokerConfig names = broker.getBrokerConfig();
        DefaultMessageStore store = StoreInternals.innermost(broker.getMessageStore());
        StoreLockStandIn.addTo(store, lock);
        config = AgentConfig.of(host(), settings.properties());
        ports = new PortHandover(broker, this::releaseAddresses);
        ProgressSync.addTo(broker);
        positions = new ServicePositions(broker, store);
        services = new MasterServices(broker, toggleServices, writes, positions);
        virtualIp = new VirtualIp(broker, ownAddress, config, permit);
        files = new SyncedCopies(StoreFiles.of(settings.properties()));
        members = new GroupMembers(broker, ownAddress);
        routes = new RouteHandover(members::listThisBrokerAsMaster, RouteHandover.DEFAULT_TIMEOUT_MS);

        SharedLedger slaves = new SharedLedger(
                ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE / 2),
                this::commitRule,
                Clock::monotonicMs,
                this::onEndOfWithholding);
        tables = new BrokerTables(
                broker,
                files,
                this::isMaster,
                slaves,
                peers,
                () -> ReplicatedQueues.of(store).compareNow(),
                this::whenMasterIsAccepted);
        replication =
                new ConfirmedHaService(this::checkSlavesSoon, this::logOf, this::isInSyncStateSet, tables.topicGuard());
        claims = new ConsumerClaims(broker, tables::replicate);

        replication.learnMembersFrom(() -> Optional.ofNullable(status())
                .map(AgentStatus::confirmed)
                .map(set -> set.members().size())
                .orElse(0));
        replication.authenticateBy(authentication.replicationPort(peers));
        StoreSetup.apply(store, replication, new BrokerQueueHost(peers, tables), slaves);
        consumers = new ConsumerRewind(broker, System::nanoTime);
        replication.replicateWith(new ReplicatedStates(kind -> stateOf(kind, store)));
        roles = new StoreRoleSwitch(
                store, replication, new BrokerRoleSteps(broker, writes, services, virtualIp, routes, smallFiles));
        forwarding = new ClientForwarding(
                new RoutedRocketMq(
                        broker,
                        () -> ports.isHandedOver() ? "" : ownAddress.get(),
                        replication::commitRule,
                        replication::newestEpoch,
                        new Staleness(this::status, roles, tables),
                        this::otherMaster,
                        config.get(AgentKeys.FAIL_UNCONFIRMED_SENDS),
                        config.producerTimeouts()),
                ports.connections(),
                writes::mayBegin,
                ProxyForwarder.of(broker.getNettyClientConfig(), names),
                config.get(AgentKeys.RELAY_SENDS_AT_STOP_MS),
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        toClients = new AgentBroker2Client(broker, forwarding::expectsClients);
        health = StoreHealth.of(store);
        damageReports = new DamageReports(GroupIdentity.of(names), slaves, this::onDamageFound);
        comparer = comparerOf(store);
        deliveries = new Deliveries(broker, positions::retentionHold);
        positions.onDrop(deliveries.drops()::add);
        monitor = new HealthMonitor(
                broker,
                peers,
                forwarding.admission().sends(),
                deliveries,
                ports.connections()::census,
                ports.connections().descriptors(),
                authentication.replicationProbe(),
                this::agent);
        extent = new LogExtentWatch(store, Backlog.Progress.of(broker, positions::heldFrom));
        Supplier<Durability> durability = () -> settings.durability(config);
        rebuilds = new RebuildRequests(
                new StoreSetAside(StoreFiles.of(settings.properties())),
                launch.setAside(),
                this::isMaster,
                JobKind.EXIT_FOR_REBUILD.after(1_000),
                BrokerLauncher::exitForRebuild);
        losses = new LossTracking(broker, peers, ownAddress, replication, roles, writes, durability, rebuilds);
        replica = new RocketMqBrokerReplica(
                new RocketMqBrokerReplica.Store(store, replication, roles, health, comparer, extent, launch.work()),
                tables,
                writes,
                services,
                forwarding,
                peers,
                monitor,
                durability,
                new EffectiveSettings(settings),
                certificates);
        agent = new BrokerAgent(config, replica, permit, names::getControllerAddr, login, new BrokerLog());
        agent.serveTruncations(losses.truncations());
        authentication.learnReplicasFrom(agent::replicas);
        replication.learnMasterEndFrom(tables::masterLogEnd);
        replication.reportTo(launch.work(), store);
        positions.reportTo(launch.work());
    }

    private ReplicatedState stateOf(ReplicatedStates.Kind kind, DefaultMessageStore store) {
        return switch (kind) {
            case LEDGER -> new LedgerTerms(tables.slaves());
            case TABLES -> tables;
            case QUEUES -> ReplicatedQueues.of(store);
            case COMPACTED_TOPICS ->
                CompactedTopics.of(store).map(ReplicatedState.class::cast).orElse(ReplicatedState.NONE);
            case CONSUMER_POSITIONS -> consumers;
            case CLAIMS -> claims;
            case SERVICE_POSITIONS -> positions;
        };
    }

    private void whenMasterIsAccepted(String masterAddress, Runnable task) {
        replication.whenMasterIsAccepted(masterAddress, task);
    }

    private AgentConfig.Host host() {
        return new AgentConfig.Host(
                broker.getBrokerConfig().getBrokerClusterName(),
                broker.getBrokerConfig().getBrokerName(),
                ownAddress.get(),
                broker.getHAServerAddr(),
                Path.of(broker.getMessageStoreConfig().getStorePathBrokerIdentity()));
    }

    private Optional<LogComparer> comparerOf(DefaultMessageStore store) {
        if (config.get(AgentKeys.LOG_COMPARISON_BYTES_PER_SECOND) <= 0) {
            return Optional.empty();
        }
        return Optional.of(new LogComparer(
                new LogComparer.Host(
                        store,
                        replication::savedRanges,
                        roles::followingWithCommonHistory,
                        members::others,
                        peers,
                        damageReports,
                        new BrokerLog()),
                config.get(AgentKeys.LOG_COMPARISON_BYTES_PER_SECOND)));
    }

    private ReplicaLog logOf(String address) {
        GroupIdentity group = GroupIdentity.of(broker.getBrokerConfig());
        return new ReplicaLog(peers, group, address, REPLICA_LOG_TIMEOUT_MS);
    }

    private RemotingClient client() {
        return broker.getBrokerOuterAPI().getRemotingClient();
    }

    private void checkSlavesSoon() {
        agent.lookSoon();
    }

    private BrokerAgent agent() {
        return agent;
    }

    private AgentStatus status() {
        return agent.status();
    }

    private boolean isInSyncStateSet() {
        return Staleness.isMember(agent.status());
    }

    private CommitRule commitRule() {
        return replication.commitRule();
    }

    private void onEndOfWithholding(String cause) {
        new BrokerLog().info("former members cannot stay electable: " + cause);
        checkSlavesSoon();
    }

    private boolean isMaster() {
        return roles.leading() != null;
    }

    private void onDamageFound(ByteRange range) {
        comparer.ifPresent(present -> present.foundByOther(range));
    }

    private long revokedEpoch() {
        Optional<BrokerCompanion> running = companion;
        return running.isPresent() ? running.get().revokedEpoch() : 0;
    }

    /** The master of this group, if it is another broker, or the next process at this address. */
    private Optional<String> otherMaster() {
        if (!virtualIp.isUsed()) {
            return members.otherMaster().or(() -> Optional.of(ownAddress.get())
                    .filter(own -> ports.isHandedOver() && members.listThisBrokerAsMaster()));
        }
        // Name servers know the master by the virtual IP, which may still be on this machine.
        return Optional.ofNullable(roles.following())
                .map(SlaveRole::masterAddress)
                .or(() -> companion.flatMap(BrokerCompanion::successor));
    }

    StoreRoleSwitch roles() {
        return roles;
    }

    EscapeBridge revivalReads() {
        return new RevivalReads(broker, deliveries.drops());
    }

    Broker2Client toClients() {
        return toClients;
    }

    boolean runsMasterServices() {
        return services.areRunning();
    }

    VirtualIp virtualIp() {
        return virtualIp;
    }

    /** Empty before the agent's first step. */
    Optional<BrokerCondition> condition() {
        return Optional.ofNullable(agent.status())
                .map(status -> new BrokerCondition(
                        status, agent.hasFailed(), permit.mayAppend(), roles.alignedEpoch(), agent.unfit()));
    }

    RequestPipeline requestPipeline(RequestPipeline stock) {
        RequestPipeline guarded = authentication.pipeline(stock).pipe(ports.connections());
        return config.masterService().isPresent()
                ? guarded.pipe(new PinnedConnections(permit::mayAppend, forwarding::remainingMs))
                : guarded;
    }

    /** Adds the agent's hooks before RocketMQ's, which give a delayed message another topic. */
    void addPutMessageHooks(List<PutMessageHook> hooks) {
        DefaultMessageStore store = StoreInternals.innermost(broker.getMessageStore());
        AcceptanceLimits limits = new AcceptanceLimits(store, writes);
        PermitHook permitted = new PermitHook(writes, health);
        hooks.replaceAll(limits::around);
        hooks.addAll(
                0,
                List.of(
                        new OwnWrites(store, writes, permitted::mayAppend, services::areRunning, positions::reportDrop),
                        limits,
                        // The topic first: a sync must not come between the check of the permit and the append.
                        tables.topicHook(),
                        permitted,
                        new SentBackHook(writes),
                        new MisdatedPopHook(PopRecords.of(broker), System::currentTimeMillis),
                        new MinimumHook(writes, replication::commitRule),
                        authentication.bornHosts(),
                        new JoinHook(store, broker.getBrokerConfig())));
    }

    /** Needs RocketMQ's own processors to be registered. */
    void registerProcessors() {
        RequestRouting routing = new RequestRouting(broker, tables);
        routing.routeClientRequests(writes, forwarding.router(writes), claims, consumers);
        routing.serveResends(writes);
        routing.holdEarlyReplies(forwarding);
        routing.countPulls(deliveries.pulls());
        routing.admit(forwarding.admission());
        // A thread's first write allocates and clears a buffer for the largest message.
        forwarding.admission().start(() -> broker.getMessageStore()
                .getCommitLog()
                .getPutMessageThreadLocal()
                .get());
        routing.serveAgentRequests(agent, damageReports, authentication.credentialsQuestion());
    }

    ReplicasManager replicasManager() {
        return new AgentReplicasManager(broker, ownAddress, agent, roles, this::takePortBack, this::stopAgent);
    }

    void onStoreLoaded() {
        positions.onLoaded();
    }

    void schedulePeriodicTasks() {
        smallFiles.repeat(files::update);
        certificates.start(broker);
    }

    /** Needs the store to be started. */
    private void scheduleReplicationTasks() {
        jobs.add(JobKind.CONNECT_TO_MASTER).repeat(roles::connectNow);
        jobs.add(JobKind.DISCONNECT_SLAVES).repeat(() -> {
            replication.disconnectOvertakenSlaves();
            replication.disconnectRemovedSlaves();
        });
        jobs.add(JobKind.CHECK_REBUILD).repeat(this::checkRebuild);
        jobs.add(JobKind.FOLLOW_CLOCK).repeat(claims::followClock);
    }

    private void checkRebuild() {
        if (roles.alignedEpoch() > 0
                && agent.unfit().isEmpty()
                && (isInSyncStateSet() || broker.getMessageStoreConfig().isAsyncLearner())) {
            rebuilds.onCaughtUp();
        }
    }

    /** The previous process or its companion may hold the port, for clients that have not found the new master yet. */
    private void takePortBack() {
        try {
            if (ports.takeOver()) {
                forwarding.beginSwitchover();
            }
        } catch (IOException e) {
            new BrokerLog().warn("cannot take the ports over from the previous process on this store", e);
        }
    }

    /** Needs the broker's ports to be open: a broker that clients cannot reach must not be elected. */
    void start() throws IOException {
        scheduleReplicationTasks();
        comparer.ifPresent(LogComparer::start);
        virtualIp.start();
        losses.start(jobs);
        positions.start(files, storeJobs);
        jobs.add(JobKind.FIND_BACKLOG).repeatAfter(0, () -> extent.scan(System.currentTimeMillis()));
        agent.start();
        if (Feature.WARM_UP.isAvailable()) {
            JobKind.WARM_UP.execute(new PromotionWarmUp(
                    broker.getBrokerOuterAPI(),
                    peers,
                    ownAddress.get(),
                    logOf(ownAddress.get()),
                    broker.getNettyClientConfig().isUseTLS()));
        }

        jobs.add(JobKind.KEEP_ALIVE).repeatAfter(0, () -> LeaseQuestions.keepAlive(peers, ownAddress.get(), agent));
        monitor.start();
        startDatingFiles();
        if (config.get(AgentKeys.COMPANION)) {
            companion = Optional.of(new BrokerCompanion(broker, ownAddress, virtualIp, agent, login, config));
        }
    }

    Optional<String> tunnelTo(String nameServer) {
        return companion.flatMap(running -> running.tunnelTo(nameServer));
    }

    private void startDatingFiles() {
        CopiedFiles copied = new CopiedFiles(StoreInternals.innermost(broker.getMessageStore()));
        jobs.add(JobKind.DATE_COPIED_FILES)
                .repeatAfter(
                        0,
                        () -> copied.update(Optional.ofNullable(roles.followingWithCommonHistory())
                                .map(role -> logOf(role.masterAddress())::fileAgesMs)));
    }

    /** Gives the role back first. The broker is then stopped, whether or not that succeeded. */
    void stop(Runnable stopBroker) {
        ports.beginStop();
        monitor.close();
        companion.ifPresent(BrokerCompanion::brokerStops);
        try {
            OrderlyStop.giveRoleBack(agent, replica, permit, forwarding, virtualIp, routes);
        } finally {
            services.close(storeJobs);
            jobs.end();
            losses.truncations().close();
            comparer.ifPresent(LogComparer::close);
            try {
                stopBroker.run();
            } finally {
                storeJobs.end();
            }
        }
    }

    void closeStore(Runnable closeStore) {
        ports.closeStore(new RequestRouting(broker, tables), forwarding, virtualIp.isUsed(), () -> {
            closeStore.run();
            endStoreJobs();
            unlockStore();
        });
    }

    private void unlockStore() {
        try (lock) {
            health.close();
        } catch (IOException e) {
            new BrokerLog().warn("cannot unlock the store; start the broker only after this process has exited", e);
        }
    }

    /** They write to the store, which the next process may open while this one still forwards. */
    private void endStoreJobs() {
        storeJobs.endAndWait(LAST_WRITES_WITHIN_MS);
        losses.truncations().awaitClosed(LAST_WRITES_WITHIN_MS);
    }

    private void stopAgent() {
        agent.close();
        tables.close();
    }

    /** Releases what only one process can have. Acts once, because the next process may have the virtual IP later. */
    synchronized void releaseAddresses() {
        if (addressesReleased) {
            return;
        }
        addressesReleased = true;
        closeProbes.run();
        virtualIp.close();
        companion.ifPresent(BrokerCompanion::close);
    }
}
