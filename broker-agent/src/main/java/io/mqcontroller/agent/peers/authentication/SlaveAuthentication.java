package io.mqcontroller.agent.peers.authentication;

import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.authentication.ReplicationProbe.ReadyLink;
import io.mqcontroller.agent.peers.tls.Link;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import io.mqcontroller.shared.net.Addresses;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;

/** Connects a slave to its master's replication port, and authenticates it. All but {@link #problem} runs on the client's thread. */
@NullMarked
public final class SlaveAuthentication {
    private static final int CONNECT_TIMEOUT_MS = 5_000;

    /** A ready connection may have died without a sign, and a new one is cheap. */
    private static final long READY_TIMEOUT_MS = 1_000;

    private final BrokerCredentials credentials;
    private final GroupIdentity group;
    private final ReplicationTls tls;
    private final ReplicationProbe probe;
    private volatile Optional<String> problem = Optional.empty();

    /**
     * Holds a connection that the master has accepted.
     *
     * @param header of the master's handshake, whose body is the next to be read
     */
    public record Accepted(Link link, ByteBuffer header) {}

    SlaveAuthentication(
            BrokerCredentials credentials, GroupIdentity group, ReplicationTls tls, ReplicationProbe probe) {
        this.credentials = credentials;
        this.group = group;
        this.tls = tls;
        this.probe = probe;
    }

    /**
     * Takes one round trip if a probe has left a connection ready. An interrupt ends the attempt.
     *
     * @param timeoutMs for each response of the master
     */
    public Accepted connect(String address, ReplicationTlsMode masterTls, SlaveHandshake own, long timeoutMs)
            throws IOException {
        try {
            boolean encrypts = tls.appliesTo(masterTls);
            InetSocketAddress target = new InetSocketAddress(Addresses.host(address), Addresses.port(address));
            Optional<Accepted> resumed =
                    probe.take(address, target, encrypts).flatMap(ready -> resume(ready, own, timeoutMs));
            return resumed.isPresent() ? resumed.get() : open(address, target, encrypts, own, timeoutMs);
        } catch (SSLException e) {
            problem = Optional.of("TLS with its master fails: " + e.getMessage());
            throw e;
        }
    }

    private Optional<Accepted> resume(ReadyLink ready, SlaveHandshake own, long timeoutMs) {
        Link link = ready.link();
        try {
            link.setTimeoutMs(READY_TIMEOUT_MS);
            Accepted accepted = authenticate(link, own, Optional.of(ready.nonce()));
            link.setTimeoutMs(timeoutMs);
            return Optional.of(accepted);
        } catch (IOException stale) {
            link.close();
            return Optional.empty();
        }
    }

    private Accepted open(
            String address, InetSocketAddress target, boolean encrypts, SlaveHandshake own, long timeoutMs)
            throws IOException {
        Link link = Link.connect(target, CONNECT_TIMEOUT_MS);
        try {
            link.setTimeoutMs(timeoutMs);
            if (encrypts) {
                tls.connect(link, address);
            }
            return authenticate(link, own, Optional.empty());
        } catch (IOException | RuntimeException e) {
            link.close();
            throw e;
        }
    }

    /** @param challenged the nonce that a probe of this link has got */
    private Accepted authenticate(Link link, SlaveHandshake own, Optional<byte[]> challenged) throws IOException {
        SlaveHandshake sent = credentials.areConfigured() ? own.offeringProof() : own;
        byte[] handshake = sent.encode().array();
        link.write(
                challenged.isPresent() && sent.offersProof()
                        ? AuthenticationFrames.join(handshake, prove(challenged.get(), own))
                        : handshake);
        ByteBuffer header = readHeader(link);
        Optional<byte[]> nonce = AuthenticationFrames.nonceIn(header);
        if (nonce.isPresent() && credentials.areConfigured()) {
            link.write(prove(nonce.get(), own));
            header = readHeader(link);
        }
        Optional<String> rejection = AuthenticationFrames.reasonIn(header)
                .map(reason -> "its master rejects it at the replication port: " + reason);
        problem = rejection;
        if (rejection.isPresent()) {
            throw new IOException(rejection.get());
        }
        return new Accepted(link, header);
    }

    private byte[] prove(byte[] nonce, SlaveHandshake own) {
        return credentials.prove(AuthenticationFrames.statement(nonce, own.brokerId(), group));
    }

    private static ByteBuffer readHeader(Link link) throws IOException {
        byte[] header = link.read(AuthenticationFrames.BYTES);
        if (header.length < AuthenticationFrames.BYTES) {
            throw new EOFException("the master has closed the connection during the handshake");
        }
        return ByteBuffer.wrap(header);
    }

    /** Why the master rejected this slave last; empty once it is accepted, or follows another master. Any thread. */
    public Optional<String> problem() {
        return problem;
    }

    public void clearProblem() {
        problem = Optional.empty();
    }
}
