package io.mqcontroller.raft.transport;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.frame.FrameDecoder;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.frame.FrameWriter;
import io.mqcontroller.proto.frame.SecretProof;
import io.mqcontroller.proto.raft.HelloReply;
import io.mqcontroller.proto.raft.PeerFrame;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.Transport.Identity;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Asks a node that is to become a member, over a connection of its own, for its identity.
 */
final class PeerQuestion extends SimpleChannelInboundHandler<ByteBuf> {
    private final PeerSettings settings;
    private final NodeId wanted;
    private final PeerSecurity security;
    private final CompletableFuture<Identity> identity;
    private final ByteString nonce = SecretProof.random();

    private PeerQuestion(
            PeerSettings settings, NodeId wanted, PeerSecurity security, CompletableFuture<Identity> identity) {
        this.security = security;
        this.settings = settings;
        this.wanted = wanted;
        this.identity = identity;
    }

    /** @param identity told the answer, or an {@link IOException} that says why there is none */
    static void ask(
            PeerSettings settings,
            NodeId wanted,
            InetSocketAddress resolved,
            EventLoops loops,
            PeerSecurity security,
            CompletableFuture<Identity> identity) {
        EventLoop loop = loops.group().next();
        var connecting = new Bootstrap()
                .group(loop)
                .channel(loops.clientChannel())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Math.min(settings.silenceTimeoutMs(), 10_000))
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel created) {
                        security.onDialled(created, wanted, resolved);
                        created.pipeline()
                                .addLast(new FrameDecoder(FrameFormat.PEER_PREFACE))
                                .addLast(new PeerQuestion(settings, wanted, security, identity));
                    }
                })
                .localAddress(PeerAddress.sourceFor(resolved, security))
                .connect(resolved);
        connecting.addListener(done -> {
            if (!done.isSuccess()) {
                identity.completeExceptionally(failure(done.cause()));
            }
        });
        loop.schedule(
                () -> identity.completeExceptionally(
                        new IOException("no answer within " + settings.silenceTimeoutMs() + " ms")),
                settings.silenceTimeoutMs(),
                TimeUnit.MILLISECONDS);
        identity.whenComplete((answer, failed) -> connecting.channel().close());
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        ctx.write(FrameWriter.preface(ctx.alloc(), FrameFormat.PEER_PREFACE));
        ctx.writeAndFlush(FrameWriter.frame(ctx.alloc(), OutboundPeerHandler.hello(settings, wanted, false, nonce)));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf payload) throws IOException {
        PeerFrame frame = PeerFrame.parseFrom(payload.nioBuffer());
        HelloReply reply = frame.getHelloReply();
        if (frame.hasChallenge()) {
            PeerProof proof = new PeerProof(
                    settings.cluster(),
                    settings.self().value(),
                    wanted.value(),
                    nonce,
                    frame.getChallenge().getChallenge());
            ctx.writeAndFlush(FrameWriter.frame(ctx.alloc(), proof.answer(security.secret())));
        } else if (!frame.hasHelloReply() || !reply.getRefusal().isEmpty()) {
            identity.completeExceptionally(new IOException("refused: " + RefusalLog.said(reply.getRefusal())));
        } else {
            PeerRelease release = PeerRelease.of(reply);
            release.rejection(wanted.value())
                    .ifPresentOrElse(
                            tooOld -> identity.completeExceptionally(new IOException(tooOld)),
                            () -> identity.complete(new Identity(reply.getIncarnation(), release.format())));
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        identity.completeExceptionally(failure(cause));
    }

    private static IOException failure(Throwable cause) {
        return new IOException(ConnectionFailure.inWords(cause), cause);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        identity.completeExceptionally(new IOException("the connection was closed"));
    }
}
