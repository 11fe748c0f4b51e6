package io.mqcontroller.server.members;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.proto.controller.MemberRequest;
import io.mqcontroller.proto.controller.MemberResponse;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.transport.PeerCalls;
import io.mqcontroller.raft.transport.PeerCalls.Failure;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Sends a follower's requests to the leader over Raft's connections, and serves those of other members. It needs no credential of its
 * own: only members can call, and a member can change the replicated state anyway. Any thread; nothing blocks.
 */
@NullMarked
public final class LeaderCalls {
    /** Keeps the coding of large responses off the event loops and the controller loop. {@link PeerCalls} bounds the number. */
    private static final Executor CODEC = Thread::startVirtualThread;

    private final PeerCalls peers;
    private final Supplier<Optional<NodeId>> otherLeader;

    /** Holds the outcome of a call. */
    public sealed interface Outcome {}

    /** Says that nothing was sent, because this member leads or knows no leader. */
    public record NotSent() implements Outcome {}

    /** Holds the leader's response. */
    public record Answered(NodeId leader, MemberResponse response) implements Outcome {}

    /** Says why the leader has not responded. */
    public record Failed(NodeId leader, Failure failure) implements Outcome {}

    /** @param otherLeader the leader, unless it is this member */
    public LeaderCalls(PeerCalls peers, Supplier<Optional<NodeId>> otherLeader) {
        this.peers = peers;
        this.otherLeader = otherLeader;
    }

    /** Sends a request once. */
    public CompletionStage<Outcome> call(MemberRequest request, long timeoutMs) {
        return otherLeader
                .get()
                .map(leader -> peers.call(leader, request.toByteString(), timeoutMs)
                        .thenApplyAsync(result -> outcomeOf(leader, result), CODEC))
                .orElseGet(() -> CompletableFuture.completedFuture(new NotSent()));
    }

    private static Outcome outcomeOf(NodeId leader, PeerCalls.Result result) {
        try {
            return switch (result) {
                case PeerCalls.Response(ByteString bytes) -> {
                    MemberResponse response = MemberResponse.parseFrom(bytes);
                    yield response.getKindCase() == MemberResponse.KindCase.KIND_NOT_SET
                            ? new Failed(leader, Failure.REJECTED)
                            : new Answered(leader, response);
                }
                case Failure failure -> new Failed(leader, failure);
            };
        } catch (InvalidProtocolBufferException unreadable) {
            return new Failed(leader, Failure.NO_RESPONSE);
        }
    }

    /** @param service runs on an event loop; it returns the empty response to a request that it does not serve */
    public void serve(Function<MemberRequest, CompletionStage<MemberResponse>> service) {
        peers.serve((_, bytes) -> {
            try {
                return service.apply(MemberRequest.parseFrom(bytes))
                        .thenApplyAsync(MemberResponse::toByteString, CODEC);
            } catch (InvalidProtocolBufferException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** See {@link PeerCalls#responds}. */
    public Optional<Boolean> responds(NodeId member) {
        return peers.responds(member);
    }
}
