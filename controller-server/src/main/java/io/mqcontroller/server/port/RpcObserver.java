package io.mqcontroller.server.port;

/** Counts rejected connections at the controller's port. Called on event loops: implementations return at once. */
public interface RpcObserver {
    /** Counts nothing. */
    RpcObserver NONE = new RpcObserver() {};

    /** Why a connection was not served. */
    enum Turned {
        /** Its first bytes belong to no known protocol. */
        UNKNOWN_PROTOCOL,
        /** A peer with an unknown version of the protocol. */
        UNKNOWN_PEER_VERSION,
        /** An agent or tool with an unknown version of the frames. */
        UNKNOWN_AGENT_VERSION,
        /** It begins with TLS, which is not offered here. */
        TLS,
        /** It begins without TLS, which is demanded here. */
        PLAIN,
        /** The handshake of TLS failed: one side does not want the other's certificate, version or ciphers. */
        TLS_FAILED,
        /** It speaks HTTP, which has a port of its own. */
        HTTP,
        /** It begins with an invalid PROXY header. */
        BAD_PROXY_HEADER,
        /** It did not show its protocol in time. */
        SILENT,
        TOO_MANY_CONNECTIONS
    }

    default void onTurnedAway(Turned reason, String detail) {}
}
