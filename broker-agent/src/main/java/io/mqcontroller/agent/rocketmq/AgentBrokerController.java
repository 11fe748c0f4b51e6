package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.companion.Companion;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.core.comparison.ByteRange;
import io.mqcontroller.agent.rocketmq.comparison.DamageReports;
import io.mqcontroller.agent.rocketmq.comparison.LogComparer;
import io.mqcontroller.agent.rocketmq.compat.StoreInternals;
import io.mqcontroller.agent.rocketmq.compat.TlsOnDemand;
import io.mqcontroller.agent.rocketmq.compat.TransactionThreads;
import io.mqcontroller.agent.rocketmq.config.AgentStoreConfig;
import io.mqcontroller.agent.rocketmq.config.BrokerLogin;
import io.mqcontroller.agent.rocketmq.fencing.AnswerGate;
import io.mqcontroller.agent.rocketmq.fencing.MasterServices;
import io.mqcontroller.agent.rocketmq.fencing.PermitHook;
import io.mqcontroller.agent.rocketmq.fencing.PermittedProcessor;
import io.mqcontroller.agent.rocketmq.fencing.PermittedSendProcessor;
import io.mqcontroller.agent.rocketmq.fencing.SentBackHook;
import io.mqcontroller.agent.rocketmq.fencing.WritesInProgress;
import io.mqcontroller.agent.rocketmq.forwarding.ClientRequests;
import io.mqcontroller.agent.rocketmq.forwarding.HeldSends;
import io.mqcontroller.agent.rocketmq.forwarding.OffsetRequestProcessor;
import io.mqcontroller.agent.rocketmq.forwarding.ReadRequestProcessor;
import io.mqcontroller.agent.rocketmq.forwarding.SendRelay;
import io.mqcontroller.agent.rocketmq.log.LogRangeProcessor;
import io.mqcontroller.agent.rocketmq.log.LogRanges;
import io.mqcontroller.agent.rocketmq.log.LogStateProcessor;
import io.mqcontroller.agent.rocketmq.log.ReplicaLog;
import io.mqcontroller.agent.rocketmq.peers.PeerQuestionProcessor;
import io.mqcontroller.agent.rocketmq.replication.ConfirmedHaService;
import io.mqcontroller.agent.rocketmq.replication.StoreSetup;
import io.mqcontroller.agent.runtime.AgentConfig;
import io.mqcontroller.agent.runtime.BrokerAgent;
import io.mqcontroller.agent.runtime.ControllerAccess;
import io.mqcontroller.agent.spi.SlaveRole;
import io.mqcontroller.agent.spi.WritePermit;
import io.mqcontroller.agent.store.StoreFiles;
import io.mqcontroller.agent.store.SyncedCopies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.auth.config.AuthConfig;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.controller.ReplicasManager;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.apache.rocketmq.remoting.protocol.namesrv.RegisterBrokerResult;

/** Apache's {@code BrokerController} with the agent in it. */
final class AgentBrokerController extends BrokerController {
    private static final long CONNECT_PERIOD_MS = 200;
    private static final long REPLICA_LOG_TIMEOUT_MS = 3_000;
    private static final int START_CHECKS = 60;
    private static final long START_CHECK_MS = 250;

    private final AgentStoreConfig storeConfig;
    private final Properties properties;
    private final ControllerAccess login;
    private final WritePermit permit = new WritePermit(this::revokedEpoch);
    private final WritesInProgress writes = new WritesInProgress(permit);
    private final MasterServices services = new MasterServices(this, writes);
    private final AnswerGate gate = new AnswerGate(writes);
    private final SendRelay relay =
            new SendRelay(() -> getBrokerOuterAPI().getRemotingClient(), this::otherMaster, SendRelay.Limits.DEFAULT);
    private final HeldSends heldSends = new HeldSends(relay, this::relayAtSwitchOver);
    private final OrderlyStop stop = new OrderlyStop(this, relay, this::otherMaster);
    /** Reads the log for other replicas: one range at a time, so that clients keep the disk. */
    private final ThreadPoolExecutor logReader =
            new ThreadPoolExecutor(1, 1, 30, TimeUnit.SECONDS, new ArrayBlockingQueue<>(64), task -> {
                Thread made = new Thread(task, "mqagent-log-reader");
                made.setDaemon(true);
                return made;
            });

    private final ScheduledExecutorService smallFiles =
            Executors.newSingleThreadScheduledExecutor(BrokerAgent.daemons("mqagent-small-files"));

    private final CountDownLatch closed = new CountDownLatch(1);

    private ConfirmedHaService replication;
    private RocketMqBrokerReplica replica;
    private DamageReports damageReports;
    /** Null: logs are not compared. */
    private LogComparer comparer;

    private BrokerAgent agent;
    private AgentConfig agentConfig;
    private ScheduledFuture<?> connecting;
    /** Null: there is none. */
    private volatile BrokerCompanion companion;
    /** Null while the broker's constructor is running, which asks for addresses, and until its configuration is read. */
    private volatile MovingAddress movingAddress;

    private final GroupMembers members = new GroupMembers(this);
    private final SyncedCopies copies;
    /** Of the thread that copies them. */
    private boolean smallFilesSynced = true;

    AgentBrokerController(
            BrokerConfig brokerConfig,
            NettyServerConfig serverConfig,
            NettyClientConfig clientConfig,
            AgentStoreConfig storeConfig,
            AuthConfig authConfig,
            Properties properties) {
        super(brokerConfig, serverConfig, clientConfig, storeConfig, authConfig);
        this.storeConfig = storeConfig;
        this.properties = properties;
        login = BrokerLogin.of(clientConfig, authConfig);
        copies = new SyncedCopies(StoreFiles.of(properties));
    }

    @Override
    public boolean initializeMessageStore() {
        if (!super.initializeMessageStore()) {
            return false;
        }
        replication = new ConfirmedHaService(
                () -> {
                    if (agent != null) {
                        agent.lookSoon();
                    }
                },
                master -> new ReplicaLog(getBrokerOuterAPI().getRemotingClient(), master, REPLICA_LOG_TIMEOUT_MS),
                () -> Staleness.isMember(agent.status()));
        StoreSetup.apply(getMessageStore(), replication);
        return true;
    }

    @Override
    public boolean recoverAndInitService() throws CloneNotSupportedException {
        damageReports =
                new DamageReports(getBrokerConfig().getBrokerName(), replication::getSyncStateSet, this::foundDamaged);
        replica = new RocketMqBrokerReplica(this, replication, storeConfig, writes, damageReports);
        agentConfig = AgentConfig.of(
                new AgentConfig.Host(
                        getBrokerConfig().getBrokerClusterName(),
                        getBrokerConfig().getBrokerName(),
                        ownAddress(),
                        getHAServerAddr(),
                        Path.of(storeConfig.getStorePathBrokerIdentity())),
                properties);
        movingAddress = new MovingAddress(this, agentConfig.masterAddress(), permit);
        agent = new BrokerAgent(
                agentConfig, replica, permit, () -> getBrokerConfig().getControllerAddr(), login, new BrokerLog());
        if (agentConfig.logComparisonBytesPerSecond() > 0) {
            comparer = new LogComparer(
                    new LogComparer.Host(
                            StoreInternals.innermost(getMessageStore()),
                            replica::following,
                            members::others,
                            () -> getBrokerOuterAPI().getRemotingClient(),
                            damageReports,
                            new BrokerLog()),
                    agentConfig.logComparisonBytesPerSecond());
            replica.use(comparer);
        }
        if (!super.recoverAndInitService()) {
            return false;
        }
        TransactionThreads.replaceIn(this);
        ReplicasManager stock = replicasManager;
        replicasManager = new AgentReplicasManager(this, agent, replica);
        replicasManager.setFenced(true);
        stock.shutdown();
        connecting = getScheduledExecutorService()
                .scheduleWithFixedDelay(
                        replica::connectNow, CONNECT_PERIOD_MS, CONNECT_PERIOD_MS, TimeUnit.MILLISECONDS);
        getScheduledExecutorService().scheduleWithFixedDelay(replication::removeExpiredTails, 1, 1, TimeUnit.HOURS);
        smallFiles.scheduleWithFixedDelay(this::syncSmallFiles, 1, 1, TimeUnit.SECONDS);
        getScheduledExecutorService()
                .scheduleWithFixedDelay(replication::disconnectOvertakenSlaves, 1, 1, TimeUnit.SECONDS);
        return true;
    }

    /**
     * Keeps what clients send while writes pause for a switch-over: they notice nothing of it but the time that it
     * takes.
     */
    void keepSends() {
        if (agentConfig.relaySendsAtStopMs() > 0) {
            heldSends.keepFor(agentConfig.relaySendsAtStopMs());
        }
    }

    /** The relay for a switch-over. It waits for clients that send seldom as well, for this broker goes on. */
    private SendRelay relayAtSwitchOver() {
        SendRelay.Limits limits = SendRelay.Limits.DEFAULT;
        return new SendRelay(
                () -> getBrokerOuterAPI().getRemotingClient(),
                this::successor,
                new SendRelay.Limits(agentConfig.relaySendsAtStopMs(), limits.keptMs(), limits.maxKept()));
    }

    /**
     * The address of the master that gets the kept sends: this broker if it has stayed master, else the master that
     * clients find.
     */
    private Optional<String> successor() {
        return permit.enter() == WritePermit.REFUSED ? otherMaster() : Optional.of(ownAddress());
    }

    /** Under which the broker registers: as master under the address that moves with the role, if there is one. */
    @Override
    public String getBrokerAddr() {
        MovingAddress moving = movingAddress;
        return moving == null ? ownAddress() : moving.registeredAddress();
    }

    /** Under which this broker can be reached whatever its role is. */
    String ownAddress() {
        return super.getBrokerAddr();
    }

    MasterServices services() {
        return services;
    }

    /** The address that moves with the master's role. */
    MovingAddress movingAddress() {
        return movingAddress;
    }

    private void foundDamaged(ByteRange range) {
        if (comparer != null) {
            comparer.foundByOther(range);
        }
    }

    /** The master of this group that clients find, if it is not this broker. */
    private Optional<String> otherMaster() {
        if (!movingAddress.isUsed()) {
            return members.otherMaster();
        }
        // Clients know the master by an address that may still be here.
        SlaveRole following = replica.following();
        BrokerCompanion beside = companion;
        return following != null
                ? Optional.of(following.masterAddress())
                : beside == null ? Optional.empty() : beside.successor();
    }

    @Override
    protected void initializeRemotingServer() throws CloneNotSupportedException {
        TlsMode mode = TlsSystemConfig.tlsMode;
        boolean onDemand = TlsOnDemand.isEnough(getNettyClientConfig());
        if (onDemand) {
            TlsSystemConfig.tlsMode = TlsMode.DISABLED;
        }
        try {
            super.initializeRemotingServer();
        } finally {
            TlsSystemConfig.tlsMode = mode;
        }
        if (onDemand) {
            TlsOnDemand.serve(mode, getRemotingServer(), getFastRemotingServer());
        }
    }

    @Override
    public void registerMessageStoreHook() {
        super.registerMessageStoreHook();
        // Before RocketMQ's, which give a delayed message another topic.
        getMessageStore()
                .getPutMessageHookList()
                .addAll(
                        0,
                        List.of(
                                new PermitHook(writes, replica.health(), services::areRunning),
                                new SentBackHook(writes)));
    }

    @Override
    public void registerProcessor() {
        super.registerProcessor();
        PermittedSendProcessor sends = new PermittedSendProcessor(this, writes, gate, heldSends);
        sends.registerSendMessageHook(getSendMessageHookList());
        sends.registerConsumeMessageHook(getConsumeMessageHookList());
        PeerQuestionProcessor questions = new PeerQuestionProcessor(agent::askedByPeer);
        LogRanges log = new LogRanges(StoreInternals.innermost(getMessageStore()));
        LogRangeProcessor ranges = new LogRangeProcessor(log);
        LogStateProcessor state = new LogStateProcessor(this::isSpecialServiceRunning, log);
        Staleness staleness = new Staleness(agent::status, replica);
        for (RemotingServer server : List.of(getRemotingServer(), getFastRemotingServer())) {
            ClientRequests.take(
                    server,
                    sends,
                    stock -> new PermittedProcessor(stock, writes, gate, heldSends),
                    stock -> offsetRequests(stock, staleness),
                    stock -> new ReadRequestProcessor(stock, staleness::ofRole));
            server.registerProcessor(PeerQuestionProcessor.REQUEST_CODE, questions, null);
            server.registerProcessor(LogStateProcessor.REQUEST_CODE, state, null);
            server.registerProcessor(LogRangeProcessor.REQUEST_CODE, ranges, logReader);
            replica.tables().serveAt(server);
            server.registerProcessor(DamageReports.REQUEST_CODE, damageReports, logReader);
        }
    }

    private OffsetRequestProcessor offsetRequests(NettyRequestProcessor processor, Staleness staleness) {
        return new OffsetRequestProcessor(
                processor, writes, heldSends, replica.tables()::master, staleness::ofOffsets, () -> getBrokerOuterAPI()
                        .getRemotingClient());
    }

    private void syncSmallFiles() {
        try {
            copies.update();
            smallFilesSynced = true;
        } catch (IOException e) {
            // Once, not each second: the disk may be full for hours.
            if (smallFilesSynced) {
                new BrokerLog().warn("small files of the store can't be copied; a power cut may damage them", e);
            }
            smallFilesSynced = false;
        }
    }

    /**
     * Opens the broker after a switch. With its first role it may register and be read from; then, and at each later
     * switch, it registers.
     */
    void openAfterSwitch() {
        movingAddress.follow(replica.leading());
        smallFiles.execute(this::syncSmallFiles);
        replicasManager.setFenced(false);
        replicasManager.registerBrokerWhenRoleChange();
    }

    /** The name server may still name the old master; a slave follows the one that the controllers name, if they do. */
    @Override
    protected void handleRegisterBrokerResult(List<RegisterBrokerResult> results, boolean checkOrderConfig) {
        SlaveRole following = replica == null ? null : replica.following();
        boolean told = following != null && !following.masterHaAddress().isEmpty();
        updateMasterHAServerAddrPeriodically = !told;
        super.handleRegisterBrokerResult(results, checkOrderConfig);
        if (replica != null) {
            getSlaveSynchronize().setMasterAddr(following == null ? null : following.masterAddress());
        }
    }

    /**
     * Starts the agent last: a broker whose ports are not open yet must not be elected, and takes no part in anything
     * before it has a role.
     */
    @Override
    public void start() throws Exception {
        super.start();
        if (comparer != null) {
            comparer.start();
        }
        movingAddress.start();
        agent.start();
        if (agentConfig.companion()) {
            companion = new BrokerCompanion(this, agent, login, agentConfig);
        }
    }

    private long revokedEpoch() {
        BrokerCompanion beside = companion;
        return beside == null ? 0 : beside.revokedEpoch();
    }

    /**
     * Gets the port back from the companion of the process that was killed. Clients may not have looked for the new master yet: what
     * they send here is passed on to it.
     */
    void takePortBack() {
        try {
            if (Companion.takePortBack(BrokerCompanion.processFile(this), BrokerCompanion.port(this))) {
                keepSends();
            }
        } catch (IOException e) {
            new BrokerLog().warn("the process beside the last broker with this store has kept its port", e);
        }
    }

    /** Waits until the broker has a role, or the agent says what keeps it from one, or a while has passed. */
    Optional<String> problemOfTheStart() throws InterruptedException {
        for (int i = 0; i < START_CHECKS; i++) {
            AgentStatus status = agent.status();
            if (status != null && (status.roleEpoch() > 0 || !status.problem().isEmpty())) {
                return Optional.of(status.problem()).filter(problem -> !problem.isEmpty());
            }
            Thread.sleep(START_CHECK_MS);
        }
        return Optional.empty();
    }

    /**
     * Does nothing. RocketMQ calls it at the end of the start, but without a role there is nothing to announce; the
     * first switch does that.
     */
    @Override
    public void startServiceWithoutCondition() {
        if (replica.leading() != null || replica.following() != null) {
            super.startServiceWithoutCondition();
        }
    }

    /** Gives the role back first. Then files are put in order, whether or not that succeeded. */
    @Override
    public void shutdown() {
        if (companion != null) {
            companion.brokerStops();
        }
        try {
            if (agent != null) {
                stop.giveRoleBack(agent, replica, agentConfig.relaySendsAtStopMs());
            }
        } finally {
            services.close(smallFiles);
            if (connecting != null) {
                connecting.cancel(false);
            }
            if (comparer != null) {
                comparer.close();
            }
            try {
                super.shutdown();
            } finally {
                smallFiles.shutdown();
                closed.countDown();
            }
        }
    }

    @Override
    protected void shutdownBasicService() {
        try {
            stop.close(super::shutdownBasicService);
        } finally {
            closed.countDown();
        }
    }

    /** Waits until the store is closed and nothing is passed on any more. What RocketMQ then still ends is in memory. */
    void awaitClosed() throws InterruptedException {
        closed.await();
        if (movingAddress != null) {
            movingAddress.close();
        }
        if (companion != null) {
            companion.close();
        }
    }
}
