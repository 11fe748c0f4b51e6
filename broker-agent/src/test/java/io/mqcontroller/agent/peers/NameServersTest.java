package io.mqcontroller.agent.peers;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.remoting.RPCHook;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.body.BrokerMemberGroup;
import org.apache.rocketmq.remoting.protocol.body.ClusterInfo;
import org.apache.rocketmq.remoting.protocol.body.GetBrokerMemberGroupResponseBody;
import org.apache.rocketmq.remoting.protocol.body.KVTable;
import org.apache.rocketmq.remoting.protocol.header.namesrv.RegisterBrokerRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.namesrv.RegisterBrokerResponseHeader;
import org.apache.rocketmq.remoting.protocol.namesrv.RegisterBrokerResult;
import org.apache.rocketmq.remoting.protocol.route.BrokerData;
import org.apache.rocketmq.remoting.protocol.route.TopicRouteData;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the requests to name servers with those of RocketMQ's own client, against a server whose responses the test chooses. */
@NullMarked
@Tag("stores")
class NameServersTest {
    private static final Map<Long, String> MEMBERS = Map.of(0L, "127.0.0.1:10911", 2L, "127.0.0.2:10911");

    private final List<RemotingCommand> requests = new CopyOnWriteArrayList<>();
    private final List<Channel> connections = new CopyOnWriteArrayList<>();
    private volatile byte @Nullable [] body;
    private volatile int code = ResponseCode.SUCCESS;
    private volatile boolean hangs;
    private NettyRemotingServer server;
    private String address;
    private BrokerController broker;
    private NameServers nameServers;

    @BeforeEach
    void start(@TempDir Path store) {
        NettyServerConfig config = new NettyServerConfig();
        config.setBindAddress("127.0.0.1");
        config.setListenPort(0);
        server = new NettyRemotingServer(config);
        server.registerDefaultProcessor(new NameServer(), server.getCallbackExecutor());
        server.start();
        address = "127.0.0.1:" + server.localListenPort();

        broker = UnstartedBroker.in(store, "brokerClusterName=c", "brokerName=a");
        broker.getBrokerOuterAPI().registerRPCHook(new Signature());
        broker.getBrokerOuterAPI().updateNameServerAddressList(address);
        broker.getBrokerOuterAPI().start();
        nameServers = new NameServers(broker);
    }

    @AfterEach
    void stop() {
        UnstartedBroker.stop(broker);
        server.shutdown();
    }

    @Test
    void aRegistrationIsSignedAndReturnsWhatTheNameServerSays() throws Exception {
        KVTable ordered = new KVTable();
        ordered.getTable().put("orders", "a:4");
        body = ordered.encode();

        RegisterBrokerResult result = register();

        assertEquals(List.of("m:1", "m:2"), List.of(result.getMasterAddr(), result.getHaServerAddr()));
        assertEquals(Map.of("orders", "a:4"), result.getKvTable().getTable());
        RemotingCommand request = requests.getFirst();
        assertEquals(RequestCode.REGISTER_BROKER, request.getCode());
        assertEquals("yes", request.getExtFields().get("signed"));
        assertEquals("7", request.getExtFields().get("bodyCrc32"));
        assertArrayEquals(new byte[] {1, 2}, request.getBody());

        code = ResponseCode.SYSTEM_BUSY;
        assertThrows(Peers.RejectedException.class, this::register);
    }

    @Test
    void aTimeoutClosesTheConnection() throws Exception {
        register();
        hangs = true;
        broker.getBrokerConfig().setRegisterBrokerTimeoutMills(500);

        assertThrows(Peers.UnreachableException.class, this::register);

        await().atMost(Duration.ofMinutes(1))
                .until(() -> !connections.getFirst().isActive());
    }

    @Test
    void changesOfRoutesEqualThoseOfRocketMq() {
        TopicConfig topic = new TopicConfig("orders", 3, 5, 4, 1);
        nameServers.registerEverywhere(topic);
        broker.getBrokerOuterAPI().registerSingleTopicAll("a", topic, 60_000);
        assertSameRequests();

        nameServers.unregisterEverywhere("127.0.0.2:10911", 2);
        broker.getBrokerOuterAPI().unregisterBrokerAll("c", "127.0.0.2:10911", "a", 2);
        assertSameRequests();
    }

    @Test
    void lookupsEqualThoseOfRocketMq() throws Exception {
        body = route();
        assertEquals(MEMBERS, nameServers.groupMembers());
        broker.getBrokerOuterAPI().syncBrokerMemberGroup("c", "a", true);
        assertSameRequests();

        broker.getBrokerConfig().setCompatibleWithOldNameSrv(false);
        GetBrokerMemberGroupResponseBody members = new GetBrokerMemberGroupResponseBody();
        members.setBrokerMemberGroup(new BrokerMemberGroup("c", "a"));
        members.getBrokerMemberGroup().getBrokerAddrs().putAll(MEMBERS);
        body = members.encode();
        assertEquals(MEMBERS, nameServers.groupMembers());
        broker.getBrokerOuterAPI().syncBrokerMemberGroup("c", "a", false);
        assertSameRequests();

        ClusterInfo cluster = new ClusterInfo();
        cluster.setBrokerAddrTable(new HashMap<>(Map.of("a", group("c"))));
        body = cluster.encode();
        assertEquals(MEMBERS, nameServers.allGroups().getFirst().getBrokerAddrs());
        broker.getBrokerOuterAPI().getBrokerClusterInfo();
        assertSameRequests();
    }

    @Test
    void lookupsLeaveANameServerThatIsDown() throws Exception {
        body = route();
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress("127.0.0.1", 0));
            broker.getBrokerOuterAPI()
                    .updateNameServerAddressList(address + ";127.0.0.1:" + notListening.getLocalPort());
            // Each of these begins with a name server of its own choice.
            for (int i = 0; i < 8; i++) {
                NameServers fresh = new NameServers(broker);
                await().atMost(Duration.ofMinutes(1))
                        .pollDelay(Duration.ZERO)
                        .until(() -> fresh.groupMembers().equals(MEMBERS));
            }
        }
    }

    @Test
    void aRejectedOrMalformedLookupFindsNothing() throws Exception {
        body = new byte[] {'{', '1'};
        assertEquals(Map.of(), nameServers.groupMembers());
        body = route();
        code = ResponseCode.TOPIC_NOT_EXIST;
        assertEquals(Map.of(), nameServers.groupMembers());
    }

    private RegisterBrokerResult register() throws IOException, InterruptedException {
        RegisterBrokerRequestHeader header = new RegisterBrokerRequestHeader();
        header.setBodyCrc32(7);
        return nameServers.register(address, header, new byte[] {1, 2});
    }

    /** A group of another cluster has the same name. */
    private static byte[] route() {
        TopicRouteData route = new TopicRouteData();
        route.setBrokerDatas(
                List.of(new BrokerData("other", "a", new HashMap<>(Map.of(0L, "127.0.0.9:1"))), group("c")));
        return route.encode();
    }

    private static BrokerData group(String cluster) {
        return new BrokerData(cluster, "a", new HashMap<>(MEMBERS));
    }

    private void assertSameRequests() {
        await().atMost(Duration.ofMinutes(1)).pollDelay(Duration.ZERO).until(() -> requests.size() == 2);
        RemotingCommand ours = requests.removeFirst();
        RemotingCommand theirs = requests.removeFirst();
        assertEquals(theirs.getCode(), ours.getCode());
        assertEquals(theirs.getExtFields(), ours.getExtFields());
        assertArrayEquals(theirs.getBody(), ours.getBody());
    }

    private static final class Signature implements RPCHook {
        @Override
        public void doBeforeRequest(String remoteAddr, RemotingCommand request) {
            request.addExtField("signed", "yes");
        }

        @Override
        public void doAfterResponse(String remoteAddr, RemotingCommand request, RemotingCommand response) {}
    }

    private final class NameServer implements NettyRequestProcessor {
        @Override
        public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
            requests.add(request);
            connections.add(ctx.channel());
            if (hangs) {
                return null;
            }
            RegisterBrokerResponseHeader master = new RegisterBrokerResponseHeader();
            master.setMasterAddr("m:1");
            master.setHaServerAddr("m:2");
            RemotingCommand response = RemotingCommand.createResponseCommandWithHeader(code, master);
            response.setBody(body);
            return response;
        }

        @Override
        public boolean rejectRequest() {
            return false;
        }
    }
}
