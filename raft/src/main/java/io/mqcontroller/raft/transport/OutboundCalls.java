package io.mqcontroller.raft.transport;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.frame.FrameWriter;
import io.mqcontroller.proto.raft.Call;
import io.mqcontroller.proto.raft.CallReply;
import io.mqcontroller.proto.raft.PeerFrame;
import io.mqcontroller.raft.transport.PeerCalls.Failure;
import io.mqcontroller.raft.transport.PeerCalls.Result;
import io.netty.channel.Channel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Keeps the unfinished {@link PeerCalls} to one peer. Its methods run on the link's event loop, except {@link #begin}. */
@NullMarked
final class OutboundCalls {
    private final Semaphore permits = new Semaphore(PeerCalls.MAX_PENDING);

    /** A call that times out is removed by the timer's thread. */
    private final Map<Long, CompletableFuture<Result>> sent = new ConcurrentHashMap<>();

    private long lastId;

    /** Returns the result of a new call, which is complete already if too many are pending. Any thread. */
    CompletableFuture<Result> begin(long timeoutMs) {
        if (!permits.tryAcquire()) {
            return CompletableFuture.completedFuture(Failure.REJECTED);
        }
        CompletableFuture<Result> result = new CompletableFuture<>();
        result.completeOnTimeout(Failure.NO_RESPONSE, timeoutMs, TimeUnit.MILLISECONDS)
                .thenRun(permits::release);
        return result;
    }

    void send(Channel channel, ByteString request, CompletableFuture<Result> result) {
        if (result.isDone() || !channel.isWritable()) {
            result.complete(Failure.REJECTED);
            return;
        }
        long id = ++lastId;
        sent.put(id, result);
        result.thenRun(() -> sent.keySet().remove(id));
        PeerFrame frame = PeerFrame.newBuilder()
                .setCall(Call.newBuilder().setId(id).setRequest(request))
                .build();
        channel.writeAndFlush(FrameWriter.frame(channel.alloc(), frame), channel.voidPromise());
    }

    void onReply(CallReply reply) {
        Result result = switch (reply.getResultCase()) {
            case RESPONSE -> new PeerCalls.Response(reply.getResponse());
            case REJECTED -> Failure.REJECTED;
            case RESULT_NOT_SET -> Failure.NO_RESPONSE;
        };
        Optional.ofNullable(sent.get(reply.getId())).ifPresent(call -> call.complete(result));
    }

    void onDisconnected() {
        List.copyOf(sent.values()).forEach(call -> call.complete(Failure.NO_RESPONSE));
    }
}
