package io.mqcontroller.raft.transport;

import java.net.InetSocketAddress;
import java.util.Optional;

/** Parses the addresses in configurations and hellos: {@code host:port}; what follows a comma is the application's. */
final class PeerAddress {
    private PeerAddress() {}

    /** The address, unresolved; empty if it can't be dialled. */
    static Optional<InetSocketAddress> parse(String text) {
        int comma = text.indexOf(',');
        return HostPort.read(comma < 0 ? text : text.substring(0, comma)).map(HostPort::unresolved);
    }

    /** The local address for a connection to a peer, as Netty takes it: null lets the system choose. */
    static InetSocketAddress sourceFor(InetSocketAddress peer, PeerSecurity security) {
        return Optional.ofNullable(peer.getAddress())
                .flatMap(security::sourceFor)
                .map(own -> new InetSocketAddress(own, 0))
                .orElse(null);
    }
}
