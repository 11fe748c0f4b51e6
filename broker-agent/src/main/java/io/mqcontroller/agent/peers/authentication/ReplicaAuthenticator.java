package io.mqcontroller.agent.peers.authentication;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.authentication.CredentialsQuestion.Answer;
import io.mqcontroller.agent.peers.tls.Link;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLException;

/**
 * Decides whether a connection to the replication port is an admitted replica of this group. If both brokers have credentials, the
 * slave must prove them; any other slave must connect from its own machine. If both have certificates, the connection must be encrypted.
 */
public sealed class ReplicaAuthenticator {
    /** A new replica connects before its master has been told of it. RocketMQ's slave repeats its handshake after 5 s. */
    private static final long REGISTRATION_MS = 3_000;

    private final BrokerCredentials credentials;
    private final GroupIdentity group;
    private final ReplicationTls tls;
    private final KnownReplicas replicas;
    private final ReplicaQuestions askReplica;
    private final long registrationMs;
    private final ReplicationProbe probe;
    private final SecureRandom random = new SecureRandom();
    private final RejectionLog log = new RejectionLog();
    /** The replicas that are known to authenticate, until they say otherwise at their own address. */
    private final Set<Long> authenticating = ConcurrentHashMap.newKeySet();

    /** Holds a challenge, and what the slave has responded to it. */
    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Proof(byte[] nonce, byte[] response) {}

    public ReplicaAuthenticator(
            BrokerCredentials credentials,
            GroupIdentity group,
            ReplicationTls tls,
            KnownReplicas replicas,
            ReplicaQuestions askReplica) {
        this(credentials, group, tls, replicas, askReplica, REGISTRATION_MS);
    }

    ReplicaAuthenticator(
            BrokerCredentials credentials,
            GroupIdentity group,
            ReplicationTls tls,
            KnownReplicas replicas,
            ReplicaQuestions askReplica,
            long registrationMs) {
        this.credentials = credentials;
        this.group = group;
        this.tls = tls;
        this.replicas = replicas;
        this.askReplica = askReplica;
        this.registrationMs = registrationMs;
        probe = new ReplicationProbe(credentials, group, tls);
    }

    /** For a store that runs without a broker, and therefore without controllers. */
    public static ReplicaAuthenticator open() {
        return new Open();
    }

    private static final class Open extends ReplicaAuthenticator {
        Open() {
            super(
                    new BrokerCredentials(List.of()),
                    new GroupIdentity("", ""),
                    ReplicationTls.off(),
                    new KnownReplicas(List::of),
                    address -> Answer.NONE);
        }

        @Override
        public boolean isRemoved(long brokerId) {
            return false;
        }

        @Override
        Optional<Rejection> check(Link link, SlaveHandshake handshake, Optional<Proof> early) {
            return Optional.empty();
        }
    }

    public ReplicationTls tls() {
        return tls;
    }

    /** This broker's side of the exchange, for when it is a slave. */
    public SlaveAuthentication asSlave() {
        return new SlaveAuthentication(credentials, group, tls, probe);
    }

    /** Its connections serve {@link #asSlave}. */
    public ReplicationProbe probe() {
        return probe;
    }

    /**
     * The mode by which this slave connects to its master. An attacker on the path can remove the master's announcement, but not what
     * the master has reported to the controllers.
     *
     * @param announced empty if only the master's replication port responds
     */
    public ReplicationTlsMode tlsOfMaster(long masterId, Optional<ReplicationTlsMode> announced) {
        return announced.filter(mode -> mode != ReplicationTlsMode.OFF).orElseGet(() -> replicas.tlsOf(masterId));
    }

    /** See {@link ReplicaQuestions#replicationAddress}. */
    public Optional<String> replicationAddressOf(String master) throws InterruptedException {
        return askReplica.replicationAddress(master);
    }

    /** Whether a replica that was accepted has been removed from the group since. */
    public boolean isRemoved(long brokerId) {
        return replicas.find(brokerId).isEmpty();
    }

    /**
     * Reads the handshake of a new connection, and decides. Blocks for some seconds at most, or for as long as accepted probes arrive.
     *
     * @return empty if the connection is to be closed
     */
    public Optional<SlaveHandshake> accept(Link link) throws IOException, InterruptedException {
        SocketAddress source = link.socket().getRemoteAddress();
        byte[] frame = link.read(SlaveHandshake.BYTES);
        try {
            if (tls.maybeAccept(link, frame)) {
                frame = link.read(SlaveHandshake.BYTES);
            }
        } catch (SSLException e) {
            log.rejected("TLS from " + source + " at the replication port", String.valueOf(e.getMessage()));
            return Optional.empty();
        }
        boolean lacksTls = tls.mode() == ReplicationTlsMode.ENFORCING && !link.isEncrypted();
        Optional<byte[]> challenged = Optional.empty();
        while (ReplicationProbe.isProbe(frame)) {
            challenged = Optional.of(newNonce());
            if (!probe.respond(frame, link, lacksTls, challenged.get())) {
                return Optional.empty();
            }
            frame = link.read(SlaveHandshake.BYTES);
            if (!link.isStillTrusted()) {
                return Optional.empty();
            }
        }
        Optional<SlaveHandshake> handshake = SlaveHandshake.parse(ByteBuffer.wrap(frame));
        if (handshake.isEmpty()) {
            return handshake;
        }
        // After a probe the slave has its challenge already, and the proof follows the offer.
        Optional<Proof> early = challenged.isPresent() && handshake.get().offersProof()
                ? Optional.of(new Proof(challenged.get(), link.read(BrokerCredentials.PROOF_BYTES)))
                : Optional.empty();
        Optional<Rejection> rejection =
                lacksTls ? Optional.of(Rejection.PLAINTEXT) : check(link, handshake.get(), early);
        if (rejection.isPresent()) {
            log.rejected(
                    "replica " + handshake.get().brokerId() + " from " + source + " at the replication port",
                    rejection.get().reason);
            link.write(AuthenticationFrames.rejection(rejection.get()));
            return Optional.empty();
        }
        return handshake;
    }

    Optional<Rejection> check(Link link, SlaveHandshake handshake, Optional<Proof> early)
            throws IOException, InterruptedException {
        long id = handshake.brokerId();
        Optional<Rejection> rejection = credentials.areConfigured() && handshake.offersProof()
                ? authenticate(early.isPresent() ? early.get() : challenge(link), id)
                : checkWithoutProof(link, id);
        if (rejection.isPresent() || link.isEncrypted() || tls.mode() == ReplicationTlsMode.OFF) {
            return rejection;
        }
        // A slave that has just started may connect before its report arrives here.
        return await(() -> replicas.tlsOf(id) == ReplicationTlsMode.OFF)
                ? Optional.empty()
                : Optional.of(Rejection.DOWNGRADE);
    }

    private byte[] newNonce() {
        byte[] nonce = new byte[AuthenticationFrames.NONCE_BYTES];
        random.nextBytes(nonce);
        return nonce;
    }

    private Proof challenge(Link link) throws IOException {
        byte[] nonce = newNonce();
        link.write(AuthenticationFrames.challenge(nonce));
        return new Proof(nonce, link.read(BrokerCredentials.PROOF_BYTES));
    }

    private Optional<Rejection> authenticate(Proof proof, long id) throws InterruptedException {
        if (proof.response().length < BrokerCredentials.PROOF_BYTES
                || !credentials.verify(AuthenticationFrames.statement(proof.nonce(), id, group), proof.response())) {
            return Optional.of(Rejection.WRONG_CREDENTIALS);
        }
        if (awaitReplica(id).isEmpty()) {
            return Optional.of(Rejection.UNKNOWN_REPLICA);
        }
        authenticating.add(id);
        return Optional.empty();
    }

    private Optional<Rejection> checkWithoutProof(Link link, long id) throws IOException, InterruptedException {
        Optional<ReplicaView> found = awaitReplica(id);
        if (found.isEmpty()) {
            return Optional.of(Rejection.UNKNOWN_REPLICA);
        } else if (!comesFrom(found.get(), link.socket().socket())) {
            return Optional.of(Rejection.FOREIGN_ADDRESS);
        } else if (!credentials.areConfigured()) {
            return Optional.empty();
        }
        // The view may have changed during the wait.
        ReplicaView replica = replicas.find(id).orElseGet(found::get);
        return switch (replica.agent() ? askReplica.authenticates(replica.address()) : Answer.CANNOT_AUTHENTICATE) {
            case AUTHENTICATES -> {
                authenticating.add(id);
                yield authenticate(challenge(link), id);
            }
            case CANNOT_AUTHENTICATE -> {
                authenticating.remove(id);
                yield Optional.empty();
            }
            // An agent without credentials may run behind a firewall; a replica that is down does not connect.
            case NONE ->
                replica.alive() && !authenticating.contains(id) ? Optional.empty() : Optional.of(Rejection.UNREACHABLE);
        };
    }

    private boolean comesFrom(ReplicaView replica, Socket socket) throws InterruptedException {
        InetAddress source = socket.getInetAddress();
        // Credentials are meant to keep the other programs of a trusted network out too.
        BooleanSupplier matches = () -> replicas.isFrom(replica.brokerId(), source, socket.getLocalAddress())
                || (!credentials.areConfigured() && replicas.isTrusted(source));
        if (matches.getAsBoolean()) {
            return true;
        }
        if (!replica.agent() && askReplica.replicationHosts(replica.address()).contains(source)) {
            replicas.onOwnHost(replica.brokerId(), source);
        }
        return await(matches);
    }

    private Optional<ReplicaView> awaitReplica(long id) throws InterruptedException {
        await(() -> replicas.find(id).isPresent());
        return replicas.find(id);
    }

    private boolean await(BooleanSupplier condition) throws InterruptedException {
        boolean holds = Wait.until(condition::getAsBoolean, registrationMs);
        if (Thread.interrupted()) {
            throw new InterruptedException("the connection was dropped");
        }
        return holds;
    }
}
