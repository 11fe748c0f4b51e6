package io.mqcontroller.agent.clients.decide;

/** Describes a request to the {@link AdmissionQueue}, which compares requests by identity. */
public interface ClientRequest {
    enum Origin {
        CLIENT,
        COMPANION,
        /** Such a request is not forwarded again, or two brokers could pass it to and fro. */
        FORMER_MASTER
    }

    RequestKind kind();

    /**
     * Whether it is a send that frees its thread after the append. It starts after the earlier ones of its connection have been appended
     * or forwarded. Any other write blocks a thread until it is replicated, and keeps no order.
     */
    boolean isAsyncSend();

    Origin origin();

    /** Equal for the requests of one connection. */
    Object connection();

    long bytes();

    /** The object by which its processor knows the request. */
    default Object content() {
        return this;
    }

    /** When the response is due. */
    long deadlineMs();

    /** Whether the operator has said how long its client waits. Otherwise the deadline is only a guess. */
    default boolean hasKnownTimeout() {
        return false;
    }

    /** Whether its client has closed the connection. Never true of a one-way request. */
    boolean isAbandoned();
}
