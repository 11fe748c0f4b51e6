package io.mqcontroller.raft.transport;

import com.google.protobuf.ByteString;
import io.mqcontroller.raft.core.NodeId;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.NullMarked;

/**
 * Carries the application's requests and responses between members. A request travels on the caller's Raft connection, which has
 * authenticated both ends. The response returns on the same connection, in the direction that carries no Raft messages, so even a large
 * one delays no heartbeat. A call is never repeated. Any thread; nothing blocks.
 */
@NullMarked
public interface PeerCalls {
    int MAX_REQUEST_BYTES = 64 << 10;
    int MAX_RESPONSE_BYTES = 8 << 20;

    /** The limit of unfinished calls from one member to another. */
    int MAX_PENDING = 32;

    /**
     * Calls a member. The stage completes within the timeout, mostly on an event loop, and never exceptionally.
     *
     * @throws IllegalArgumentException if the request is longer than {@link #MAX_REQUEST_BYTES}
     */
    CompletionStage<Result> call(NodeId to, ByteString request, long timeoutMs);

    /** Sets the service for the calls of the members in the present configuration. Until then, calls are rejected. */
    void serve(Service service);

    /** Whether a member responds on its connection. Empty if it has not been dialled yet, which then happens. */
    Optional<Boolean> responds(NodeId member);

    /** Answers calls. It runs on an event loop, and must not block. */
    @FunctionalInterface
    interface Service {
        CompletionStage<ByteString> serve(NodeId from, ByteString request);
    }

    /** Holds the outcome of a call. */
    sealed interface Result permits Response, Failure {}

    /** Holds what the service returned. */
    record Response(ByteString bytes) implements Result {}

    /** Says why a call has no response. Only after {@link #NO_RESPONSE} may it have been served. */
    enum Failure implements Result {
        /** There is no connection. */
        UNREACHABLE,
        /** The member's release has no calls. */
        TOO_OLD,
        /** Too many calls are pending, the member has no service yet, or the caller is not in its configuration. */
        REJECTED,
        /** The time ran out, the connection ended, the service failed, or its response was too large. */
        NO_RESPONSE
    }
}
