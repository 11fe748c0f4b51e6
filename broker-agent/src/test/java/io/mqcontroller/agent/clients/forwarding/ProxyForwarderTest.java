package io.mqcontroller.agent.clients.forwarding;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.fencing.WriteAnswers;
import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.jobs.OwnThread;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.common.RemotingHelper;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.SerializeType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forwards to RocketMQ's own server, which also plays the forwarding broker. */
@Tag("stores")
@Execution(ExecutionMode.SAME_THREAD)
class ProxyForwarderTest {
    private static final long TIMEOUT_MS = 30_000;
    private static final BlockingQueue<Received> RECEIVED = new LinkedBlockingQueue<>();
    private static NettyRemotingServer server;

    private record Received(ChannelHandlerContext ctx, RemotingCommand request) {}

    private final Forwarder plain = new ProxyForwarder(Optional.empty(), TIMEOUT_MS);

    @BeforeAll
    static void start() {
        NettyServerConfig config = new NettyServerConfig();
        config.setBindAddress("127.0.0.1");
        config.setListenPort(0);
        server = new NettyRemotingServer(config);
        server.registerDefaultProcessor(
                new NettyRequestProcessor() {
                    @Override
                    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
                        if (request.getCode() == ProxyForwarder.UNASSIGNED_CODE) {
                            return RemotingCommand.createResponseCommand(ResponseCode.NO_PERMISSION, null);
                        }
                        RECEIVED.add(new Received(ctx, request));
                        return null;
                    }

                    @Override
                    public boolean rejectRequest() {
                        return false;
                    }
                },
                Executors.newSingleThreadExecutor(OwnThread.SEND::newThread));
        server.start();
    }

    @AfterAll
    static void stop() {
        server.shutdown();
    }

    private static Socket client(String header) throws IOException {
        Socket client = new Socket("127.0.0.1", server.localListenPort());
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE, null);
        request.setSerializeTypeCurrentRPC(SerializeType.ROCKETMQ);
        request.addExtField("AccessKey", "app");
        request.addExtField("Signature", "of-app");
        client.getOutputStream().write((header.isEmpty() ? "" : header + "\r\n").getBytes(StandardCharsets.US_ASCII));
        client.getOutputStream().write(request.encode().array());
        return client;
    }

    private static Received next() throws InterruptedException {
        return assertInstanceOf(Received.class, RECEIVED.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS));
    }

    private static CompletableFuture<RemotingCommand> forward(Forwarder forwarder, Received from) {
        return forwarder.forward(from.ctx(), from.request(), "127.0.0.1:" + server.localListenPort(), TIMEOUT_MS);
    }

    private static void respond(Received to) {
        WriteAnswers.send(
                to.ctx(), to.request(), RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, "stored"));
    }

    private static SocketAddress bornHost(Received received, boolean fromReplica) {
        BornHosts hosts = new BornHosts(channel -> fromReplica);
        hosts.onRequest(received.ctx().channel());
        MessageExt message = new MessageExt();
        message.setBornHost(received.ctx().channel().remoteAddress());
        hosts.executeBeforePutMessage(message);
        return message.getBornHost();
    }

    @ParameterizedTest
    @CsvSource({"false,''", "true,''", "false,PROXY TCP4 10.1.2.3 10.0.0.1 4711 10911"})
    void theMasterSeesTheClientsAddressAndSignature(boolean tls, String header) throws Exception {
        NettyClientConfig config = new NettyClientConfig();
        config.setUseTLS(tls);
        try (Socket client = client(header)) {
            Received direct = next();
            CompletableFuture<RemotingCommand> response =
                    forward(ProxyForwarder.of(config, new BrokerConfig()), direct);
            Received forwarded = next();

            assertEquals(
                    header.isEmpty() ? "127.0.0.1:" + client.getLocalPort() : "10.1.2.3:4711",
                    RemotingHelper.parseChannelRemoteAddr(forwarded.ctx().channel()));
            assertEquals(
                    Map.of("AccessKey", "app", "Signature", "of-app", "_mqcPassedOn", ""),
                    forwarded.request().getExtFields());
            assertEquals(tls, forwarded.ctx().pipeline().get(NettyRemotingServer.TLS_HANDLER_NAME) != null);
            assertTrue(ForwardedRequests.remainingMs(forwarded.request()) < TIMEOUT_MS);
            assertEquals(client.getLocalSocketAddress(), bornHost(forwarded, true));
            respond(forwarded);
            assertEquals("stored", response.get().getRemark());
        }
    }

    @Test
    void onlyAReplicaCanNameTheBornHost() throws Exception {
        client("").close();
        Received direct = next();
        direct.request().markOnewayRPC();
        forward(plain, direct);
        Received forwarded = next();
        InetSocketAddress forwarder =
                (InetSocketAddress) forwarded.ctx().channel().remoteAddress();
        assertEquals(forwarder, bornHost(forwarded, false));
        respond(forwarded);
    }

    @Test
    void onlyAOneWayRequestOfAClientThatHasLeftIsForwardedAndThenTheConnectionEnds() throws Exception {
        client("").close();
        Received direct = next();
        await().until(() -> !direct.ctx().channel().isOpen());
        assertInstanceOf(
                Forwarder.NotSentException.class,
                assertThrows(ExecutionException.class, forward(plain, direct)::get)
                        .getCause());
        direct.request().markOnewayRPC();
        CompletableFuture<RemotingCommand> response = forward(plain, direct);
        Received forwarded = next();
        respond(forwarded);
        assertEquals("stored", response.get().getRemark());
        assertTrue(forwarded.ctx().channel().closeFuture().await(TIMEOUT_MS));
    }

    @Test
    void aRequestThatLosesItsTurnWhileItWaitsForTheEventLoopIsHeldBack() throws Exception {
        try (Socket client = client("")) {
            Received direct = next();
            CompletableFuture<Void> busyLoop = new CompletableFuture<>();
            direct.ctx().channel().eventLoop().execute(busyLoop::join);
            AtomicBoolean inTurn = new AtomicBoolean(true);
            CompletableFuture<RemotingCommand> queued = plain.forward(
                    direct.ctx(), direct.request(), "127.0.0.1:" + server.localListenPort(), TIMEOUT_MS, inTurn::get);
            inTurn.set(false);
            busyLoop.complete(null);
            assertInstanceOf(
                    Forwarder.NotSentException.class,
                    assertThrows(ExecutionException.class, queued::get).getCause());

            CompletableFuture<RemotingCommand> following = forward(plain, direct);
            respond(next());
            assertEquals("stored", following.get().getRemark());
            assertFalse(client.isClosed());
        }
    }

    @Test
    void sendsThatTimeOutBehindAFullSocketAreNotKept() throws Exception {
        try (Socket client = client("")) {
            Received direct = next();
            forward(plain, direct);
            Channel atMaster = next().ctx().channel();
            atMaster.config().setAutoRead(false);
            RemotingCommand large = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE, null);
            large.setBody(new byte[4 << 20]);
            int sends = 16;
            Stream.generate(() -> plain.forward(direct.ctx(), large, "127.0.0.1:" + client.getPort(), 500))
                    .limit(sends)
                    .toList()
                    .forEach(response -> assertThrows(ExecutionException.class, response::get));

            atMaster.config().setAutoRead(true);
            forward(plain, direct);
            int kept = 0;
            while (next().request().getBody() != null) {
                kept++;
            }
            assertTrue(kept < sends, kept + " sends left after their timeout");
        }
    }

    @Test
    void aWithdrawnPopGetsTheResponseThatIsOnItsWay() throws Exception {
        try (Socket client = client("")) {
            Received direct = next();
            direct.request().setCode(RequestCode.POP_MESSAGE);
            CompletableFuture<RemotingCommand> answered = forward(plain, direct);
            Received first = next();
            CompletableFuture<RemotingCommand> waiting = forward(plain, direct);
            next();
            DuplexChannel atMaster = (DuplexChannel) first.ctx().channel();
            // So that the test decides when the master reacts.
            atMaster.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);

            plain.withdrawPolls(direct.ctx(), "127.0.0.1:" + server.localListenPort());
            await().atMost(TIMEOUT_MS, TimeUnit.MILLISECONDS).until(atMaster::isInputShutdown);
            respond(first);

            assertEquals("stored", answered.get().getRemark());
            atMaster.close();
            assertThrows(ExecutionException.class, waiting::get);
            assertFalse(client.isClosed());
        }
    }

    /** A request that the master may have received must not be sent again. */
    @Test
    void aFailureTellsWhetherTheRequestWasSent() throws Exception {
        try (Socket client = client("");
                Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(client.getInetAddress(), 0));
            Received direct = next();
            CompletableFuture<RemotingCommand> refused = plain.forward(
                    direct.ctx(), direct.request(), "127.0.0.1:" + notListening.getLocalPort(), TIMEOUT_MS);
            assertInstanceOf(
                    Forwarder.NotSentException.class,
                    assertThrows(ExecutionException.class, refused::get).getCause());

            CompletableFuture<RemotingCommand> lost = forward(plain, direct);
            next().ctx().close();
            assertInstanceOf(
                    IOException.class,
                    assertThrows(ExecutionException.class, lost::get).getCause());
        }
    }

    @Test
    void theMasterLearnsThatTheClientOfAPendingSendHasLeft() throws Exception {
        Socket client = client("");
        Received direct = next();
        plain.connect(direct.ctx(), "127.0.0.1:" + server.localListenPort()).get();
        CompletableFuture<RemotingCommand> response = forward(plain, direct);
        Received forwarded = next();
        client.close();

        assertInstanceOf(
                IOException.class,
                assertThrows(ExecutionException.class, response::get).getCause());
        assertTrue(forwarded.ctx().channel().closeFuture().await(TIMEOUT_MS));
    }

    @Test
    void preparedConnectionsResumeTheirTlsSession() throws Exception {
        CountingTrust trust = new CountingTrust(new AtomicInteger());
        SslContext tls = SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(trust)
                .build();
        Forwarder secured = new ProxyForwarder(Optional.of(() -> tls), TIMEOUT_MS);

        try (Socket first = client("");
                Socket second = client("");
                Socket third = client("")) {
            for (Socket client : List.of(first, second, third)) {
                secured.connect(next().ctx(), "127.0.0.1:" + client.getPort()).get();
            }
        }

        assertEquals(1, trust.fullHandshakes().get());
    }

    private record CountingTrust(AtomicInteger fullHandshakes) implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {
            fullHandshakes.incrementAndGet();
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
