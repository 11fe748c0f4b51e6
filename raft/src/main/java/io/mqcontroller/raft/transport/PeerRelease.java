package io.mqcontroller.raft.transport;

import io.mqcontroller.proto.raft.Hello;
import io.mqcontroller.proto.raft.HelloReply;
import io.mqcontroller.proto.release.Release;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What a peer's handshake says about its release. Releases up to 0.7.0 state neither a version nor a format, so their capability
 * names stand in. The names in a reply expose releases up to 0.4.0; 0.5.0 and 0.6.0 shake hands exactly as 0.7.0 does.
 *
 * @param version empty up to 0.7.0
 * @param format the newest storage format that the peer reads; 0 if it is only known to be too old
 */
@NullMarked
record PeerRelease(String version, int format) {
    private static final String IN_HELLO_OF_0_7_0 = "dialler-proves-first";
    private static final String IN_REPLY_OF_0_7_0 = "records-8";

    /**
     * Announced only for 0.7.0. Without them it would use an obsolete handshake with this member, and as leader reject membership
     * changes, drains and pauses, and record no marks or losses.
     */
    static final List<String> NAMES_FOR_0_7_0 = List.of(
            "membership", IN_HELLO_OF_0_7_0, "records-4", "records-5", "records-6", "records-7", IN_REPLY_OF_0_7_0);

    static PeerRelease of(Hello hello) {
        boolean named = hello.getCapabilitiesList().contains(IN_HELLO_OF_0_7_0);
        return of(hello.getSoftwareVersion(), hello.getNewestFormat(), named);
    }

    static PeerRelease of(HelloReply reply) {
        boolean named = reply.getCapabilitiesList().contains(IN_REPLY_OF_0_7_0);
        return of(reply.getSoftwareVersion(), reply.getNewestFormat(), named);
    }

    private static PeerRelease of(String version, int format, boolean namedAs070) {
        return new PeerRelease(version, format == 0 && namedAs070 ? Release.OLDEST_PEER_FORMAT : format);
    }

    /** Returns why this peer is too old to be a member, with the upgrade path. */
    Optional<String> rejection(String peer) {
        return Release.rejectionOf(peer, version)
                .or(() -> format < Release.OLDEST_PEER_FORMAT
                        ? Optional.of(Release.rejectionOfUnknownRelease(peer))
                        : Optional.empty());
    }
}
