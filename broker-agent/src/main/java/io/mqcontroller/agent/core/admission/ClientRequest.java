package io.mqcontroller.agent.core.admission;

/** Describes a request to the {@link AdmissionQueue}, which compares requests by identity. */
public interface ClientRequest {
    enum Type {
        /** Starts after the earlier sends of its connection have been appended or forwarded. */
        SEND,
        /** Stores a message too, but blocks its thread until it is replicated. It keeps no order. */
        BLOCKING_WRITE,
        /**
         * A producer never learns that the end of its transaction was rejected. It therefore needs only the permit, and every broker
         * without the permit forwards it.
         */
        TRANSACTION_END,
        /** Appends on a master, like a pop. Without the permit, its own processor routes it. */
        SELF_ROUTED_WRITE,
        /** Appends nothing, so it never waits here. It only has a deadline. */
        OTHER;

        boolean storesMessage() {
            return this == SEND || this == BLOCKING_WRITE || this == TRANSACTION_END;
        }
    }

    enum Origin {
        CLIENT,
        COMPANION,
        /** Such a request is not forwarded again, or two brokers could pass it to and fro. */
        FORMER_MASTER
    }

    Type type();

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
