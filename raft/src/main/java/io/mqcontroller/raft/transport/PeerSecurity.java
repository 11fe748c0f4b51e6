package io.mqcontroller.raft.transport;

import io.mqcontroller.raft.core.NodeId;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;

/**
 * Protects the connections between members, and proves who is at their other end. Without it whoever reaches the port can pass
 * for a member. Called on event loops: implementations return at once.
 */
public interface PeerSecurity {
    /** Connections are neither encrypted nor proved. */
    PeerSecurity NONE = new PeerSecurity() {};

    /**
     * Adds the first handlers to a channel that is dialled, which may hold back what is written until it is encrypted.
     *
     * @param address as it is configured, with the name of the host
     */
    default void onDialled(Channel channel, NodeId peer, InetSocketAddress address) {}

    /** Whether the other end of a connection has shown a certificate as this member. */
    default boolean isCertified(Channel channel, NodeId peer) {
        return false;
    }

    /** A secret that all members have, and nobody else; empty if there is none. */
    default Optional<String> secret() {
        return Optional.empty();
    }

    /** Whether only those are taken for members who have proved it, by a certificate or the secret. */
    default boolean demandsProof() {
        return false;
    }

    /** Why a peer that has proved nothing is rejected for its host, although no proof is demanded. The peer is told this. */
    default Optional<String> distrustOf(Channel channel) {
        return Optional.empty();
    }

    /** The local address from which to dial this one; empty: the system chooses. */
    default Optional<InetAddress> sourceFor(InetAddress peer) {
        return Optional.empty();
    }

    /** Told repeatedly the {@code host:port} of the members that a dialled peer knows. It may know newer ones than this member. */
    default void onMembersOfPeer(Map<NodeId, String> addresses) {}

    /** Told once for each accepted connection whether the member has proved who it is. */
    default void onAccepted(Channel channel, NodeId peer, boolean proved) {}

    /** How long the check of a proof on this connection has to wait, because of failures from its address; 0: not at all. */
    default long throttleMs(Channel channel) {
        return 0;
    }

    /** Whether the application has ended its grace period for clients without credentials. The other members are told. */
    default boolean hasGraceEnded() {
        return false;
    }

    /** Told repeatedly that an authenticated member {@link #hasGraceEnded has ended its grace period}. */
    default void onGraceEndedByPeer() {}
}
