package io.mqcontroller.agent.addresses;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.out.BrokerOuterAPI;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.protocol.DataVersion;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.RegisterBrokerBody;
import org.apache.rocketmq.remoting.protocol.body.TopicConfigSerializeWrapper;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a master registers its topics and unregisters the addresses that it replaces, against a name server whose responses the test chooses. */
@NullMarked
@Tag("stores")
class RouteRegistrationTest {
    private static final long SLAVE_ID = 2;
    private static final String FORMER_MASTER = "127.0.0.1:10914";
    private static final String FORMER_SLAVE = "127.0.0.2:10911";

    private final List<String> unregistered = new CopyOnWriteArrayList<>();
    private volatile IntSupplier onUnregistration = () -> ResponseCode.SUCCESS;
    private volatile Optional<String> tunnel = Optional.empty();
    private final Map<String, Integer> permissions = new ConcurrentHashMap<>();
    private volatile @Nullable DataVersion seen;
    private volatile @Nullable Channel registeredOver;
    private volatile boolean missesCalls;
    private NettyRemotingServer nameServer;
    private BrokerController broker;
    private RouteRegistration registration;

    @BeforeEach
    void start(@TempDir Path store) {
        NettyServerConfig config = new NettyServerConfig();
        config.setBindAddress("127.0.0.1");
        config.setListenPort(0);
        nameServer = new NettyRemotingServer(config);
        nameServer.registerDefaultProcessor(new NameServer(), nameServer.getCallbackExecutor());
        nameServer.start();

        broker = UnstartedBroker.in(store);
        BrokerOuterAPI client = broker.getBrokerOuterAPI();
        client.updateNameServerAddressList("127.0.0.1:" + nameServer.localListenPort());
        client.start();
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        !client.getRemotingClient().getAvailableNameSrvList().isEmpty());
        registration = new RouteRegistration(
                broker,
                () -> false,
                address -> List.of(FORMER_MASTER, FORMER_SLAVE),
                address -> tunnel,
                () -> SLAVE_ID);
    }

    @AfterEach
    void stop() {
        UnstartedBroker.stop(broker);
        nameServer.shutdown();
    }

    @Test
    void retriesAFailedUnregistrationUntilItHasSucceeded() {
        onUnregistration = () -> ResponseCode.SYSTEM_ERROR;
        assertRegisters();

        onUnregistration = () -> ResponseCode.SUCCESS;
        assertRegisters();
        assertRegisters();

        assertEquals(List.of(FORMER_MASTER, FORMER_MASTER, FORMER_SLAVE), unregistered);
    }

    @Test
    void aDelayedRouteIsRegisteredOnlyWhenItIsDue() {
        assertRegisters();
        int timeoutMs = broker.getBrokerConfig().getRegisterBrokerTimeoutMills();
        broker.getBrokerConfig().setRegisterBrokerTimeoutMills(300);
        registration.delayMasterRoute(Duration.ofHours(1).toMillis());
        assertEquals(List.of(), registration.register(new TopicConfigSerializeWrapper(), false));

        broker.getBrokerConfig().setRegisterBrokerTimeoutMills(timeoutMs);
        registration.delayMasterRoute(0);
        assertRegisters();
    }

    @Test
    void aNewListOfNameServersGetsTheRoutesAndTheRemovedOneLosesItsConnection() {
        assertRegisters();
        Channel old = Objects.requireNonNull(registeredOver);
        unregistered.clear();
        // Another name of the same server shows that the change unregisters nothing of this broker.
        String added = "localhost:" + nameServer.localListenPort();
        broker.getBrokerConfig().setNamesrvAddr(added);
        broker.setIsolated(true);

        registration.onSettingsChanged(Set.of("namesrvAddr"));

        await().atMost(Duration.ofMinutes(1)).until(() -> !old.isOpen());
        assertEquals(
                List.of(added), broker.getBrokerOuterAPI().getRemotingClient().getNameServerAddressList());
        assertRegisters();
        assertFalse(unregistered.contains(broker.getBrokerAddr()));
    }

    @Test
    void aBrokerWithoutARoleRegistersNothing() {
        broker.getBrokerConfig().setBrokerId(-1);

        assertEquals(List.of(), registration.register(new TopicConfigSerializeWrapper(), false));
    }

    @Test
    void stopsUnregisteringWhenDemoted() {
        onUnregistration = () -> {
            broker.getBrokerConfig().setBrokerId(SLAVE_ID);
            return ResponseCode.SUCCESS;
        };

        assertRegisters();

        assertEquals(List.of(FORMER_MASTER), unregistered);
    }

    @Test
    void registersDirectlyIfTheTunnelIsClosed() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress("127.0.0.1", 0));
            tunnel = Optional.of("127.0.0.1:" + notListening.getLocalPort());

            assertRegisters();
        }
    }

    @Test
    void aWipedPermissionOutlastsRegistrationsThatDoNotChangeItsTopic() {
        change("a", 6);
        registerAll();
        permissions.put("a", 4);

        registerAll();
        change("b", 6);
        missesCalls = true;
        registerAll();
        missesCalls = false;
        registerAll();
        assertEquals(4, permissions.get("a"));

        change("a", 6);
        assertEquals(6, permissions.get("a"));
    }

    @Test
    void repairsAMissedChangeOnceAlthoughALaterOneHasArrived() {
        change("a", 6);
        registerAll();
        missesCalls = true;
        change("a", 2);
        missesCalls = false;
        change("b", 6);

        registerAll();
        assertEquals(2, permissions.get("a"));

        permissions.put("b", 4);
        registerAll();
        assertEquals(4, permissions.get("b"));
    }

    @Test
    void whatASlaveHasRegisteredDoesNotCountAfterItsPromotion() {
        broker.getBrokerConfig().setBrokerId(SLAVE_ID);
        change("a", 6);
        registerAll();
        permissions.put("a", 2);

        broker.getBrokerConfig().setBrokerId(0);
        change("b", 6);
        registerAll();

        assertEquals(6, permissions.get("a"));
    }

    private void change(String name, int permission) {
        TopicConfig topic = new TopicConfig(name, 1, 1, permission);
        broker.getTopicConfigManager().getTopicConfigTable().put(name, topic);
        broker.getTopicConfigManager().getDataVersion().nextVersion();
        register(Map.of(name, topic));
    }

    private void registerAll() {
        register(broker.getTopicConfigManager().getTopicConfigTable());
    }

    private void register(Map<String, TopicConfig> topics) {
        registration.register(
                broker.getTopicConfigManager().buildSerializeWrapper(new ConcurrentHashMap<>(topics)), false);
    }

    private void assertRegisters() {
        assertEquals(
                1,
                registration.register(new TopicConfigSerializeWrapper(), false).size());
    }

    private final class NameServer implements NettyRequestProcessor {
        @Override
        public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
            if (request.getCode() != RequestCode.UNREGISTER_BROKER) {
                registeredOver = ctx.channel();
                return RemotingCommand.createResponseCommand(take(request), "");
            }
            unregistered.add(String.valueOf(request.getExtFields().get("brokerAddr")));
            return RemotingCommand.createResponseCommand(onUnregistration.getAsInt(), "");
        }

        private int take(RemotingCommand request) {
            if (missesCalls) {
                return ResponseCode.SYSTEM_BUSY;
            }
            TopicConfigSerializeWrapper topics = RemotingSerializable.decode(
                            request.getBody(), RegisterBrokerBody.class)
                    .getTopicConfigSerializeWrapper();
            if (!topics.getDataVersion().equals(seen)) {
                topics.getTopicConfigTable().forEach((name, topic) -> permissions.put(name, topic.getPerm()));
            }
            seen = topics.getDataVersion();
            return ResponseCode.SUCCESS;
        }

        @Override
        public boolean rejectRequest() {
            return false;
        }
    }
}
