package io.mqcontroller.raft.transport;

import io.mqcontroller.proto.frame.FrameWriter;
import io.mqcontroller.proto.raft.Hello;
import io.mqcontroller.proto.raft.PeerFrame;
import io.mqcontroller.proto.raft.Pong;
import io.mqcontroller.raft.codec.MessageCodec;
import io.mqcontroller.raft.core.Message;
import io.mqcontroller.raft.core.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * The accepting end of a peer's connection: delivers its messages once the {@link InboundHandshake} has admitted it. Closes a
 * connection that is not admitted within the silence timeout, or says nothing for that long: the dialling end pings four times in it.
 */
final class InboundPeerHandler extends SimpleChannelInboundHandler<ByteBuf> {
    static final int PROTOCOL_VERSION = 1;

    private final PeerSettings settings;
    private final Transport.Receiver receiver;
    private final Map<NodeId, Channel> inbound;
    private final RefusalLog refusals;
    private final Admission admission;
    private final PeerLinks links;
    private final InboundCalls calls;
    private final PeerSecurity security;

    private InboundHandshake handshake;
    private Optional<NodeId> from = Optional.empty();
    private long lastHeardNanos = System.nanoTime();
    private ScheduledFuture<?> watching;

    InboundPeerHandler(
            PeerSettings settings,
            Transport.Receiver receiver,
            Map<NodeId, Channel> inbound,
            RefusalLog refusals,
            Admission admission,
            PeerLinks links,
            InboundCalls calls,
            PeerSecurity security) {
        this.settings = settings;
        this.receiver = receiver;
        this.inbound = inbound;
        this.refusals = refusals;
        this.admission = admission;
        this.links = links;
        this.calls = calls;
        this.security = security;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        handshake = new InboundHandshake(ctx, settings, admission, security, refusals, hello -> welcome(ctx, hello));
        long timeoutMs = settings.silenceTimeoutMs();
        watching = ctx.executor()
                .scheduleAtFixedRate(() -> closeIfSilent(ctx), timeoutMs, timeoutMs / 2, TimeUnit.MILLISECONDS);
    }

    private void closeIfSilent(ChannelHandlerContext ctx) {
        long silentMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastHeardNanos);
        if (silentMs > settings.silenceTimeoutMs()) {
            ctx.close();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, ByteBuf payload) throws IOException {
        if (handshake.isRefused()) {
            return;
        }
        PeerFrame frame = PeerFrame.parseFrom(payload.nioBuffer());
        if (handshake.isDone()) {
            deliver(ctx, frame);
        } else {
            handshake.onFrame(frame);
        }
    }

    private void deliver(ChannelHandlerContext ctx, PeerFrame frame) {
        lastHeardNanos = System.nanoTime();
        if (frame.hasPing()) {
            if (frame.getPing().getGraceEnded() && handshake.isAuthenticated()) {
                security.onGraceEndedByPeer();
            }
            // A peer that reads no pongs must not make them pile up.
            if (ctx.channel().isWritable()) {
                ctx.write(FrameWriter.frame(
                        ctx.alloc(),
                        PeerFrame.newBuilder()
                                .setPong(Pong.newBuilder()
                                        .setNumber(frame.getPing().getNumber())
                                        .putAllMembers(links.addresses()))
                                .build()));
            }
        } else if (frame.getKindCase() == PeerFrame.KindCase.APPLICATION) {
            receiver.onApplicationMessage(from.get(), MessageCodec.decodeApplication(frame));
        } else if (frame.hasCall()) {
            calls.onCall(ctx.channel(), from.get(), frame.getCall());
        } else {
            Optional<Message> message = MessageCodec.decode(frame);
            if (message.isPresent()) {
                receiver.onMessage(from.get(), message.get());
            }
        }
    }

    /** Takes what comes over this connection for the member's from now on. */
    private void welcome(ChannelHandlerContext ctx, Hello hello) {
        NodeId peer = new NodeId(hello.getNodeId());
        from = Optional.of(peer);
        lastHeardNanos = System.nanoTime();
        links.onHello(peer, hello.getAddress());
        links.onDialled(peer, hello.getDialledByFile());
        Channel older = inbound.put(peer, ctx.channel());
        if (older != null) {
            older.close();
        }
        if (!ctx.channel().isActive()) {
            // The connection was closed while it was decided on: then no later event will remove it.
            inbound.remove(peer, ctx.channel());
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        ctx.flush();
    }

    /** A frame that can't be read ends this connection and nothing else. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        handshake.abort(RefusalLog.said(ConnectionFailure.inWords(cause)));
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        watching.cancel(false);
        from.ifPresent(peer -> inbound.remove(peer, ctx.channel()));
    }
}
