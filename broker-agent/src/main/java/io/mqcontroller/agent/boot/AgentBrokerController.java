package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.addresses.RouteRegistration;
import io.mqcontroller.agent.compat.BulkFlushWheel;
import io.mqcontroller.agent.compat.ClientInternals;
import io.mqcontroller.agent.compat.Feature;
import io.mqcontroller.agent.compat.ServiceInternals;
import io.mqcontroller.agent.compat.TlsContexts;
import io.mqcontroller.agent.compat.TlsOnDemand;
import io.mqcontroller.agent.compat.TransactionThreads;
import io.mqcontroller.agent.config.BrokerSettings;
import io.mqcontroller.agent.config.WrittenConfiguration;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.health.probes.BrokerCondition;
import io.mqcontroller.agent.peers.OffLoopResolver;
import io.mqcontroller.agent.services.pops.PopRevival;
import io.mqcontroller.agent.services.resting.RestingServices;
import io.mqcontroller.agent.services.transactions.TransactionCheck;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.net.Broker2Client;
import org.apache.rocketmq.broker.controller.ReplicasManager;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.apache.rocketmq.remoting.pipeline.RequestPipeline;
import org.apache.rocketmq.remoting.protocol.body.TopicConfigSerializeWrapper;
import org.apache.rocketmq.remoting.protocol.namesrv.RegisterBrokerResult;

/** Calls the {@link AgentAssembly} at the steps of RocketMQ's start and stop. */
final class AgentBrokerController extends BrokerController {
    private final Launch launch;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final RouteRegistration registration = new RouteRegistration(
            this,
            () -> shutdown,
            this::replacedBy,
            this::tunnelTo,
            () -> Objects.requireNonNullElse(getReplicasManager().getBrokerControllerId(), -1L));
    private final Optional<RestingServices> resting;
    private final WrittenConfiguration written;

    /** Null until RocketMQ has made the store. */
    private volatile AgentAssembly parts;

    private volatile boolean deliversDelayLevels;

    AgentBrokerController(Launch launch) {
        this(launch, launch.settings());
    }

    private AgentBrokerController(Launch launch, BrokerSettings settings) {
        super(settings.broker(), settings.server(), settings.client(), settings.store(), settings.auth());
        this.launch = launch;
        written = WrittenConfiguration.of(
                launch.central().overlay(), launch.withProxy(), registration::onSettingsChanged);
        ServiceInternals.replaceConfiguration(this, written);
        ClientInternals.resolveWith(
                getBrokerOuterAPI().getRemotingClient(), new OffLoopResolver(InetAddress::getAllByName));
        if (Feature.RESTING_SERVICES.isAvailable()) {
            resting = Optional.of(new RestingServices(this));
            brokerFastFailure = RestingServices.fastFailure(this);
        } else {
            resting = Optional.empty();
        }
    }

    /** Empty before the agent's first step. Any thread. */
    Optional<BrokerCondition> condition() {
        return Optional.ofNullable(parts).flatMap(AgentAssembly::condition);
    }

    @Override
    public boolean initializeMessageStore() {
        if (!super.initializeMessageStore()) {
            return false;
        }
        if (Feature.BULK_WHEEL_FLUSH.isAvailable()) {
            Optional.ofNullable(getTimerMessageStore()).ifPresent(BulkFlushWheel::replaceIn);
        }
        parts = new AgentAssembly(
                this,
                super::getBrokerAddr,
                super::changeSpecialServiceStatus,
                registration::delayMasterRoute,
                written,
                launch);
        escapeBridge = parts.clients().revivalReads();
        return true;
    }

    @Override
    public boolean recoverAndInitService() throws CloneNotSupportedException {
        if (!super.recoverAndInitService()) {
            return false;
        }
        TransactionThreads.replaceIn(this);
        TransactionCheck.replaceIn(this, parts::runsMasterServices);
        PopRevival.replaceIn(this);
        parts.onStoreLoaded();
        ReplicasManager stock = replicasManager;
        replicasManager = parts.replicasManager();
        replicasManager.setFenced(true);
        stock.shutdown();
        return true;
    }

    /** The address under which the broker registers. RocketMQ's constructor already asks for it. */
    @Override
    public String getBrokerAddr() {
        return parts == null
                ? super.getBrokerAddr()
                : parts.addresses().virtualIp().registeredAddress();
    }

    private Optional<String> tunnelTo(String nameServer) {
        return parts == null ? Optional.empty() : parts.addresses().tunnelTo(nameServer);
    }

    private List<String> replacedBy(String registered) {
        return parts == null ? List.of() : parts.addresses().virtualIp().replacedBy(registered);
    }

    @Override
    protected void initializeRemotingServer() throws CloneNotSupportedException {
        TlsMode mode = TlsSystemConfig.tlsMode;
        boolean onDemand = Feature.TLS_ON_DEMAND.isAvailable() && TlsOnDemand.isEnough(getNettyClientConfig());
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

    /** Only the role switch starts and stops a master's services. RocketMQ also does so on a slave that acts as master. */
    @Override
    public void changeSpecialServiceStatus(boolean start) {}

    /** Leaves out the timer, which RocketMQ would start before it has scheduled its backlog. */
    @Override
    public synchronized void changeScheduleServiceStatus(boolean start) {
        if (deliversDelayLevels != start) {
            if (start) {
                getScheduleMessageService().start();
            } else {
                getScheduleMessageService().stop();
            }
            deliversDelayLevels = start;
        }
    }

    @Override
    public boolean isScheduleServiceStart() {
        return deliversDelayLevels;
    }

    /**
     * Corrects a start time that lies in the future because the clock was set back. Pop revival, which calls this every few seconds in each
     * role, and the periodic registration with name servers would wait for that time.
     */
    @Override
    public long getShouldStartTime() {
        long latestMs = System.currentTimeMillis() + getMessageStoreConfig().getDisappearTimeAfterStart();
        if (shouldStartTime > latestMs) {
            shouldStartTime = latestMs;
        }
        return shouldStartTime;
    }

    /** Sends the writes of a master's services to its own store, also while its role changes. RocketMQ would reject or divert them. */
    @Override
    public BrokerController peekMasterBroker() {
        return parts != null && parts.runsMasterServices() ? this : super.peekMasterBroker();
    }

    @Override
    public Broker2Client getBroker2Client() {
        return parts == null ? super.getBroker2Client() : parts.clients().toClients();
    }

    @Override
    public void registerMessageStoreHook() {
        super.registerMessageStoreHook();
        parts.clients().addPutMessageHooks(getMessageStore().getPutMessageHookList());
    }

    @Override
    public void registerProcessor() {
        super.registerProcessor();
        parts.registerProcessors();
    }

    @Override
    public void setRequestPipeline(RequestPipeline stock) {
        RequestPipeline guarded = parts.clients().requestPipeline(stock);
        super.setRequestPipeline(resting.isPresent() ? resting.get().pipe(guarded) : guarded);
    }

    /** Builds the response to a send on the thread that completes the write, unless a plug-in's hook could block that thread. */
    @Override
    public ExecutorService getPutMessageFutureExecutor() {
        return getSendMessageHookList().isEmpty()
                ? ImmediateEventExecutor.INSTANCE
                : super.getPutMessageFutureExecutor();
    }

    /** Always registers. Without {@code forceRegister}, RocketMQ first asks each name server, and holds the broker's monitor meanwhile. */
    @Override
    public synchronized void registerBrokerAll(boolean checkOrderConfig, boolean oneway, boolean force) {
        super.registerBrokerAll(checkOrderConfig, oneway, true);
    }

    /** Waits for the name servers without the broker's monitor, which a promotion needs. */
    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    public void registerSingleTopicAll(TopicConfig topic) {
        registration.registerAlone(topic);
    }

    @Override
    protected void doRegisterBrokerAll(boolean checkOrderConfig, boolean oneway, TopicConfigSerializeWrapper topics) {
        List<RegisterBrokerResult> results = registration.register(topics, oneway);
        // A name server may still name the old master, so a slave prefers the one that the controllers name.
        SlaveRole following = parts == null ? null : parts.roles().following();
        updateMasterHAServerAddrPeriodically =
                following == null || following.masterHaAddress().isEmpty();
        handleRegisterBrokerResult(results, checkOrderConfig);
        getSlaveSynchronize().setMasterAddr(following == null ? null : following.masterAddress());
    }

    @Override
    public void start() throws Exception {
        TlsContexts.takeOver(this);
        resting.ifPresent(RestingServices::start);
        super.start();
        parts.start();
    }

    /** RocketMQ calls this at the end of its start. Without a role there is nothing to announce; the first switch does that. */
    @Override
    public void startServiceWithoutCondition() {
        if (parts.roles().leading() != null || parts.roles().following() != null) {
            super.startServiceWithoutCondition();
        }
    }

    @Override
    public void shutdown() {
        try {
            parts.stop(super::shutdown);
        } finally {
            closed.countDown();
        }
    }

    @Override
    protected void shutdownBasicService() {
        resting.ifPresent(RestingServices::stop);
        try {
            parts.closeStore(super::shutdownBasicService);
        } finally {
            closed.countDown();
        }
    }

    /** Waits until the store is closed and nothing is forwarded any more. What RocketMQ stops after that is in memory. */
    void awaitClosed() throws InterruptedException {
        closed.await();
        parts.addresses().release();
    }
}
