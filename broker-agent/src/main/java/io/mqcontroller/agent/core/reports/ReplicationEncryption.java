package io.mqcontroller.agent.core.reports;

import io.mqcontroller.shared.broker.ReplicationTlsMode;
import org.jspecify.annotations.NullMarked;

/**
 * Says whether a broker's replication is encrypted.
 *
 * @param mode the effective one
 * @param problem for people: why a handshake has recently failed; empty: none has
 */
@NullMarked
public record ReplicationEncryption(ReplicationTlsMode mode, ToMaster link, String problem) {
    /** Describes a slave's connection to its master. */
    public enum ToMaster {
        NONE,
        PLAINTEXT,
        TLS
    }
}
