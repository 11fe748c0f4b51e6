package io.mqcontroller.agent.peers.tls;

import static io.mqcontroller.shared.broker.ReplicationTlsMode.ENFORCING;
import static io.mqcontroller.shared.broker.ReplicationTlsMode.OFF;

import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which links are encrypted. Two replicas encrypt unless one of them is off. If their handshake fails, they do not replicate, and
 * report why. For any thread.
 */
@NullMarked
public final class ReplicationTls {
    /** The first byte of a TLS handshake, and of no frame of RocketMQ or of a probe. */
    private static final byte HANDSHAKE_RECORD = 0x16;

    /** Several periods of the probes, which renew a failure while it lasts. */
    private static final long FAILURE_LASTS_MS = 15_000;

    private final ReplicationTlsMode mode;
    private final Supplier<ReplicaCertificates> certificates;
    private final Map<String, Failure> failures = new ConcurrentSkipListMap<>();

    private record Failure(String cause, long atMs) {}

    /** @param certificates called for each connection, so that renewed files apply */
    public ReplicationTls(ReplicationTlsMode mode, Supplier<ReplicaCertificates> certificates) {
        this.mode = mode;
        this.certificates = certificates;
    }

    public static ReplicationTls off() {
        return new ReplicationTls(OFF, () -> {
            throw new IllegalStateException("replicationTls is off");
        });
    }

    public ReplicationTlsMode mode() {
        return mode;
    }

    /**
     * Encrypts an accepted link if its first bytes ask for that, and returns whether they did.
     *
     * @throws SSLException if the peer is rejected
     */
    public boolean maybeAccept(Link link, byte[] firstBytes) throws IOException {
        if (mode == OFF || firstBytes.length == 0 || firstBytes[0] != HANDSHAKE_RECORD) {
            return false;
        }
        certificatesFor(link).accept(link, firstBytes);
        return true;
    }

    /**
     * Whether to encrypt a new link to a replica in that mode.
     *
     * @throws SSLException if one side enforces what the other cannot do
     */
    public boolean appliesTo(ReplicationTlsMode peer) throws SSLException {
        if (mode == ENFORCING && peer == OFF) {
            throw new SSLHandshakeException("it does not encrypt replication, which this broker enforces; give it the"
                    + " current agent and a certificate, or set replicationTls=permissive here");
        } else if (mode == OFF && peer == ENFORCING) {
            throw new SSLHandshakeException("it enforces encrypted replication, which is off in this broker; give this"
                    + " broker a certificate and replicationTls=permissive");
        }
        return mode != OFF && peer != OFF;
    }

    /** @throws SSLException if either side rejects the other. A timeout or a reset is another exception. */
    public void connect(Link link, String address) throws IOException {
        try {
            certificatesFor(link).connect(link);
            failures.remove(address);
        } catch (SSLException e) {
            failures.put(address, new Failure(String.valueOf(e.getMessage()), Clock.monotonicMs()));
            throw e;
        }
    }

    /** Renewed files may name other authorities, so a link is trusted only while those of its handshake are in effect. */
    private ReplicaCertificates certificatesFor(Link link) {
        ReplicaCertificates present = certificates.get();
        link.trustWhile(() -> certificates.get().equals(present));
        return present;
    }

    /** For people; empty if there is none. */
    public String problem() {
        Optional<String> failed = recentFailures().entrySet().stream()
                .findFirst()
                .map(failure -> "TLS with " + failure.getKey() + " fails: "
                        + failure.getValue().cause());
        return failed.orElse("");
    }

    private Map<String, Failure> recentFailures() {
        failures.values().removeIf(failure -> Clock.monotonicMs() - failure.atMs() > FAILURE_LASTS_MS);
        return failures;
    }
}
