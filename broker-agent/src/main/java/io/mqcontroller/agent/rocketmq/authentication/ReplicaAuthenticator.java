package io.mqcontroller.agent.rocketmq.authentication;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.rocketmq.authentication.CredentialsQuestion.Answer;
import io.mqcontroller.agent.rocketmq.link.Link;
import io.mqcontroller.agent.rocketmq.link.ReplicationTls;
import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import io.mqcontroller.proto.config.ReplicationTlsMode;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.net.ssl.SSLException;

/**
 * Decides whether a connection to the replication port is a replica of this group. A replica that can authenticate must do so; any other
 * must connect from its own machine.
 */
public final class ReplicaAuthenticator {
    /** A new replica connects before its master has been told of it. RocketMQ's slave repeats its handshake after 5 s. */
    private static final long REGISTRATION_MS = 3_000;

    private final BrokerCredentials credentials;
    private final GroupIdentity group;
    private final ReplicationTls tls;
    private final KnownReplicas replicas;
    private final Function<String, Answer> askReplica;
    private final long registrationMs;
    private final SecureRandom random = new SecureRandom();
    private final RejectionLog log = new RejectionLog();
    /** The replicas that are known to authenticate, until they say otherwise at their own address. */
    private final Set<Long> authenticating = ConcurrentHashMap.newKeySet();

    /** @param askReplica puts the {@link CredentialsQuestion} to an address */
    public ReplicaAuthenticator(
            BrokerCredentials credentials,
            GroupIdentity group,
            ReplicationTls tls,
            KnownReplicas replicas,
            Function<String, Answer> askReplica) {
        this(credentials, group, tls, replicas, askReplica, REGISTRATION_MS);
    }

    ReplicaAuthenticator(
            BrokerCredentials credentials,
            GroupIdentity group,
            ReplicationTls tls,
            KnownReplicas replicas,
            Function<String, Answer> askReplica,
            long registrationMs) {
        this.credentials = credentials;
        this.group = group;
        this.tls = tls;
        this.replicas = replicas;
        this.askReplica = askReplica;
        this.registrationMs = registrationMs;
    }

    /** For a broker without credentials, whose port is open to all. */
    public static ReplicaAuthenticator open() {
        return new ReplicaAuthenticator(
                new BrokerCredentials(List.of()),
                new GroupIdentity("", ""),
                ReplicationTls.off(""),
                new KnownReplicas(List::of),
                address -> Answer.NONE);
    }

    public boolean isEnforced() {
        return credentials.areConfigured();
    }

    public ReplicationTls tls() {
        return tls;
    }

    /** This broker's side of the exchange, for when it is a slave. */
    public SlaveAuthentication asSlave() {
        return new SlaveAuthentication(credentials, group);
    }

    /** Whether a replica that was accepted has been removed from the group since. */
    public boolean isRemoved(long brokerId) {
        return isEnforced() && replicas.find(brokerId).isEmpty();
    }

    /**
     * Reads the handshake of a new connection, and decides. Blocks for some seconds at most.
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
        if (ReplicationProbe.isProbe(frame)) {
            new ReplicationProbe(credentials, group, tls).respond(frame, link, lacksTls);
            return Optional.empty();
        }
        Optional<SlaveHandshake> handshake = SlaveHandshake.parse(ByteBuffer.wrap(frame));
        if (handshake.isEmpty()) {
            return handshake;
        }
        Optional<Rejection> rejection = lacksTls ? Optional.of(Rejection.PLAINTEXT) : check(link, handshake.get());
        if (rejection.isPresent()) {
            log.rejected(
                    "replica " + handshake.get().brokerId() + " from " + source + " at the replication port",
                    rejection.get().reason);
            link.write(AuthenticationFrames.rejection(rejection.get()));
            return Optional.empty();
        }
        return handshake;
    }

    private Optional<Rejection> check(Link link, SlaveHandshake handshake) throws IOException, InterruptedException {
        if (!isEnforced()) {
            return Optional.empty();
        }
        long id = handshake.brokerId();
        return handshake.offersProof() ? authenticate(link, id) : checkWithoutProof(link, id);
    }

    private Optional<Rejection> authenticate(Link link, long id) throws IOException, InterruptedException {
        byte[] nonce = new byte[AuthenticationFrames.NONCE_BYTES];
        random.nextBytes(nonce);
        link.write(AuthenticationFrames.challenge(nonce));
        byte[] proof = link.read(BrokerCredentials.PROOF_BYTES);
        if (proof.length < BrokerCredentials.PROOF_BYTES
                || !credentials.verify(AuthenticationFrames.statement(nonce, id, group), proof)) {
            return Optional.of(Rejection.WRONG_CREDENTIALS);
        }
        if (await(id, replica -> true).isEmpty()) {
            return Optional.of(Rejection.UNKNOWN_REPLICA);
        }
        authenticating.add(id);
        return Optional.empty();
    }

    private Optional<Rejection> checkWithoutProof(Link link, long id) throws IOException, InterruptedException {
        Socket socket = link.socket().socket();
        Optional<ReplicaView> found =
                await(id, replica -> replicas.isFrom(replica, socket.getInetAddress(), socket.getLocalAddress()));
        if (found.isEmpty()) {
            return Optional.of(replicas.find(id).isEmpty() ? Rejection.UNKNOWN_REPLICA : Rejection.FOREIGN_ADDRESS);
        }
        ReplicaView replica = found.get();
        return switch (replica.agent() ? askReplica.apply(replica.address()) : Answer.CANNOT_AUTHENTICATE) {
            case AUTHENTICATES -> {
                authenticating.add(id);
                yield authenticate(link, id);
            }
            case CANNOT_AUTHENTICATE -> {
                authenticating.remove(id);
                yield Optional.empty();
            }
            // An older agent may run behind a firewall; a replica that is down does not connect.
            case NONE ->
                replica.alive() && !authenticating.contains(id) ? Optional.empty() : Optional.of(Rejection.UNREACHABLE);
        };
    }

    private Optional<ReplicaView> await(long id, Predicate<ReplicaView> matches) throws InterruptedException {
        Wait.until(() -> replicas.find(id).filter(matches).isPresent(), registrationMs);
        if (Thread.interrupted()) {
            throw new InterruptedException("the connection was dropped");
        }
        return replicas.find(id).filter(matches);
    }
}
