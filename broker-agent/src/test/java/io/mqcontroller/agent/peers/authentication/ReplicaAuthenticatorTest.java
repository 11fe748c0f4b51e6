package io.mqcontroller.agent.peers.authentication;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.ReplicaView;
import io.mqcontroller.agent.core.ReplicaViews;
import io.mqcontroller.agent.peers.GroupIdentity;
import io.mqcontroller.agent.peers.authentication.CredentialsQuestion.Answer;
import io.mqcontroller.agent.peers.tls.ReplicationTls;
import io.mqcontroller.agent.runtime.ControllerAccess.User;
import io.mqcontroller.shared.broker.PeerProfile;
import io.mqcontroller.shared.broker.ReplicationTlsMode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaAuthenticatorTest {
    private static final GroupIdentity GROUP = new GroupIdentity("c", "a");
    private static final User OLD = new User("inner", "old");
    private static final User NEW = new User("inner", "new");
    private static final String HERE = "127.0.0.1:10911";
    private static final String ELSEWHERE = "203.0.113.2:10911";
    private static final String ADMITTED = "accepted";
    private static final int TIMEOUT_MS = 30_000;

    private final Queue<SlaveHandshake> accepted = new ConcurrentLinkedQueue<>();
    private final AtomicInteger questions = new AtomicInteger();
    private final AtomicInteger lookUps = new AtomicInteger();
    private final List<Socket> sockets = new ArrayList<>();
    private final PendingConnections pending = new PendingConnections((channel, handshake) -> {
        accepted.add(handshake);
        channel.close();
    });
    private final KnownReplicas replicas = new KnownReplicas(this::view, host -> this.trustsHost);
    private volatile List<ReplicaView> view = List.of(ReplicaViews.of(2, HERE, "", true, true));
    private volatile Answer answer = Answer.AUTHENTICATES;
    private volatile boolean trustsHost;
    private volatile List<InetAddress> replicationHosts = List.of();
    private ServerSocketChannel port;
    private ReplicaAuthenticator authenticator;
    private byte[] lastProof;

    private List<ReplicaView> view() {
        lookUps.incrementAndGet();
        return view;
    }

    @BeforeEach
    void listen() throws IOException {
        port = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        master(0, OLD);
    }

    @AfterEach
    void close() throws IOException {
        pending.close();
        port.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private void master(long registrationMs, User... users) {
        authenticator = new ReplicaAuthenticator(
                new BrokerCredentials(List.of(users)),
                GROUP,
                ReplicationTls.off(),
                replicas,
                new ReplicaQuestions() {
                    @Override
                    public Answer authenticates(String address) {
                        questions.incrementAndGet();
                        return answer;
                    }

                    @Override
                    public List<InetAddress> replicationHosts(String address) {
                        return replicationHosts;
                    }
                },
                registrationMs);
    }

    private Socket connect() throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), port.socket().getLocalPort());
        sockets.add(socket);
        socket.setSoTimeout(TIMEOUT_MS);
        pending.add(port.accept(), authenticator);
        return socket;
    }

    private static ByteBuffer handshake(long id) {
        return new SlaveHandshake(id, false, false, false).encode();
    }

    private static ByteBuffer read(Socket socket) throws IOException {
        return ByteBuffer.allocate(AuthenticationFrames.BYTES)
                .put(socket.getInputStream().readNBytes(AuthenticationFrames.BYTES));
    }

    private String verdict(long id, User... users) throws IOException {
        return verdict(handshake(id), GROUP, users);
    }

    /** Plays a slave that connects anew. */
    private String verdict(ByteBuffer handshake, GroupIdentity group, User... users) throws IOException {
        int before = accepted.size();
        BrokerCredentials credentials = new BrokerCredentials(List.of(users));
        SlaveHandshake own = SlaveHandshake.parse(handshake).orElseThrow();
        Socket socket = connect();
        socket.getOutputStream()
                .write((credentials.areConfigured() ? own.offeringProof() : own)
                        .encode()
                        .array());
        ByteBuffer read = read(socket);
        Optional<byte[]> nonce = AuthenticationFrames.nonceIn(read);
        if (read.position() > 0 && nonce.isPresent() && credentials.areConfigured()) {
            lastProof = credentials.prove(AuthenticationFrames.statement(nonce.get(), own.brokerId(), group));
            socket.getOutputStream().write(lastProof);
            read = read(socket);
        }
        return accepted.size() > before
                ? ADMITTED
                : AuthenticationFrames.reasonIn(read).orElse("challenged");
    }

    private static void assertRejected(Rejection expected, String verdict) {
        assertTrue(verdict.endsWith(expected.reason), verdict);
    }

    @Test
    void aSlaveWithTheCredentialsIsAdmittedFromAnywhereAndWithoutAQuestion() throws IOException {
        view = List.of(ReplicaViews.of(2, "203.0.113.2:10911", "", true, true));
        assertEquals(ADMITTED, verdict(2, OLD));
        assertEquals(0, questions.get());
    }

    @ParameterizedTest
    @CsvSource({"true,false", "false,true", "true,true"})
    void theFlagsOfTheHandshakeSurvive(boolean lastFile, boolean learner) throws IOException {
        assertEquals(ADMITTED, verdict(new SlaveHandshake(2, lastFile, learner, false).encode(), GROUP, OLD));
        assertEquals(new SlaveHandshake(2, lastFile, learner, !(lastFile && learner)), accepted.peek());
    }

    @Test
    void aProofHoldsForOneSecretOneGroupAndKnownReplicas() throws IOException {
        assertRejected(Rejection.WRONG_CREDENTIALS, verdict(2, NEW));
        assertRejected(Rejection.WRONG_CREDENTIALS, verdict(handshake(2), new GroupIdentity("c", "b"), OLD));
        assertRejected(Rejection.UNKNOWN_REPLICA, verdict(3, OLD));
        assertRejected(Rejection.UNKNOWN_REPLICA, verdict(3));
    }

    @Test
    void aRecordedProofIsUseless() throws IOException {
        assertEquals(ADMITTED, verdict(2, OLD));
        Socket replay = connect();
        replay.getOutputStream()
                .write(new SlaveHandshake(2, false, false, true).encode().array());
        read(replay);
        replay.getOutputStream().write(lastProof);
        assertEquals(Optional.of(Rejection.WRONG_CREDENTIALS.reason), AuthenticationFrames.reasonIn(read(replay)));
    }

    @Test
    void alternateCredentialsOnEitherSideBridgeARotation() throws IOException {
        assertEquals(ADMITTED, verdict(2, NEW, OLD));
        master(0, NEW, OLD);
        assertEquals(ADMITTED, verdict(2, OLD));
        assertEquals(ADMITTED, verdict(2, NEW));
    }

    @Test
    void aReplicaThatAuthenticatesCannotBeImpersonatedAsAnOlderOne() throws IOException {
        assertEquals("challenged", verdict(2));
        answer = Answer.NONE;
        assertRejected(Rejection.UNREACHABLE, verdict(2));

        // It was really rolled back.
        answer = Answer.CANNOT_AUTHENTICATE;
        assertEquals(ADMITTED, verdict(2));
    }

    @Test
    void anAgentWithoutCredentialsBehindAFirewallIsAdmittedWhileItIsAlive() throws IOException {
        answer = Answer.NONE;
        assertEquals(ADMITTED, verdict(2));
        view = List.of(ReplicaViews.of(2, HERE, "", false, true));
        assertRejected(Rejection.UNREACHABLE, verdict(2));
    }

    @Test
    void anUnmodifiedBrokerIsAdmittedFromItsOwnMachine() throws IOException {
        view = List.of(
                ReplicaViews.of(2, HERE, "", true, false), ReplicaViews.of(3, "203.0.113.3:10911", "", true, false));
        assertEquals(ADMITTED, verdict(2));
        assertRejected(Rejection.FOREIGN_ADDRESS, verdict(3));
        replicas.onSignedRequest(InetAddress.getLoopbackAddress());
        assertEquals(ADMITTED, verdict(3));
        assertEquals(0, questions.get());
    }

    @Test
    void withoutCredentialsOnlyAKnownReplicaIsAdmittedAndOnlyFromItsOwnMachine() throws IOException {
        master(0);
        view = List.of(ReplicaViews.of(2, HERE, "", true, true), ReplicaViews.of(3, ELSEWHERE, "", true, true));
        assertEquals(ADMITTED, verdict(2));
        assertEquals(ADMITTED, verdict(2, NEW), "brokers get their credentials one by one");
        assertRejected(Rejection.FOREIGN_ADDRESS, verdict(3));
        assertRejected(Rejection.FOREIGN_ADDRESS, verdict(3, NEW));
        assertRejected(Rejection.UNKNOWN_REPLICA, verdict(4));
        assertEquals(0, questions.get(), "a question would prolong a failover");
        assertTrue(authenticator.isRemoved(4));
    }

    /** The master keeps its last view while the controllers are down, whatever that says about the slave's liveness. */
    @Test
    void aReplicaIsAdmittedFromTheHostAtWhichTheControllersHaveSeenIt() throws IOException {
        master(0);
        view = List.of(
                new ReplicaView(2, ELSEWHERE, "", false, false, "", List.of("127.0.0.1"), PeerProfile.PLAIN),
                ReplicaViews.of(3, "203.0.113.3:10911", "", true, false));
        assertEquals(ADMITTED, verdict(2));
        assertRejected(Rejection.FOREIGN_ADDRESS, verdict(3));
    }

    @Test
    void aReplicationAddressCountsUnderALeaderThatHasNotHeardItYet() throws IOException {
        master(0);
        view = List.of(ReplicaViews.of(2, ELSEWHERE, "127.0.0.1:10912", true, true));
        assertEquals(ADMITTED, verdict(2));
        view = List.of(ReplicaViews.of(2, ELSEWHERE, "", true, true));
        assertEquals(ADMITTED, verdict(2));
        view = List.of(ReplicaViews.of(2, "203.0.113.3:10911", "", true, true));
        assertRejected(Rejection.FOREIGN_ADDRESS, verdict(2));
    }

    @Test
    void anUnmodifiedBrokerIsAdmittedFromTheSecondAddressThatItNames() throws IOException {
        master(0);
        view = List.of(ReplicaViews.of(2, ELSEWHERE, "", true, false));
        replicationHosts = List.of(InetAddress.ofLiteral("203.0.113.7"));
        assertRejected(Rejection.FOREIGN_ADDRESS, verdict(2));
        replicationHosts = List.of(InetAddress.getLoopbackAddress());
        assertEquals(ADMITTED, verdict(2));
    }

    @Test
    void aTrustedHostCountsOnlyForAKnownReplicaAndOnlyWithoutCredentials() throws IOException {
        view = List.of(ReplicaViews.of(2, ELSEWHERE, "", true, false));
        trustsHost = true;
        assertRejected(Rejection.FOREIGN_ADDRESS, verdict(2));
        master(0);
        assertEquals(ADMITTED, verdict(2));
        assertRejected(Rejection.UNKNOWN_REPLICA, verdict(3));
    }

    @Test
    void aMastersModeIsWhatItReportedLastUnlessItAnnouncesTls() {
        Optional<ReplicationTlsMode> claimsOff = Optional.of(ReplicationTlsMode.OFF);
        report(PeerProfile.UNKNOWN);
        assertEquals(ReplicationTlsMode.PERMISSIVE, authenticator.tlsOfMaster(2, claimsOff));
        report(PeerProfile.PLAIN);
        assertEquals(ReplicationTlsMode.OFF, authenticator.tlsOfMaster(2, claimsOff));
        report(PeerProfile.UNKNOWN);
        assertEquals(ReplicationTlsMode.OFF, authenticator.tlsOfMaster(2, Optional.empty()), "under a new leader");
        assertEquals(
                ReplicationTlsMode.ENFORCING, authenticator.tlsOfMaster(2, Optional.of(ReplicationTlsMode.ENFORCING)));
    }

    private void report(PeerProfile profile) {
        view = List.of(new ReplicaView(2, HERE, "", true, true, "", List.of(), profile));
    }

    @Test
    void aNewReplicaWaitsUntilTheMasterIsToldOfIt() throws IOException {
        master(TIMEOUT_MS, OLD);
        connect().getOutputStream().write(handshake(3).array());
        await().until(() -> lookUps.get() > 1);
        view = List.of(ReplicaViews.of(3, HERE, "", true, false));
        await().until(() -> accepted.size() == 1);
    }

    @Test
    void aConnectionThatSkipsTheHandshakeGetsNothing() throws IOException {
        Socket socket = connect();
        socket.getOutputStream().write(handshake(2).putInt(0, 2).array());
        assertEquals(-1, socket.getInputStream().read());
        assertTrue(accepted.isEmpty());
    }

    @Test
    void silentConnectionsDoNotKeepASlaveOut() throws IOException {
        for (int i = 0; i < PendingConnections.MAX_PENDING; i++) {
            connect();
        }
        assertEquals(ADMITTED, verdict(2, OLD));
        assertEquals(-1, sockets.get(0).getInputStream().read());
    }
}
