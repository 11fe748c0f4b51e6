package io.mqcontroller.shared.broker;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Holds what an agent has reported to the controllers, so that the other replicas of its group can check a connection in its name.
 *
 * @param tls its effective {@code replicationTls}; empty: not reported
 * @param tokenDigest the hash of the token in its requests to other agents; empty: none
 */
@NullMarked
public record PeerProfile(Optional<ReplicationTlsMode> tls, String tokenDigest) {
    public static final PeerProfile UNKNOWN = new PeerProfile(Optional.empty(), "");

    /** That of an unmodified broker. */
    public static final PeerProfile PLAIN = new PeerProfile(Optional.of(ReplicationTlsMode.OFF), "");

    /** This profile, with what it lacks taken from an earlier one of the same replica. */
    public PeerProfile orElse(PeerProfile earlier) {
        return new PeerProfile(tls.or(earlier::tls), tokenDigest.isEmpty() ? earlier.tokenDigest : tokenDigest);
    }
}
