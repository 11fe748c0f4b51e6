package io.mqcontroller.agent.rocketmq.authentication;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.rocketmq.authentication.CredentialsQuestion.Answer;
import io.mqcontroller.agent.rocketmq.peers.GroupIdentity;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides whether a connection to the replication port is a replica of this group. A replica that can authenticate must do so; any other
 * must connect from its own machine.
 */
public final class ReplicaAuthenticator {
    /** A new replica connects before its master has been told of it. RocketMQ's slave repeats its handshake after 5 s. */
    private static final long REGISTRATION_MS = 3_000;

    private static final int READ_TIMEOUT_MS = 10_000;

    private final BrokerCredentials credentials;
    private final GroupIdentity group;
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
            KnownReplicas replicas,
            Function<String, Answer> askReplica) {
        this(credentials, group, replicas, askReplica, REGISTRATION_MS);
    }

    ReplicaAuthenticator(
            BrokerCredentials credentials,
            GroupIdentity group,
            KnownReplicas replicas,
            Function<String, Answer> askReplica,
            long registrationMs) {
        this.credentials = credentials;
        this.group = group;
        this.replicas = replicas;
        this.askReplica = askReplica;
        this.registrationMs = registrationMs;
    }

    /** For a broker without credentials, whose port is open to all. */
    public static ReplicaAuthenticator open() {
        return new ReplicaAuthenticator(
                new BrokerCredentials(List.of()),
                new GroupIdentity("", ""),
                new KnownReplicas(List::of),
                address -> Answer.NONE);
    }

    public boolean isEnforced() {
        return credentials.areConfigured();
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
    public Optional<SlaveHandshake> accept(Socket socket) throws IOException, InterruptedException {
        socket.setSoTimeout(READ_TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        byte[] frame = socket.getInputStream().readNBytes(SlaveHandshake.BYTES);
        if (ReplicationProbe.isProbe(frame)) {
            new ReplicationProbe(credentials, group).respond(frame, socket);
            return Optional.empty();
        }
        Optional<SlaveHandshake> handshake = SlaveHandshake.parse(ByteBuffer.wrap(frame));
        if (handshake.isEmpty() || !isEnforced()) {
            return handshake;
        }
        long id = handshake.get().brokerId();
        Optional<Rejection> rejection =
                handshake.get().offersProof() ? authenticate(socket, id) : checkWithoutProof(socket, id);
        if (rejection.isPresent()) {
            log.rejected(
                    "replica " + id + " from " + socket.getRemoteSocketAddress() + " at the replication port",
                    rejection.get().reason);
            socket.getOutputStream().write(AuthenticationFrames.rejection(rejection.get()));
            return Optional.empty();
        }
        return handshake;
    }

    private Optional<Rejection> authenticate(Socket socket, long id) throws IOException, InterruptedException {
        byte[] nonce = new byte[AuthenticationFrames.NONCE_BYTES];
        random.nextBytes(nonce);
        socket.getOutputStream().write(AuthenticationFrames.challenge(nonce));
        byte[] proof = socket.getInputStream().readNBytes(BrokerCredentials.PROOF_BYTES);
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

    private Optional<Rejection> checkWithoutProof(Socket socket, long id) throws IOException, InterruptedException {
        Optional<ReplicaView> found =
                await(id, replica -> replicas.isFrom(replica, socket.getInetAddress(), socket.getLocalAddress()));
        if (found.isEmpty()) {
            return Optional.of(replicas.find(id).isEmpty() ? Rejection.UNKNOWN_REPLICA : Rejection.FOREIGN_ADDRESS);
        }
        ReplicaView replica = found.get();
        return switch (replica.agent() ? askReplica.apply(replica.address()) : Answer.CANNOT_AUTHENTICATE) {
            case AUTHENTICATES -> {
                authenticating.add(id);
                yield authenticate(socket, id);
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
