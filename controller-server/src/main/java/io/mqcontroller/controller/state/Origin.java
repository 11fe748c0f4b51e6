package io.mqcontroller.controller.state;

import org.jspecify.annotations.NullMarked;

/**
 * Says where a broker's request comes from, and what its sender has proved.
 *
 * @param host the IP address of the socket, without brackets; "" if not known
 * @param secretHash of the secret that an agent has sent on this connection; "" if none
 */
@NullMarked
public record Origin(String host, Trust trust, String secretHash) {
    /** Of a request that has not come over a socket. */
    public static final Origin INTERNAL = new Origin("", Trust.UNCHECKED, "");

    /** Says whether the host matters. */
    public enum Trust {
        /** Protected mode is off, so the table of rights has decided alone. */
        UNCHECKED,
        /** The host is trusted, or the sender has credentials. */
        TRUSTED,
        /** The sender may speak only for its own replicas. */
        RESTRICTED,
        /** The same, but only if admissions have begun without it: the cluster may not be in protected mode. */
        RESTRICTED_ONCE_BEGUN
    }

    /** Whether the sender may speak for any replica. */
    public boolean vouched() {
        return trust == Trust.UNCHECKED || trust == Trust.TRUSTED;
    }

    /** Whether this controller has received the request in protected mode. */
    public boolean beginsAdmissions() {
        return trust == Trust.TRUSTED || trust == Trust.RESTRICTED;
    }
}
