package io.mqcontroller.raft.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.mqcontroller.proto.frame.Admitted;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.frame.FrameWriter;
import io.mqcontroller.proto.frame.SecretProof;
import io.mqcontroller.proto.raft.Challenge;
import io.mqcontroller.proto.raft.Hello;
import io.mqcontroller.proto.raft.HelloReply;
import io.mqcontroller.proto.raft.PeerFrame;
import io.mqcontroller.proto.release.Release;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.Admission.Refused;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Authenticates a peer that has dialled, and then has {@link Admission} decide on it. The order is hello, challenge, the dialling
 * member's proof, and only then the reply with this member's proof. Where a proof is demanded, nothing is stored or told before it.
 *
 * <p>Owned by the connection's event loop.
 */
final class InboundHandshake {
    private enum Step {
        AWAITS_HELLO,
        AWAITS_PROOF,
        /** Waits for the throttle or for the disk. */
        WAITS,
        DONE,
        REFUSED
    }

    private final ChannelHandlerContext ctx;
    private final PeerSettings settings;
    private final Admission admission;
    private final PeerSecurity security;
    private final RefusalLog refusals;
    private final Consumer<Hello> welcome;

    private Step step = Step.AWAITS_HELLO;
    private Hello hello = Hello.getDefaultInstance();
    private ByteString challenge = ByteString.EMPTY;
    private boolean authenticated;
    private boolean prefaced;

    /** @param welcome called once, when the frames of the connection count as the member's */
    InboundHandshake(
            ChannelHandlerContext ctx,
            PeerSettings settings,
            Admission admission,
            PeerSecurity security,
            RefusalLog refusals,
            Consumer<Hello> welcome) {
        this.ctx = ctx;
        this.settings = settings;
        this.admission = admission;
        this.security = security;
        this.refusals = refusals;
        this.welcome = welcome;
    }

    boolean isDone() {
        return step == Step.DONE;
    }

    boolean isRefused() {
        return step == Step.REFUSED;
    }

    boolean isAuthenticated() {
        return authenticated;
    }

    void onFrame(PeerFrame frame) {
        if (step == Step.AWAITS_HELLO) {
            onFirstFrame(frame);
        } else if (step == Step.AWAITS_PROOF && !frame.hasPing()) {
            step = Step.WAITS;
            checkProof(frame.getProof().getProof());
        }
    }

    /** Closes the connection without a reply. */
    void abort(String reason) {
        if (step != Step.REFUSED) {
            step = Step.REFUSED;
            refusals.log(ctx.channel(), reason);
        }
        ctx.close();
    }

    private void onFirstFrame(PeerFrame frame) {
        step = Step.WAITS;
        // Lists and unknown fields take many times their size on the wire, and the hello is kept.
        hello = withoutLists(frame.getHello());
        if (hello.getNodeId().isBlank()) {
            String reason =
                    "a connection begins with a hello that names its member, not with this " + frame.getKindCase();
            refuseUnauthenticated(reason, reason);
            return;
        }
        Optional<String> tooOld = PeerRelease.of(frame.getHello()).rejection(RefusalLog.said(hello.getNodeId()));
        if (tooOld.isPresent()) {
            refuseUnauthenticated(tooOld.get(), tooOld.get());
            return;
        }
        challenge = security.secret().isPresent() ? SecretProof.random() : ByteString.EMPTY;
        if (security.isCertified(ctx.channel(), peer())) {
            onAuthentication(true, "");
        } else if (security.secret().isEmpty()) {
            onAuthentication(false, "has no certificate for that id, and this member has no secret");
        } else {
            step = Step.AWAITS_PROOF;
            send(PeerFrame.newBuilder().setChallenge(Challenge.newBuilder().setChallenge(challenge)));
        }
    }

    private static Hello withoutLists(Hello hello) {
        return hello.toBuilder()
                .clearCapabilities()
                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                .build();
    }

    private void checkProof(ByteString given) {
        long throttleMs = security.throttleMs(ctx.channel());
        if (throttleMs > 0) {
            later(throttleMs, () -> checkProof(given));
            return;
        }
        // Over the names in the hello, so that a member with a wrong address or cluster is told which of them is wrong.
        boolean right = new PeerProof(
                        hello.getCluster(), hello.getNodeId(), hello.getWantedNodeId(), hello.getNonce(), challenge)
                .isRight(PeerProof.By.DIALLING, security.secret().orElseThrow(), given);
        onAuthentication(
                right,
                given.isEmpty()
                        ? "has neither a certificate for that id nor a secret"
                        : "has another secret than this member");
    }

    /** @param fault of a peer that has not proved itself */
    private void onAuthentication(boolean proved, String fault) {
        authenticated = proved;
        Optional<String> distrust = proved ? Optional.empty() : security.distrustOf(ctx.channel());
        if (distrust.isPresent()) {
            security.onAccepted(ctx.channel(), peer(), false);
            refuseUnauthenticated(
                    "the peer that calls itself " + RefusalLog.said(hello.getNodeId()) + " is rejected: "
                            + distrust.get(),
                    distrust.get());
        } else if (!proved && security.demandsProof()) {
            security.onAccepted(ctx.channel(), peer(), false);
            refuseUnauthenticated(
                    "the peer that calls itself " + RefusalLog.said(hello.getNodeId()) + " " + fault,
                    "authentication failed: a member needs the secret of the members, or a certificate for its id");
        } else {
            // Before the decision, which waits for the disk: unauthenticated connections must not displace this one
            // meanwhile.
            Admitted.fire(ctx.channel());
            ctx.channel().config().setAutoRead(false);
            admission.decide(hello, onLoop(this::onDecided));
        }
    }

    private void onDecided(Optional<Refused> refusal) {
        reply(refusal);
        if (refusal.isEmpty()) {
            step = Step.DONE;
            security.onAccepted(ctx.channel(), peer(), authenticated);
            welcome.accept(hello);
            ctx.channel().config().setAutoRead(true);
        }
    }

    private void reply(Optional<Refused> refusal) {
        HelloReply.Builder reply = HelloReply.newBuilder()
                .setProtocolVersion(InboundPeerHandler.PROTOCOL_VERSION)
                .setIncarnation(settings.stores().ownIncarnation())
                .setReplacesLost(settings.stores().ownReplacesLost())
                .setNewestFormat(Release.NEWEST_FORMAT)
                .setSoftwareVersion(settings.version())
                .addAllCapabilities(PeerRelease.NAMES_FOR_0_7_0)
                .setChallenge(challenge);
        if (authenticated) {
            PeerProof proof = new PeerProof(
                    settings.cluster(), hello.getNodeId(), settings.self().value(), hello.getNonce(), challenge);
            security.secret().ifPresent(secret -> reply.setProof(proof.make(PeerProof.By.ACCEPTING, secret)));
        }
        if (refusal.isEmpty()) {
            send(PeerFrame.newBuilder().setHelloReply(reply));
        } else {
            refuse(
                    refusal.get().reason(),
                    reply.setRefusal(refusal.get().reason())
                            .setRefusalKind(refusal.get().kind()));
        }
    }

    /** @param told to the peer; says nothing about this member */
    private void refuseUnauthenticated(String logged, String told) {
        refuse(
                logged,
                HelloReply.newBuilder()
                        .setProtocolVersion(InboundPeerHandler.PROTOCOL_VERSION)
                        .setRefusal(told));
    }

    private void refuse(String logged, HelloReply.Builder reply) {
        step = Step.REFUSED;
        refusals.log(ctx.channel(), logged);
        send(PeerFrame.newBuilder().setHelloReply(reply)).addListener(ChannelFutureListener.CLOSE);
    }

    private ChannelFuture send(PeerFrame.Builder frame) {
        if (!prefaced) {
            prefaced = true;
            ctx.write(FrameWriter.preface(ctx.alloc(), FrameFormat.PEER_PREFACE));
        }
        return ctx.writeAndFlush(FrameWriter.frame(ctx.alloc(), frame.build()));
    }

    private NodeId peer() {
        return new NodeId(hello.getNodeId());
    }

    private Consumer<Optional<Refused>> onLoop(Consumer<Optional<Refused>> then) {
        return refusal -> ctx.executor().execute(() -> goOn(() -> then.accept(refusal)));
    }

    private void later(long delayMs, Runnable next) {
        ctx.executor().schedule(() -> goOn(next), delayMs, TimeUnit.MILLISECONDS);
    }

    private void goOn(Runnable next) {
        if (step != Step.REFUSED && ctx.channel().isActive()) {
            try {
                next.run();
            } catch (RuntimeException e) {
                ctx.pipeline().fireExceptionCaught(e);
            }
        }
    }
}
