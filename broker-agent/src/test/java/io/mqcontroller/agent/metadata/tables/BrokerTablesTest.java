package io.mqcontroller.agent.metadata.tables;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compat.ConfigStorage;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.core.CommitRule;
import io.mqcontroller.agent.core.ledger.Outcome;
import io.mqcontroller.agent.core.ledger.SlaveLedger;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.metadata.ArrivingLog;
import io.mqcontroller.agent.metadata.FollowedMaster;
import io.mqcontroller.agent.metadata.SharedLedger;
import io.mqcontroller.agent.peers.Peers;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.store.SyncedCopies;
import io.mqcontroller.shared.broker.StoreFiles;
import io.netty.channel.ChannelHandlerContext;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.AdminBrokerProcessor;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.RemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.EpochEntryCache;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.ha.HAClient;
import org.apache.rocketmq.store.ha.HAConnectionState;
import org.apache.rocketmq.store.ha.HAService;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the replication of metadata between two real brokers, whose requests and responses pass no socket. */
@NullMarked
@Tag("stores")
class BrokerTablesTest {
    private static final String MASTER = "master:10911";
    private static final long PATIENCE_MS = 60_000;

    private final StoreReplica log;
    private final BrokerController master;
    private final BrokerController slave;
    private final SharedLedger ledger = ledgerOf(Set.of(1L, 2L));
    private final Map<Integer, NettyRequestProcessor> processors = new ConcurrentHashMap<>();
    private final List<BrokerTables> opened = new ArrayList<>();
    private volatile boolean exceedsFrames;
    private final long connectedAtMs = Clock.monotonicMs();
    private volatile int knownEpoch;

    /** Stands for the slave's connection. */
    private HAClient replicating() {
        return (HAClient) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HAClient.class, ArrivingLog.Client.class},
                (_, method, _) -> switch (method.getName()) {
                    case "getMasterAddress" -> MASTER;
                    case "getCurrentState" -> HAConnectionState.TRANSFER;
                    case "newestKnownEpoch" -> knownEpoch;
                    case "lastReadMs" -> connectedAtMs;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    BrokerTablesTest(@TempDir Path directory) throws Exception {
        log = new StoreReplica(directory.resolve("log"), 1, new ConcurrentHashMap<>()).open();
        master = UnstartedBroker.in(directory.resolve("master"), "enableSplitMetadata=true", "splitMetadataSize=4");
        master.setMessageStore(log.store());
        slave = UnstartedBroker.in(directory.resolve("slave"), "timerWheelEnable=false");
        HAService replication = standIn(HAService.class, Map.of("getHAClient", replicating()));
        slave.setMessageStore(standIn(
                MessageStore.class,
                Map.of("getHaService", replication, "getMaxPhyOffset", 0L, "getStateMachineVersion", 0L)));
        master.getConsumerOffsetManager().commitOffset("client", "g", "t", 0, 7);
    }

    @AfterEach
    void close() {
        opened.forEach(BrokerTables::close);
        log.close();
    }

    @Test
    void aSlaveConfirmsAChangeAndGetsAHandOver() throws Exception {
        BrokerTables leading = open(master, ledger, true);
        leading.serveAt(standIn(
                RemotingServer.class,
                (method, arguments) -> processors.put((Integer) arguments[0], (NettyRequestProcessor) arguments[1])));
        ledger.lead();
        leading.beforeLead();
        log.lead(3, Set.of(1L));
        leading.lead();
        knownEpoch = 2;
        ledger.expect(Set.of(2L));
        PendingChange change = PendingChange.begin(ledger, () -> leading.feedsOf(Set.of("topics")), PATIENCE_MS);
        createTopic("t");
        CompletableFuture<Outcome> outcome = change.confirm(true, SlaveLedger.NO_MARK, true);

        BrokerTables following = follow();

        assertEquals(Outcome.CONFIRMED, outcome.get(PATIENCE_MS, TimeUnit.MILLISECONDS));
        assertTrue(hasTopic("t"));
        within("the offsets have arrived")
                .until(() -> following.master().orElseThrow().answers());
        assertFalse(following.complete(), "its connection is older than the promotion");
        knownEpoch = 3;
        within("all is copied").until(following::complete);
        assertEquals(Optional.of(new FollowedMaster(MASTER, true, true)), following.master());

        createTopic("new");
        following.refreshTopic("new", Long.MAX_VALUE);
        master.getConsumerOffsetManager().commitOffset("client", "g", "t", 0, 9);
        leading.handOver();
        within("the hand-over").until(() -> ledger.review(2, this, false).hasHandOver());
        assertTrue(hasTopic("new"));
        assertEquals(9, slave.getConsumerOffsetManager().queryOffset("g", "t", 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSlaveCopiesTheWholeTablesOfAnUnmodifiedMaster(boolean inPages) {
        exceedsFrames = inPages;
        for (int i = 0; i < 9; i++) {
            createTopic("t" + i);
            SubscriptionGroupConfig group = new SubscriptionGroupConfig();
            group.setGroupName("g" + i);
            ConfigStorage.put(master.getSubscriptionGroupManager(), group);
        }

        BrokerTables following = follow();

        within("all is copied").until(following::complete);
        assertEquals(master.getTopicConfigManager().getTopicConfigTable(), topicsOfSlave());
        assertEquals(
                master.getSubscriptionGroupManager().getSubscriptionGroupTable(),
                slave.getSubscriptionGroupManager().getSubscriptionGroupTable());
        assertEquals(7, slave.getConsumerOffsetManager().queryOffset("g", "t", 0));
        assertEquals(Optional.of(new FollowedMaster(MASTER, true, false)), following.master());

        createTopic("new");
        following.refreshTopic("new", Long.MAX_VALUE);
        assertTrue(hasTopic("new"));
    }

    private void createTopic(String name) {
        StoreInternals.putTopic(master.getTopicConfigManager(), new TopicConfig(name, 2, 2));
    }

    private boolean hasTopic(String name) {
        return topicsOfSlave().containsKey(name);
    }

    private Map<String, TopicConfig> topicsOfSlave() {
        return slave.getTopicConfigManager().getTopicConfigTable();
    }

    private BrokerTables follow() {
        BrokerTables tables = open(slave, ledgerOf(Set.of()), false);
        tables.beforeFollow(new SlaveRole(2, 1, 1, MASTER, ""));
        return tables;
    }

    private BrokerTables open(BrokerController broker, SharedLedger slaves, boolean leads) {
        Properties properties = new Properties();
        properties.setProperty(
                "storePathRootDir", broker.getMessageStoreConfig().getStorePathRootDir());
        RemotingClient client =
                standIn(RemotingClient.class, (method, arguments) -> deliver((RemotingCommand) arguments[1]));
        BrokerTables tables = new BrokerTables(
                broker,
                new SyncedCopies(StoreFiles.of(properties)),
                () -> leads,
                slaves,
                new Peers(() -> client),
                () -> () -> true,
                (address, start) -> start.run());
        opened.add(tables);
        return tables;
    }

    private CompletableFuture<RemotingCommand> deliver(RemotingCommand request) throws Exception {
        CompletableFuture<RemotingCommand> response = new CompletableFuture<>();
        ChannelHandlerContext ctx = standIn(ChannelHandlerContext.class, (method, arguments) -> {
            if (method.equals("writeAndFlush")) {
                response.complete((RemotingCommand) arguments[0]);
            }
            return null;
        });
        request.makeCustomHeaderToNet();
        RemotingCommand immediate = processors.containsKey(request.getCode())
                ? processors.get(request.getCode()).processRequest(ctx, request)
                : serveAsRocketMq(ctx, request);
        if (immediate != null) {
            immediate.makeCustomHeaderToNet();
            response.complete(immediate);
        }
        return response;
    }

    private RemotingCommand serveAsRocketMq(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
        int code = request.getCode();
        if (code == RequestCode.GET_BROKER_EPOCH_CACHE) {
            RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
            response.setBody(new EpochEntryCache("", "", 1, List.of(), 0).encode());
            return response;
        }
        boolean whole =
                (code == RequestCode.GET_ALL_TOPIC_CONFIG || code == RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG)
                        && request.getExtFields() == null;
        return whole && exceedsFrames
                ? RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, "too large")
                : new AdminBrokerProcessor(master).processRequest(ctx, request);
    }

    private static SharedLedger ledgerOf(Set<Long> members) {
        return new SharedLedger(1, () -> new CommitRule(1, members, 2, 1), Clock::monotonicMs, cause -> {});
    }

    private static ConditionFactory within(String what) {
        return await(what).atMost(Duration.ofMillis(PATIENCE_MS));
    }

    private interface Methods {
        @Nullable
        Object call(String method, Object[] arguments) throws Exception;
    }

    private static <T> T standIn(Class<T> type, Map<String, Object> results) {
        return standIn(type, (method, arguments) -> results.get(method));
    }

    private static <T> T standIn(Class<T> type, Methods methods) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> methods.call(method.getName(), arguments)));
    }
}
