package io.mqcontroller.raft.transport;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Message;
import io.mqcontroller.raft.core.NodeId;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests who is taken for a member, by the secret that the members share. */
class PeerSecurityTest {
    private static final NodeId N0 = new NodeId("n0");
    private static final NodeId N1 = new NodeId("n1");
    private static final Message GREETING = new Message.TimeoutNow(1);

    private final EventLoops loops = EventLoops.start("security-test", 2);
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final Queue<Boolean> accepted = new ConcurrentLinkedQueue<>();

    /** A member with a secret, or with none. */
    private final class Shared implements PeerSecurity {
        private final Optional<String> secret;
        private final boolean demands;

        Shared(String secret, boolean demands) {
            this.secret = Optional.of(secret).filter(text -> !text.isEmpty());
            this.demands = demands;
        }

        @Override
        public Optional<String> secret() {
            return secret;
        }

        @Override
        public boolean demandsProof() {
            return demands;
        }

        @Override
        public void onAccepted(Channel channel, NodeId peer, boolean proved) {
            accepted.add(proved);
        }
    }

    /** Counts what is received, and how often the other side refused. */
    private static final class Received implements Transport.Receiver {
        private final Queue<NodeId> messages = new ConcurrentLinkedQueue<>();
        private final Queue<NodeId> welcomes = new ConcurrentLinkedQueue<>();

        @Override
        public void onMessage(NodeId from, Message message) {
            messages.add(from);
        }

        @Override
        public void onApplicationMessage(NodeId from, Bytes payload) {
            messages.add(from);
        }

        @Override
        public void onWelcome(NodeId peer) {
            welcomes.add(peer);
        }

        @Override
        public void onRefused(NodeId peer, Refusal refusal) {}
    }

    @AfterEach
    void closeAll() throws Exception {
        for (int i = opened.size() - 1; i >= 0; i--) {
            opened.get(i).close();
        }
        loops.close();
    }

    private NettyTransport transport(NodeId self, NodeId peer, int port, Received received, PeerSecurity security) {
        NettyTransport transport = new NettyTransport(
                new PeerSettings(
                        "c",
                        self,
                        "",
                        new TreeMap<>(Map.of(peer, InetSocketAddress.createUnresolved("127.0.0.1", port))),
                        2_000,
                        PeerStores.FORGETFUL,
                        "0.8.0"),
                loops,
                security);
        transport.start(received);
        opened.add(transport);
        return transport;
    }

    /** Lets n0 send to n1, and returns what n1 received. */
    private Received talk(PeerSecurity dialling, PeerSecurity accepting, Received atN0) throws IOException {
        return talk(dialling, accepting, atN0, () -> accepting.demandsProof() && accepted.contains(false));
    }

    private Received talk(PeerSecurity dialling, PeerSecurity accepting, Received atN0, BooleanSupplier rejected)
            throws IOException {
        Received atN1 = new Received();
        NettyTransport n1 = transport(N1, N0, 1, atN1, accepting);
        PeerListener listener = PeerListener.listen(InetSocketAddress.createUnresolved("127.0.0.1", 0), n1, loops);
        opened.add(listener);
        NettyTransport n0 = transport(N0, N1, listener.port(), atN0, dialling);
        await().atMost(Duration.ofSeconds(20)).until(() -> {
            n0.send(N1, GREETING);
            return !atN1.messages.isEmpty() || rejected.getAsBoolean();
        });
        return atN1;
    }

    /** Trusts 127.0.0.2 alone, and dials from the given address. */
    private final class ByHost implements PeerSecurity {
        private final Map<NodeId, String> reported = new ConcurrentHashMap<>();
        private final String source;
        private final Optional<String> secret;

        ByHost(String source, Optional<String> secret) {
            this.source = source;
            this.secret = secret;
        }

        @Override
        public Optional<String> secret() {
            return secret;
        }

        @Override
        public Optional<String> distrustOf(Channel channel) {
            return Optional.of("not trusted")
                    .filter(any -> !channel.remoteAddress().toString().startsWith("/127.0.0.2:"));
        }

        @Override
        public Optional<InetAddress> sourceFor(InetAddress peer) {
            return Optional.of(InetAddress.ofLiteral(source));
        }

        @Override
        public void onMembersOfPeer(Map<NodeId, String> addresses) {
            reported.putAll(addresses);
        }

        @Override
        public void onAccepted(Channel channel, NodeId peer, boolean proved) {
            accepted.add(proved);
        }
    }

    @Test
    void aMemberDialsFromItsTrustedAddressAndLearnsWhomItsPeerKnows() throws Exception {
        ByHost dialling = new ByHost("127.0.0.2", Optional.empty());
        Received atN1 = talk(dialling, new ByHost("127.0.0.1", Optional.empty()), new Received());

        assertEquals(N0, atN1.messages.peek());
        await().atMost(Duration.ofSeconds(20)).until(() -> dialling.reported.equals(Map.of(N0, "127.0.0.1:1")));
    }

    @Test
    void anUntrustedHostNeedsTheSecret() throws Exception {
        ByHost accepting = new ByHost("127.0.0.1", Optional.of("s"));
        ByHost stranger = new ByHost("127.0.0.3", Optional.of("guess"));
        Received atN0 = new Received();
        Received atN1 = talk(stranger, accepting, atN0, () -> accepted.size() >= 2);
        assertTrue(atN1.messages.isEmpty() && atN0.welcomes.isEmpty() && stranger.reported.isEmpty());

        Received withSecret = talk(new ByHost("127.0.0.3", Optional.of("s")), accepting, new Received());
        assertEquals(N0, withSecret.messages.peek());
    }

    @Test
    void membersWithTheSameSecretProveThemselvesToEachOther() throws Exception {
        Received atN0 = new Received();
        Received atN1 = talk(new Shared("s", true), new Shared("s", true), atN0);
        assertEquals(N0, atN1.messages.peek());
        assertTrue(accepted.stream().allMatch(proved -> proved), accepted.toString());
        assertEquals(N1, atN0.welcomes.peek());
    }

    @Test
    void whoHasAnotherSecretOrNoneIsNoMemberWhereProofIsDemanded() throws Exception {
        assertTrue(talk(new Shared("other", false), new Shared("s", true), new Received())
                .messages
                .isEmpty());
        assertTrue(talk(new Shared("", false), new Shared("s", true), new Received())
                .messages
                .isEmpty());
        assertTrue(talk(PeerSecurity.NONE, new Shared("s", true), new Received())
                .messages
                .isEmpty());
    }

    /** During an upgrade, and while the secret is being given to one member after the other. */
    @Test
    void membersWithAndWithoutASecretWorkTogetherWhereNoneIsDemanded() throws Exception {
        assertEquals(
                N0,
                talk(PeerSecurity.NONE, new Shared("s", false), new Received())
                        .messages
                        .peek());
        assertEquals(
                N0,
                talk(new Shared("s", false), PeerSecurity.NONE, new Received())
                        .messages
                        .peek());
        assertEquals(
                N0,
                talk(new Shared("a", false), new Shared("b", false), new Received())
                        .messages
                        .peek());
    }

    /** Else whoever answers at a member's address reads the log, and can tell this member that it was removed. */
    @Test
    void nothingIsSentToWhomDoesNotProveItself() throws Exception {
        Received stranger = new Received();
        NettyTransport n1 = transport(N1, N0, 1, stranger, PeerSecurity.NONE);
        PeerListener listener = PeerListener.listen(InetSocketAddress.createUnresolved("127.0.0.1", 0), n1, loops);
        opened.add(listener);
        Received atN0 = new Received();
        NettyTransport n0 = transport(N0, N1, listener.port(), atN0, new Shared("s", true));
        long until = System.nanoTime() + Duration.ofMillis(500).toNanos();
        while (System.nanoTime() < until) {
            n0.send(N1, GREETING);
            Thread.onSpinWait();
        }
        assertTrue(stranger.messages.isEmpty() && atN0.welcomes.isEmpty());
    }
}
