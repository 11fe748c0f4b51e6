package io.mqcontroller.agent.clients.fencing;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.runtime.WritePermit;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.util.concurrent.DefaultEventExecutorGroup;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.remoting.netty.NettyEncoder;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.SerializeType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests answers on their way through threads and handlers as in RocketMQ's server, to a client at a real socket. */
class AnswerGateTest {
    private static final int WITHIN_MS = 20_000;
    private static final int MAX_FRAME = 65_536;

    private final WritePermit permit = new WritePermit();
    private final WritesInProgress writes = new WritesInProgress(permit);
    private final AnswerGate gate = new AnswerGate(writes);
    private final EventLoopGroup sockets = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final DefaultEventExecutorGroup codecs = new DefaultEventExecutorGroup(1);
    private final Broker broker = new Broker();
    private Socket client;

    @BeforeEach
    void connect() throws IOException {
        Channel server = new ServerBootstrap()
                .group(sockets)
                .channel(NioServerSocketChannel.class)
                .childHandler(broker)
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel();
        client = new Socket(InetAddress.getLoopbackAddress(), ((InetSocketAddress) server.localAddress()).getPort());
        client.setSoTimeout(WITHIN_MS);
        permit.grantWithoutEnd(4);
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        sockets.shutdownGracefully();
        codecs.shutdownGracefully();
    }

    @Test
    void answersUnderThePermitAreGivenAsTheyAre() throws Exception {
        for (int i = 1; i <= 3; i++) {
            send(i);
            RemotingCommand answer = answer();
            assertEquals(i, answer.getOpaque());
            assertEquals(ResponseCode.SUCCESS, answer.getCode());
            assertEquals(Map.of("n", Integer.toString(i)), answer.getExtFields());
        }
    }

    /** As when the process is frozen after it has decided upon the answer, and wakes when there is another master. */
    @Test
    void anAnswerThatIsHeldUpOnItsWayToTheSocketPromisesNothingAnyMore() throws Exception {
        send(1);
        assertEquals(ResponseCode.SUCCESS, answer().getCode());
        broker.frozen = new CountDownLatch(1);
        send(2);
        RemotingCommand decided = broker.decided.get(WITHIN_MS, TimeUnit.MILLISECONDS);
        assertEquals(ResponseCode.SUCCESS, decided.getCode());
        permit.grantWithoutEnd(6);
        broker.frozen.countDown();
        RemotingCommand given = answer();
        assertEquals(2, given.getOpaque());
        assertTrue(given.isResponseType());
        assertEquals(ResponseCode.SYSTEM_ERROR, given.getCode());
        assertTrue(given.getRemark().contains("may or may not be stored"), given.getRemark());
        send(3);
        assertEquals(ResponseCode.SUCCESS, answer().getCode(), "the connection goes on");
    }

    @Test
    void eachAnswerOfABurstIsCheckedAndTheSocketDelaysNothingAfterwards() throws Exception {
        send(1);
        assertEquals(1, answer().getOpaque());
        Channel channel = broker.accepted.join();
        List<Boolean> noDelay = new CopyOnWriteArrayList<>();

        channel.eventLoop()
                .execute(() -> respondThriceAndRevokeBeforeTheLast(
                        channel, () -> noDelay.add(channel.config().getOption(ChannelOption.TCP_NODELAY))));

        assertOnlyTheLastOfThreeFails();
        assertEquals(false, noDelay.get(1));
        await().until(() -> channel.config().getOption(ChannelOption.TCP_NODELAY));
    }

    @Test
    void withTlsEachAnswerOfABurstIsCheckedAndAllShareOneFlush() throws Exception {
        Channel channel = broker.accepted.join();
        channel.pipeline().addFirst(NettyRemotingServer.TLS_HANDLER_NAME, new ChannelOutboundHandlerAdapter());
        send(1);
        assertEquals(1, answer().getOpaque());
        CountDownLatch encoded = new CountDownLatch(1);
        AtomicInteger flushes = new AtomicInteger();
        channel.eventLoop().execute(() -> {
            channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
                private boolean written;

                @Override
                public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
                    written = true;
                    ctx.write(message, promise);
                }

                @Override
                public void flush(ChannelHandlerContext ctx) {
                    // An empty flush of the first response may still be pending. It makes no system call.
                    if (written) {
                        flushes.incrementAndGet();
                    }
                    written = false;
                    ctx.flush();
                }
            });
            pass(encoded);
        });

        codecs.execute(() -> {
            respondThriceAndRevokeBeforeTheLast(channel, () -> {});
            encoded.countDown();
        });

        assertOnlyTheLastOfThreeFails();
        assertEquals(1, flushes.get());
    }

    private void respondThriceAndRevokeBeforeTheLast(Channel channel, Runnable afterEach) {
        for (int i = 0; i < 3; i++) {
            RemotingCommand stored = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
            stored.setSerializeTypeCurrentRPC(SerializeType.ROCKETMQ);
            gate.guard(channel.pipeline().firstContext(), 4, stored, stored);
            if (i == 2) {
                permit.revoke();
            }
            channel.writeAndFlush(stored);
            afterEach.run();
        }
    }

    private void assertOnlyTheLastOfThreeFails() throws Exception {
        assertEquals(ResponseCode.SUCCESS, answer().getCode());
        assertEquals(ResponseCode.SUCCESS, answer().getCode());
        assertEquals(ResponseCode.SYSTEM_ERROR, answer().getCode());
    }

    @Test
    void anAnswerThatPromisesNothingIsNotLookedAt() throws Exception {
        send(1);
        assertEquals(1, answer().getOpaque());
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE_V2, null);
        RemotingCommand refusal = WriteAnswers.refused(request);
        permit.revoke();
        assertEquals(refusal, gate.guard(null, 4, request, refusal));
        assertNull(refusal.getExtFields());
    }

    private void send(int opaque) throws IOException {
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE_V2, null);
        request.setSerializeTypeCurrentRPC(SerializeType.ROCKETMQ);
        request.setOpaque(opaque);
        client.getOutputStream().write(request.encode().array());
    }

    private RemotingCommand answer() throws Exception {
        DataInputStream in = new DataInputStream(client.getInputStream());
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return RemotingCommand.decode(frame);
    }

    /** A broker that stores whatever comes; while it is frozen, nothing goes into a socket. */
    private final class Broker extends ChannelInitializer<Channel> implements NettyRequestProcessor {
        private final AtomicInteger processed = new AtomicInteger();
        private final CompletableFuture<RemotingCommand> decided = new CompletableFuture<>();
        private final CompletableFuture<Channel> accepted = new CompletableFuture<>();
        private volatile CountDownLatch frozen = new CountDownLatch(0);

        @Override
        @SuppressWarnings("deprecation") // As RocketMQ does it.
        protected void initChannel(Channel channel) {
            accepted.complete(channel);
            channel.pipeline()
                    .addLast(
                            codecs,
                            new NettyEncoder(),
                            new LengthFieldBasedFrameDecoder(MAX_FRAME, 0, 4, 0, 4),
                            new Reader());
        }

        @Override
        public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
            if (frozen.getCount() > 0) {
                CountDownLatch held = new CountDownLatch(1);
                ctx.channel().eventLoop().execute(() -> {
                    held.countDown();
                    pass(frozen);
                });
                pass(held);
            }
            RemotingCommand answer = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, "stored");
            answer.addExtField("n", Integer.toString(processed.incrementAndGet()));
            return answer;
        }

        @Override
        public boolean rejectRequest() {
            return false;
        }

        private void answer(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
            boolean held = frozen.getCount() > 0;
            RemotingCommand answer =
                    writes.run(false, ticket -> gate.guard(ctx, ticket, request, processRequest(ctx, request)));
            answer.setSerializeTypeCurrentRPC(SerializeType.ROCKETMQ);
            answer.setOpaque(request.getOpaque());
            answer.markResponseType();
            ctx.channel().writeAndFlush(answer);
            if (held) {
                decided.complete(answer);
            }
        }

        private final class Reader extends SimpleChannelInboundHandler<ByteBuf> {
            @Override
            protected void channelRead0(ChannelHandlerContext ctx, ByteBuf frame) throws Exception {
                answer(ctx, RemotingCommand.decode(frame));
            }
        }
    }

    private static void pass(CountDownLatch latch) {
        try {
            assertTrue(latch.await(WITHIN_MS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
