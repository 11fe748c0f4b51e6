package io.mqcontroller.raft.transport;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.frame.FrameWriter;
import io.mqcontroller.proto.raft.Call;
import io.mqcontroller.proto.raft.CallReply;
import io.mqcontroller.proto.raft.PeerFrame;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.shared.log.LogLimiter;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the {@link PeerCalls} of all peers, and bounds their number and the memory of their responses. Any thread. */
@NullMarked
final class InboundCalls {
    private static final Logger LOG = LoggerFactory.getLogger(InboundCalls.class);

    /** Enough for the four followers of a cluster of five. */
    private static final int MAX_SERVED = 4 * PeerCalls.MAX_PENDING;

    /** A larger response is dropped while {@link #MAX_UNSENT_BYTES} wait for slow peers. */
    private static final int SMALL_RESPONSE_BYTES = 16 << 10;

    private static final long MAX_UNSENT_BYTES = 4 << 20;

    private final Predicate<NodeId> isMember;
    private final Semaphore permits = new Semaphore(MAX_SERVED);
    private final AtomicLong unsentBytes = new AtomicLong();
    private final LogLimiter log = new LogLimiter(1, 10_000);
    private volatile Optional<PeerCalls.Service> service = Optional.empty();

    /** @param isMember whether a peer is in the configuration; others are admitted too, because this member may be behind */
    InboundCalls(Predicate<NodeId> isMember) {
        this.isMember = isMember;
    }

    void serve(PeerCalls.Service served) {
        service = Optional.of(served);
    }

    void onCall(Channel channel, NodeId from, Call call) {
        CallReply.Builder reply = CallReply.newBuilder().setId(call.getId());
        ByteString request = call.getRequest();
        if (service.isEmpty()
                || !isMember.test(from)
                || request.size() > PeerCalls.MAX_REQUEST_BYTES
                || !permits.tryAcquire()) {
            // A peer that reads nothing must not make rejections pile up.
            if (channel.isWritable()) {
                write(channel, reply.setRejected(true).build(), () -> {});
            }
            return;
        }
        CompletableFuture.completedFuture(request)
                .thenCompose(bytes -> service.orElseThrow().serve(from, bytes))
                .whenComplete((response, failure) -> {
                    if (failure == null && fits(response)) {
                        reply.setResponse(response);
                    } else if (log.admits()) {
                        LOG.atWarn()
                                .addKeyValue("peer", from)
                                .addKeyValue("response_bytes", failure == null ? response.size() : 0)
                                .setCause(failure)
                                .log("event=peer_call_unanswered");
                    }
                    write(channel, reply.build(), permits::release);
                });
    }

    private boolean fits(ByteString response) {
        return response.size() <= SMALL_RESPONSE_BYTES
                || (response.size() <= PeerCalls.MAX_RESPONSE_BYTES && unsentBytes.get() < MAX_UNSENT_BYTES);
    }

    /** @param whenSent also runs if the write fails */
    private void write(Channel channel, CallReply reply, Runnable whenSent) {
        int bytes = reply.getResponse().size();
        unsentBytes.addAndGet(bytes);
        PeerFrame frame = PeerFrame.newBuilder().setCallReply(reply).build();
        channel.writeAndFlush(FrameWriter.frame(channel.alloc(), frame)).addListener(_ -> {
            unsentBytes.addAndGet(-bytes);
            whenSent.run();
        });
    }
}
