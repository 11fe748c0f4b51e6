package io.mqcontroller.agent.peers.authentication;

import static io.mqcontroller.agent.peers.authentication.AuthenticationFrames.join;

import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.tls.Link;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.mqcontroller.shared.net.Addresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/**
 * Tries whether a replication address leads to the broker that advertises it, and whether the two brokers accept each other's certificates and credentials. The
 * request takes the place of a slave's handshake, and nothing is replicated.
 *
 * <p>The connection of a successful probe stays open. It carries the next probes, and it is ready for the replication if that broker
 * becomes master. It grants nothing by itself: the master judges the slave's handshake when it arrives.
 */
@NullMarked
public final class ReplicationProbe {
    /** Identifies this process. A wrong address, such as that of a container bridge, often leads to another broker. */
    static final long PROCESS = ThreadLocalRandom.current().nextLong();

    private static final int MAGIC = 0x4D515052;
    private static final int ACCEPTED = 1;
    private static final int OTHER_PROCESS = 2;
    private static final int WRONG_CREDENTIALS = 3;
    private static final int PLAINTEXT = 4;

    /** No replica has this id, so the proof authenticates no slave. */
    private static final long NO_REPLICA = -1;

    /** An old connection survives a new firewall rule, or a port that accepts no more connections. */
    private static final long RENEWAL_MS = 15_000;

    private final BrokerCredentials credentials;
    private final GroupIdentity group;
    private final ReplicationTls tls;

    /** By replication address. A thread removes the connection that it uses. */
    private final Map<String, ReadyLink> ready = new ConcurrentHashMap<>();

    /**
     * Holds a connection that has passed a probe.
     *
     * @param nonce the other broker's challenge for the next handshake
     */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record ReadyLink(Link link, byte[] nonce, long openedAtMs) {}

    ReplicationProbe(BrokerCredentials credentials, GroupIdentity group, ReplicationTls tls) {
        this.credentials = credentials;
        this.group = group;
        this.tls = tls;
    }

    /**
     * Returns if a slave could connect.
     *
     * @param process what the broker has responded to the {@link CredentialsQuestion}, like its mode
     */
    public void send(String address, long process, ReplicationTlsMode mode, int timeoutMs) throws IOException {
        boolean encrypts = tls.appliesTo(mode);
        InetSocketAddress target = new InetSocketAddress(Addresses.host(address), Addresses.port(address));
        closeForgotten();
        ReadyLink known = ready.get(address);
        if (known != null && Clock.monotonicMs() - known.openedAtMs() < RENEWAL_MS) {
            Optional<ReadyLink> taken = take(address, target, encrypts);
            try {
                if (taken.isPresent()) {
                    probe(taken.get().link(), address, process, taken.get().openedAtMs());
                    return;
                }
            } catch (IOException stale) {
                // Only a new connection tells whether a slave could connect.
            }
        }
        Link link = connect(target, timeoutMs);
        try {
            if (encrypts) {
                tls.connect(link, address);
            }
        } catch (IOException | RuntimeException e) {
            link.close();
            throw e;
        }
        probe(link, address, process, Clock.monotonicMs());
    }

    private static Link connect(InetSocketAddress target, int timeoutMs) throws IOException {
        if (target.isUnresolved()) {
            throw new IOException("unknown host");
        }
        return Link.connect(target, timeoutMs);
    }

    /** Keeps the link, or closes it. */
    private void probe(Link link, String address, long process, long openedAtMs) throws IOException {
        byte[] frame = ByteBuffer.allocate(SlaveHandshake.BYTES)
                .putInt(MAGIC)
                .putInt(credentials.areConfigured() ? 1 : 0)
                .putLong(process)
                .array();
        Link surplus = link;
        try {
            link.write(credentials.areConfigured() ? join(frame, credentials.prove(statement(frame))) : frame);
            byte[] response = link.read(1 + AuthenticationFrames.NONCE_BYTES);
            requireAccepted(response.length == 0 ? OTHER_PROCESS : response[0]);
            // An agent of 0.7.0 closes the connection after its verdict.
            if (response.length > AuthenticationFrames.NONCE_BYTES) {
                byte[] nonce = Arrays.copyOfRange(response, 1, response.length);
                ReadyLink replaced = ready.put(address, new ReadyLink(link, nonce, openedAtMs));
                surplus = replaced == null ? null : replaced.link();
            }
        } finally {
            if (surplus != null) {
                surplus.close();
            }
        }
    }

    /** Hands the connection to this address over, unless a new one would lead elsewhere or be protected differently. */
    Optional<ReadyLink> take(String address, InetSocketAddress target, boolean encrypts) {
        ReadyLink taken = ready.remove(address);
        if (taken == null) {
            return Optional.empty();
        }
        Link link = taken.link();
        if (link.isEncrypted() == encrypts
                && link.isStillTrusted()
                && target.equals(link.socket().socket().getRemoteSocketAddress())) {
            return Optional.of(taken);
        }
        link.close();
        return Optional.empty();
    }

    /** Closes the connections to addresses that are no longer probed. */
    private void closeForgotten() {
        ready.forEach((address, kept) -> {
            if (Clock.monotonicMs() - kept.openedAtMs() > 2 * RENEWAL_MS && ready.remove(address, kept)) {
                kept.link().close();
            }
        });
    }

    private static void requireAccepted(int verdict) throws IOException {
        if (verdict != ACCEPTED) {
            throw new IOException(
                    switch (verdict) {
                        case WRONG_CREDENTIALS -> "it rejects this broker's innerClientAuthenticationCredentials";
                        case PLAINTEXT -> "it has replicationTls=enforcing, and rejects plaintext";
                        default -> "the address does not lead to that broker; check its brokerIP2 and haListenPort";
                    });
        }
    }

    static boolean isProbe(byte[] frame) {
        return frame.length == SlaveHandshake.BYTES && ByteBuffer.wrap(frame).getInt() == MAGIC;
    }

    /**
     * Returns whether the probe is accepted; it has then got the nonce. A broker without credentials is accepted, because as a slave it
     * is accepted by its address.
     */
    boolean respond(byte[] frame, Link link, boolean lacksTls, byte[] nonce) throws IOException {
        ByteBuffer fields = ByteBuffer.wrap(frame).position(Integer.BYTES);
        int verdict = lacksTls ? PLAINTEXT : ACCEPTED;
        if (fields.getInt() != 0) {
            byte[] proof = link.read(BrokerCredentials.PROOF_BYTES);
            if (!lacksTls
                    && credentials.areConfigured()
                    && (proof.length < BrokerCredentials.PROOF_BYTES || !credentials.verify(statement(frame), proof))) {
                verdict = WRONG_CREDENTIALS;
            }
        }
        byte[] response = {(byte) (fields.getLong() == PROCESS ? verdict : OTHER_PROCESS)};
        boolean accepted = response[0] == ACCEPTED;
        link.write(accepted ? join(response, nonce) : response);
        return accepted;
    }

    private byte[] statement(byte[] frame) {
        return AuthenticationFrames.statement(frame, NO_REPLICA, group);
    }
}
