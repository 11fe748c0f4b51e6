package io.mqcontroller.raft.transport;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.frame.FrameWriter;
import io.mqcontroller.proto.frame.SecretProof;
import io.mqcontroller.proto.raft.Hello;
import io.mqcontroller.proto.raft.HelloReply;
import io.mqcontroller.proto.raft.PeerFrame;
import io.mqcontroller.proto.raft.Ping;
import io.mqcontroller.proto.release.Release;
import io.mqcontroller.raft.core.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The dialling end of a peer's connection: says hello, waits for the answer, then pings the peer at intervals. Over a
 * partitioned network a connection would otherwise look alive for minutes, and come back late when the partition is
 * over.
 */
final class OutboundPeerHandler extends ChannelDuplexHandler {
    private final PeerSettings settings;
    private final NodeId peer;
    private final PeerLink link;
    private final PeerSecurity security;
    private final ByteString nonce = SecretProof.random();

    private long lastHeardNanos;
    private long submittedBytes;
    private long takenBytes;
    private long pings;
    private long pingedNanos;
    /** Slower round trips have waited for a thread or behind entries, which a probe does not. */
    private long fastestRoundTripMs = Long.MAX_VALUE;

    private boolean welcomed;
    private boolean challenged;
    private ScheduledFuture<?> pinging;
    private String reason = "the connection was closed by the peer";

    OutboundPeerHandler(PeerSettings settings, NodeId peer, PeerLink link, PeerSecurity security) {
        this.settings = settings;
        this.peer = peer;
        this.link = link;
        this.security = security;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        lastHeardNanos = System.nanoTime();
        ctx.write(FrameWriter.preface(ctx.alloc(), FrameFormat.PEER_PREFACE));
        send(ctx, hello(settings, peer, link.isByFile(), nonce));
        long intervalMs = settings.silenceTimeoutMs() / 4;
        pinging = ctx.executor().scheduleAtFixedRate(() -> ping(ctx), intervalMs, intervalMs, TimeUnit.MILLISECONDS);
    }

    /** The first frame to {@code wanted}. */
    static PeerFrame hello(PeerSettings settings, NodeId wanted, boolean byFile, ByteString nonce) {
        return PeerFrame.newBuilder()
                .setHello(Hello.newBuilder()
                        .setProtocolVersion(InboundPeerHandler.PROTOCOL_VERSION)
                        .setCluster(settings.cluster())
                        .setNodeId(settings.self().value())
                        .setWantedNodeId(wanted.value())
                        .setStoreNumber(settings.stores().ownNumber())
                        .setReplacesLost(settings.stores().ownReplacesLost())
                        .setAddress(settings.address())
                        .setDialledByFile(byFile)
                        .setNewestFormat(Release.NEWEST_FORMAT)
                        .setSoftwareVersion(settings.version())
                        .addAllCapabilities(PeerRelease.NAMES_FOR_0_7_0)
                        .setNonce(nonce))
                .build();
    }

    private void ping(ChannelHandlerContext ctx) {
        if (isTakingBytes(ctx)) {
            lastHeardNanos = System.nanoTime();
        }
        long silentMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastHeardNanos);
        if (silentMs > settings.silenceTimeoutMs()) {
            end(ctx, "the peer has not responded for more than " + settings.silenceTimeoutMs() + " ms");
        } else {
            pingedNanos = System.nanoTime();
            send(
                    ctx,
                    PeerFrame.newBuilder()
                            .setPing(Ping.newBuilder().setNumber(++pings).setGraceEnded(security.hasGraceEnded()))
                            .build());
        }
    }

    /**
     * Whether a peer to which much is on its way goes on taking it, although its answer to a ping behind all that has
     * to wait. With little on its way this says nothing: the system takes that, whether or not the peer is there.
     */
    private boolean isTakingBytes(ChannelHandlerContext ctx) {
        ChannelOutboundBuffer waiting = ctx.channel().unsafe().outboundBuffer();
        long pending = waiting == null ? 0 : waiting.totalPendingWriteBytes();
        long takenBefore = takenBytes;
        takenBytes = submittedBytes - Math.min(pending, submittedBytes);
        return pending > 0 && takenBytes > takenBefore;
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object frame, ChannelPromise promise) {
        submittedBytes += ((ByteBuf) frame).readableBytes();
        ctx.write(frame, promise);
    }

    private static void send(ChannelHandlerContext ctx, PeerFrame frame) {
        ctx.writeAndFlush(FrameWriter.frame(ctx.alloc(), frame), ctx.voidPromise());
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object payload) throws IOException {
        lastHeardNanos = System.nanoTime();
        try {
            PeerFrame frame = PeerFrame.parseFrom(((ByteBuf) payload).nioBuffer());
            if (frame.hasChallenge()) {
                prove(ctx, frame.getChallenge().getChallenge());
            } else if (frame.hasHelloReply()) {
                onHelloReply(ctx, frame.getHelloReply());
            } else if (frame.hasCallReply() && welcomed) {
                link.onCallReply(frame.getCallReply());
            } else if (frame.hasPong() && welcomed) {
                onPong(ctx, frame.getPong().getNumber());
                security.onMembersOfPeer(frame.getPong().getMembersMap().entrySet().stream()
                        .collect(Collectors.toMap(member -> new NodeId(member.getKey()), Map.Entry::getValue)));
            }
        } finally {
            ReferenceCountUtil.release(payload);
        }
    }

    /** A part of a long response shows that the peer is there, although its pongs wait behind that response. */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (welcomed) {
            lastHeardNanos = System.nanoTime();
        }
    }

    private void onPong(ChannelHandlerContext ctx, long number) {
        if (number == pings
                && ctx.channel().remoteAddress() instanceof InetSocketAddress from
                && ctx.channel().localAddress() instanceof InetSocketAddress local) {
            long tookMs = TimeUnit.NANOSECONDS.toMillis(lastHeardNanos - pingedNanos);
            fastestRoundTripMs = Math.min(fastestRoundTripMs, tookMs);
            link.onPong(from, local, fastestRoundTripMs);
        }
    }

    private PeerProof proofOver(ByteString challenge) {
        return new PeerProof(settings.cluster(), settings.self().value(), peer.value(), nonce, challenge);
    }

    private void prove(ChannelHandlerContext ctx, ByteString challenge) {
        if (!challenged) {
            challenged = true;
            send(ctx, proofOver(challenge).answer(security.secret()));
        }
    }

    private void onHelloReply(ChannelHandlerContext ctx, HelloReply reply) {
        PeerProof proof = proofOver(reply.getChallenge());
        boolean proved = security.isCertified(ctx.channel(), peer)
                || security.secret()
                        .filter(secret -> proof.isRight(PeerProof.By.ACCEPTING, secret, reply.getProof()))
                        .isPresent();
        if (!proved && security.demandsProof()) {
            // Not even a refusal counts from a stranger: this member might take itself for removed.
            String said = reply.getRefusal().isEmpty() ? "" : "; it says: " + RefusalLog.said(reply.getRefusal());
            end(ctx, "the peer at that address did not authenticate as " + peer + said);
            return;
        }
        PeerRelease release = PeerRelease.of(reply);
        Optional<String> tooOld = release.rejection(peer.value());
        if (!reply.getRefusal().isEmpty()) {
            link.onRefused(ctx.channel(), reply.getRefusalKind());
            end(ctx, "rejected by the peer: " + RefusalLog.said(reply.getRefusal()));
        } else if (tooOld.isPresent()) {
            end(ctx, tooOld.get());
        } else {
            welcomed = true;
            link.onReady(ctx.channel(), release.format(), !reply.getReplacesLost());
        }
    }

    private void end(ChannelHandlerContext ctx, String why) {
        reason = why;
        ctx.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        end(ctx, ConnectionFailure.inWords(cause));
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (pinging != null) {
            pinging.cancel(false);
        }
        link.onFailure(ctx.channel(), reason);
    }
}
