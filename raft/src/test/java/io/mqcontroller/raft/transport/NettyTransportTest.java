package io.mqcontroller.raft.transport;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.raft.HelloReply;
import io.mqcontroller.proto.raft.PeerFrame;
import io.mqcontroller.raft.LoggedText;
import io.mqcontroller.raft.codec.MessageCodec;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.EntryKind;
import io.mqcontroller.raft.core.LogPosition;
import io.mqcontroller.raft.core.Message;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.ProposalId;
import io.mqcontroller.raft.transport.PeerCalls.Failure;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

@Tag("extended")
class NettyTransportTest {
    private static final NodeId N0 = new NodeId("n0");
    private static final NodeId N1 = new NodeId("n1");
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final long SILENCE_MS = 2_000;
    private static final Message GREETING = new Message.TimeoutNow(1);

    private final EventLoops loops = EventLoops.start("transport-test", 2);
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private long silenceMs = SILENCE_MS;

    @BeforeEach
    void listenToTheLog() {
        lines.start();
        packageLogger().setLevel(Level.INFO);
        packageLogger().addAppender(lines);
    }

    @AfterEach
    void closeAll() throws Exception {
        packageLogger().setLevel(null);
        packageLogger().detachAppender(lines);
        for (int i = opened.size() - 1; i >= 0; i--) {
            opened.get(i).close();
        }
        loops.close();
    }

    private static Logger packageLogger() {
        return (Logger) LoggerFactory.getLogger("io.mqcontroller.raft.transport");
    }

    private record Received(NodeId from, Object what) {}

    /** One end of a connection: a transport, and what it received. */
    private final class End implements Transport.Receiver {
        private final NettyTransport transport;
        private final Queue<Received> received = new ConcurrentLinkedQueue<>();
        private final Queue<NodeId> welcomes = new ConcurrentLinkedQueue<>();
        private final Queue<NodeId> welcomesAfterLoss = new ConcurrentLinkedQueue<>();
        private final Queue<NodeId> gone = new ConcurrentLinkedQueue<>();
        private final Queue<Refusal> refusals = new ConcurrentLinkedQueue<>();

        End(String cluster, NodeId self, NodeId peer, int peerPort) {
            this(cluster, self, peer, peerPort, PeerStores.FORGETFUL);
        }

        End(String cluster, NodeId self, NodeId peer, int peerPort, PeerStores stores) {
            this(cluster, self, "", peer, peerPort, stores);
        }

        End(String cluster, NodeId self, String address, NodeId peer, int peerPort, PeerStores stores) {
            transport = new NettyTransport(
                    new PeerSettings(
                            cluster,
                            self,
                            address,
                            new TreeMap<>(Map.of(peer, InetSocketAddress.createUnresolved("127.0.0.1", peerPort))),
                            silenceMs,
                            stores,
                            "0.8.0"),
                    loops);
            transport.start(this);
            opened.add(transport);
        }

        PeerListener listen(int port) throws IOException {
            PeerListener listener =
                    PeerListener.listen(InetSocketAddress.createUnresolved("127.0.0.1", port), transport, loops);
            opened.add(listener);
            return listener;
        }

        List<Received> receivedBut(Message ignored) {
            return received.stream()
                    .filter(each -> !each.what().equals(ignored))
                    .toList();
        }

        @Override
        public void onMessage(NodeId from, Message message) {
            received.add(new Received(from, message));
        }

        @Override
        public void onApplicationMessage(NodeId from, Bytes payload) {
            received.add(new Received(from, payload));
        }

        @Override
        public void onWelcome(NodeId peer) {
            welcomes.add(peer);
        }

        @Override
        public void onWelcomeAfterLoss(NodeId peer) {
            welcomesAfterLoss.add(peer);
        }

        @Override
        public void onRefused(NodeId peer, Refusal refusal) {
            refusals.add(refusal);
        }

        @Override
        public void onGone(NodeId peer) {
            gone.add(peer);
        }
    }

    @Test
    void aConnectionShowsTheAddressesBehindTheNamesOfBothEnds() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        End n0 = new End("c", N0, "controller-0:9877", N1, freePort(), PeerStores.FORGETFUL);
        n0.transport.reach(new TreeMap<>(Map.of(N1, "localhost:" + n1.listen(0).port())));
        assertEquals(List.of("localhost"), n0.transport.hostsOf(N1));

        sendUntilReceived(n0, n1);
        await().atMost(PATIENCE).until(() -> n0.transport.hostsOf(N1), List.of("localhost", "127.0.0.1")::equals);
        assertEquals(List.of("controller-0", "127.0.0.1"), n0.transport.hostsOf(N0));
    }

    @Test
    void aProbeFindsThatAConnectedPeerAcceptsNoConnections() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        PeerListener listener = n1.listen(0);
        End n0 = new End("c", N0, N1, listener.port());
        sendUntilReceived(n0, n1);
        listener.close();
        await().atMost(PATIENCE).until(() -> {
            n0.transport.probe(N1, PATIENCE.toMillis());
            return n0.gone.contains(N1);
        });
    }

    @Test
    void messagesArriveInOrderWithTheirSender() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        End n0 = new End("c", N0, N1, n1.listen(0).port());
        // What is sent while a connection can't be made in time is lost, and here all must arrive.
        sendUntilReceived(n0, n1);
        List<Received> sent = new ArrayList<>();
        for (int i = 1; i <= 2_000; i++) {
            Message message = i % 3 == 0 ? append(i, 100) : new Message.VoteReply(i, true);
            n0.transport.send(N1, message);
            sent.add(new Received(N0, message));
            if (i % 100 == 0) {
                Bytes payload = Bytes.utf8("payload " + i);
                n0.transport.sendApplication(N1, payload);
                sent.add(new Received(N0, payload));
            }
        }
        await().atMost(PATIENCE).until(() -> n1.receivedBut(GREETING).size() == sent.size());
        assertEquals(sent, n1.receivedBut(GREETING));
    }

    @Test
    void aCallGetsItsResponseWithoutAConnectionInTheOtherDirection() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        End n0 = new End("c", N0, N1, n1.listen(0).port());
        assertEquals(Failure.UNREACHABLE, call(n0, "dials").get());
        await().atMost(PATIENCE).until(() -> n0.transport.responds(N1).orElse(false));
        assertEquals(Failure.REJECTED, call(n0, "no service yet").get());

        n1.transport.serve((from, request) -> CompletableFuture.completedFuture(
                ByteString.copyFrom(new byte[Integer.parseInt(request.toStringUtf8())])));

        int largest = PeerCalls.MAX_RESPONSE_BYTES;
        assertEquals(
                new PeerCalls.Response(ByteString.copyFrom(new byte[largest])),
                call(n0, Integer.toString(largest)).get());
        assertEquals(
                Failure.NO_RESPONSE, call(n0, Integer.toString(largest + 1)).get());
        assertEquals(Failure.NO_RESPONSE, call(n0, "the service throws").get());
        assertEquals(new PeerCalls.Response(ByteString.EMPTY), call(n0, "0").get());
        assertThrows(IllegalArgumentException.class, () -> call(n0, "x".repeat(PeerCalls.MAX_REQUEST_BYTES + 1)));
    }

    @Test
    void pendingCallsAreBoundedAndEndWithTheirTimeOrTheirConnection() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        PeerListener listener = n1.listen(0);
        End n0 = new End("c", N0, N1, listener.port());
        Queue<NodeId> callers = new ConcurrentLinkedQueue<>();
        n1.transport.serve((from, request) -> {
            callers.add(from);
            return new CompletableFuture<>();
        });
        sendUntilReceived(n0, n1);

        List<CompletableFuture<PeerCalls.Result>> pending = Stream.generate(() -> call(n0, "hangs"))
                .limit(PeerCalls.MAX_PENDING)
                .toList();
        assertEquals(Failure.REJECTED, call(n0, "one too many").get());
        await().atMost(PATIENCE).until(() -> callers.size() == pending.size());
        assertEquals(Set.of(N0), Set.copyOf(callers));

        n0.transport.redial();
        for (CompletableFuture<PeerCalls.Result> call : pending) {
            assertEquals(Failure.NO_RESPONSE, call.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        }
        await().atMost(PATIENCE).until(() -> n0.transport.responds(N1).orElse(false));
        assertEquals(
                Failure.NO_RESPONSE,
                n0.transport.call(N1, ByteString.EMPTY, 1).toCompletableFuture().get());

        listener.close();
        n1.transport.close();
        await().atMost(PATIENCE).until(() -> n0.transport.responds(N1).equals(Optional.of(false)));
    }

    @Test
    void aPeerOutsideTheConfigurationCannotCall() throws Exception {
        End n1 = new End("c", N1, new NodeId("another"), freePort());
        End n0 = new End("c", N0, N1, n1.listen(0).port());
        n1.transport.serve((from, request) -> CompletableFuture.completedFuture(request));
        sendUntilReceived(n0, n1);

        assertEquals(Failure.REJECTED, call(n0, "request").get());
    }

    @Test
    void aPeerOfTheOldestReleaseGetsNoCall() throws Exception {
        try (ServerSocket old = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            End n0 = new End("c", N0, N1, old.getLocalPort());
            n0.transport.greet();
            try (Socket dialled = old.accept()) {
                welcome(dialled);
                await().atMost(PATIENCE).until(() -> n0.transport.responds(N1).orElse(false));

                assertEquals(Failure.TOO_OLD, call(n0, "request").get());
            }
        }
    }

    private static CompletableFuture<PeerCalls.Result> call(End from, String request) {
        return from.transport
                .call(N1, ByteString.copyFromUtf8(request), 2 * PATIENCE.toMillis())
                .toCompletableFuture();
    }

    @Test
    void largeMessagesArriveWhole() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        End n0 = new End("c", N0, N1, n1.listen(0).port());
        Message large = append(1, 8 << 20);
        n0.transport.send(N1, large);
        await().atMost(PATIENCE).until(() -> !n1.received.isEmpty());
        assertEquals(new Received(N0, large), n1.received.peek());
        assertThrows(
                IllegalArgumentException.class,
                () -> n0.transport.sendApplication(N1, Bytes.wrap(new byte[FrameFormat.MAX_PAYLOAD_BYTES])));
    }

    @Test
    void aPeerThatComesLaterIsFoundAndOneLineIsLoggedMeanwhile() throws Exception {
        int port = freePort();
        End n0 = new End("c", N0, N1, port);
        for (int i = 0; i < 50; i++) {
            n0.transport.send(N1, new Message.TimeoutNow(i));
        }
        await().atMost(PATIENCE).until(() -> logged("event=peer_unreachable peer=n1") == 1);
        End n1 = new End("c", N1, N0, freePort());
        n1.listen(port);
        sendUntilReceived(n0, n1);
        await().atMost(PATIENCE).until(() -> logged("event=peer_connected peer=n1") == 1);
        assertEquals(1, logged("event=peer_unreachable peer=n1"));
    }

    @Test
    void aConnectionThatWasCutIsDialledAgain() throws Exception {
        int port = freePort();
        End n0 = new End("c", N0, N1, port);
        End first = new End("c", N1, N0, freePort());
        PeerListener listener = first.listen(port);
        sendUntilReceived(n0, first);
        listener.close();
        first.transport.close();
        await().atMost(PATIENCE).until(() -> logged("event=peer_unreachable peer=n1") >= 1);
        End second = new End("c", N1, N0, freePort());
        second.listen(port);
        sendUntilReceived(n0, second);
    }

    @Test
    void aMemberOfAnotherClusterIsRefusedOnBothSides() throws Exception {
        End n1 = new End("right", N1, N0, freePort());
        End n0 = new End("wrong", N0, N1, n1.listen(0).port());
        String reason = "n0 is a member of cluster wrong, and this is n1 of cluster right";
        sendUntilLogged(n0, "peer=n1", "cause=\"rejected by the peer: " + reason + "\"");
        await().atMost(PATIENCE).until(() -> logged("event=peer_refused", "reason=\"" + reason + "\"") == 1);
        assertTrue(n1.received.isEmpty());
    }

    @Test
    void aMemberThatIsReachedUnderAnothersAddressRefuses() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        End n0 = new End("c", N0, new NodeId("n2"), n1.listen(0).port());
        n0.transport.send(new NodeId("n2"), new Message.TimeoutNow(1));
        await().atMost(PATIENCE).until(() -> logged("this is member n1, and n0 wants n2") > 0);
        assertTrue(n1.received.isEmpty());
    }

    @Test
    void whoIsInNoConfigurationKnownHereIsHeardAndAnsweredAtItsAddress() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        NodeId unknown = new NodeId("n9");
        int n9Port = freePort();
        End n9 = new End("c", unknown, "127.0.0.1:" + n9Port, N1, n1.listen(0).port(), PeerStores.FORGETFUL);
        n9.listen(n9Port);
        sendUntilReceived(n9, n1);
        assertEquals(unknown, n1.received.peek().from());
        await().atMost(PATIENCE).until(() -> {
            n1.transport.send(unknown, GREETING);
            return !n9.received.isEmpty();
        });
    }

    @Test
    void whoWasRemovedIsToldSoAndHeardNoMore() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        End n0 = new End("c", N0, N1, n1.listen(0).port());
        sendUntilReceived(n0, n1);
        n1.transport.refuse(new TreeSet<>(List.of(N0)));
        await().atMost(PATIENCE).until(() -> {
            n0.transport.send(N1, GREETING);
            return n0.refusals.contains(Refusal.REMOVED);
        });
        n1.received.clear();
        n0.transport.send(N1, GREETING);
        sendUntilLogged(n0, "rejected by the peer: n0 was removed from cluster c; to come back it needs a new id");
        assertTrue(n1.received.isEmpty());
    }

    @Test
    void whoComesWithAnotherStoreIsRefused() throws Exception {
        Stores ofN1 = new Stores(1);
        End n1 = new End("c", N1, N0, freePort(), ofN1);
        int port = n1.listen(0).port();
        sendUntilReceived(new End("c", N0, N1, port, new Stores(7)), n1);
        sendUntilReceived(new End("c", N0, N1, port, new Stores(7)), n1);
        End wiped = new End("c", N0, N1, port, new Stores(8));
        await().atMost(PATIENCE).until(() -> {
            wiped.transport.greet();
            return wiped.refusals.contains(Refusal.ANOTHER_STORE);
        });
        Message ofWiped = new Message.TimeoutNow(8);
        await().atMost(PATIENCE).until(() -> {
            wiped.transport.send(N1, ofWiped);
            return logged("n0 has another store than the one that n1 has recorded") > 1;
        });
        assertTrue(n1.received.stream().noneMatch(each -> each.what().equals(ofWiped)));
        assertTrue(wiped.welcomes.isEmpty());
    }

    /** It may have met this member with another store before it lost its own. */
    @Test
    void welcomeOfAMemberThatHasForgottenTheStoresOfOthersIsToldApart() throws Exception {
        End n1 = new End("c", N1, N0, freePort(), new Stores(1, true));
        End n0 = new End("c", N0, N1, n1.listen(0).port(), new Stores(7));
        sendUntilReceived(n0, n1);
        assertTrue(n0.welcomes.isEmpty());
        assertEquals(N1, n0.welcomesAfterLoss.peek());
    }

    @Test
    void linksFollowTheConfiguration() throws Exception {
        NodeId n2 = new NodeId("n2");
        End n1 = new End("c", N1, N0, freePort());
        End second = new End("c", n2, N0, freePort());
        End n0 = new End("c", N0, N1, n1.listen(0).port());
        int secondPort = second.listen(0).port();
        sendUntilReceived(n0, n1);
        n0.transport.reach(new TreeMap<>(Map.of(N1, "", n2, "127.0.0.1:" + secondPort + ",broker.address:1")));
        await().atMost(PATIENCE).until(() -> {
            n0.transport.send(n2, GREETING);
            return !second.received.isEmpty();
        });
        n1.received.clear();
        sendUntilReceived(n0, n1);
        n0.transport.reach(new TreeMap<>(Map.of(N1, "")));
        assertEquals(1, logged("event=peer_link_closed peer=n2"));
        int moved = n1.listen(0).port();
        n0.transport.reach(new TreeMap<>(Map.of(N1, "127.0.0.1:" + moved)));
        n1.received.clear();
        sendUntilReceived(n0, n1);
        // The other end may have the message before this one has written its line.
        await().atMost(PATIENCE).until(() -> logged("event=peer_connected peer=n1 address=127.0.0.1:" + moved) == 1);
    }

    /** All machines may have got new addresses, and without a leader nobody can write them into the log. */
    @Test
    void aPeerThatHasMovedIsFoundAtTheAddressOfTheFile() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        End n0 = new End("c", N0, N1, n1.listen(0).port());
        n0.transport.reach(new TreeMap<>(Map.of(N1, "127.0.0.1:" + freePort())));
        sendUntilReceived(n0, n1);
        // Where one has moved, so have those that have not been reached yet.
        assertEquals(Set.of(N0, N1), n0.transport.moved());
        assertEquals(Set.of(N0, N1), n1.transport.moved());
    }

    @Test
    void theCommonFormatIsTheOldestPeersUntilEveryMemberHasStatedANewerOne() throws Exception {
        try (ServerSocket old = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            End n0 = new End("c", N0, N1, old.getLocalPort());
            n0.transport.greet();
            try (Socket dialled = old.accept()) {
                welcome(dialled);
                await().atMost(PATIENCE).until(() -> n0.welcomes.contains(N1));
                assertEquals(Map.of(N1, 8), n0.transport.formats());
                assertEquals(8, n0.transport.commonFormat());
            }
        }
        End n1 = new End("c", N1, N0, freePort());
        End n0 = new End("c", N0, N1, n1.listen(0).port());
        assertEquals(Map.of(), n0.transport.formats());
        assertEquals(8, n0.transport.commonFormat(), "before an answer");
        sendUntilReceived(n0, n1);
        assertEquals(Map.of(N1, 9), n0.transport.formats());
        assertEquals(9, n0.transport.commonFormat());
    }

    @Test
    void aMemberThatIsDownCountsAsTheOldestPeerBecauseItMayReturnRolledBack() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        PeerListener listener = n1.listen(0);
        End n0 = new End("c", N0, N1, listener.port());
        sendUntilReceived(n0, n1);
        assertEquals(9, n0.transport.commonFormat());

        listener.close();
        n1.transport.close();

        await().atMost(PATIENCE).until(() -> n0.transport.commonFormat() == 8);
        assertEquals(Map.of(N1, 9), n0.transport.formats(), "reports keep what it has stated");
    }

    @Test
    void whoIsToBecomeAMemberIsAskedForItsStore() throws Exception {
        NodeId n5 = new NodeId("n5");
        End joining = new End("c", n5, N0, freePort(), new Stores(42));
        End n0 = new End("c", N0, N1, freePort(), new Stores(1));
        String address = "127.0.0.1:" + joining.listen(0).port();
        assertEquals(
                new Transport.Identity(42, 9),
                n0.transport.identityOf(n5, address).get(20, TimeUnit.SECONDS));
        for (String wrong : List.of(address + "0", "nowhere", "127.0.0.1:" + freePort())) {
            ExecutionException failed = assertThrows(
                    ExecutionException.class,
                    () -> n0.transport.identityOf(n5, wrong).get(20, TimeUnit.SECONDS));
            String forOperators = failed.getCause().getMessage();
            assertFalse(forOperators.contains("Exception"), forOperators);
        }
        ExecutionException other = assertThrows(
                ExecutionException.class,
                () -> n0.transport.identityOf(new NodeId("n6"), address).get(20, TimeUnit.SECONDS));
        assertTrue(other.getMessage().contains("this is member n5, and n0 wants n6"), other.getMessage());
    }

    /** Remembers stores in memory. */
    private static final class Stores implements PeerStores {
        private final long own;
        private final boolean replacesLost;
        private final Map<NodeId, Long> known = new ConcurrentHashMap<>();

        Stores(long own) {
            this(own, false);
        }

        Stores(long own, boolean replacesLost) {
            this.own = own;
            this.replacesLost = replacesLost;
        }

        @Override
        public long ownNumber() {
            return own;
        }

        @Override
        public boolean ownReplacesLost() {
            return replacesLost;
        }

        @Override
        public long ownIncarnation() {
            return own;
        }

        @Override
        public boolean isStoreOf(NodeId peer, long number, boolean replaces) {
            return known.computeIfAbsent(peer, first -> number) == number;
        }
    }

    /** Who keeps quiet about its store could pass for any member. */
    @Test
    void aMemberThatNamesNoStoreIsRefusedWhereStoresAreRemembered() throws Exception {
        End n1 = new End("c", N1, N0, freePort(), new Stores(7));
        String address = "127.0.0.1:" + n1.listen(0).port();
        End n0 = new End("c", N0, N1, freePort(), new Stores(0));
        ExecutionException refused = assertThrows(
                ExecutionException.class,
                () -> n0.transport.identityOf(N1, address).get(20, TimeUnit.SECONDS));
        assertTrue(refused.getMessage().contains("does not identify its store"), refused.getMessage());
    }

    @Test
    void garbageClosesItsConnectionAndHurtsNobodyElse() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        int port = n1.listen(0).port();
        End n0 = new End("c", N0, N1, port);
        sendUntilReceived(n0, n1);
        try (Socket garbage = new Socket(InetAddress.getLoopbackAddress(), port)) {
            garbage.setSoTimeout((int) PATIENCE.toMillis());
            DataOutputStream out = new DataOutputStream(garbage.getOutputStream());
            out.writeInt(FrameFormat.PEER_PREFACE);
            out.writeInt(Integer.MAX_VALUE);
            out.writeInt(0);
            out.flush();
            assertEquals(-1, garbage.getInputStream().read());
        }
        assertEquals(1, logged("this one claims 2147483647"));
        n1.received.clear();
        sendUntilReceived(n0, n1);
    }

    @Test
    void aPeerThatAnswersNothingAnyMoreIsGivenUp() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            End n0 = new End("c", N0, N1, silent.getLocalPort());
            sendUntilLogged(n0, "the peer has not responded for more than 2000 ms");
        }
    }

    @Test
    void aConnectionThatSaysNothingIsClosed() throws Exception {
        End n1 = new End("c", N1, N0, freePort());
        try (Socket mute =
                new Socket(InetAddress.getLoopbackAddress(), n1.listen(0).port())) {
            mute.setSoTimeout((int) PATIENCE.toMillis());
            assertEquals(-1, mute.getInputStream().read());
        }
    }

    @Test
    void aSilentPeerIsGivenUpAlthoughItsQueueIsFull() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            End n0 = new End("c", N0, N1, silent.getLocalPort());
            Message large = append(1, 1 << 20);
            for (int i = 0; i < 2_000; i++) {
                n0.transport.send(N1, large);
            }
            sendUntilLogged(n0, "the peer has not responded");
        }
    }

    @Test
    void atMost32MiBWaitForAPeerThatDoesNotAnswerTheHello() throws Exception {
        // Giving up the peer would release the messages too.
        silenceMs = 10 * PATIENCE.toMillis();
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            End n0 = new End("c", N0, N1, silent.getLocalPort());
            List<WeakReference<Message>> sent = new ArrayList<>();
            for (int i = 1; i <= 64; i++) {
                Message large = append(i, 1 << 20);
                sent.add(new WeakReference<>(large));
                n0.transport.send(N1, large);
            }
            await().atMost(PATIENCE).untilAsserted(() -> {
                System.gc();
                long kept =
                        sent.stream().filter(message -> !message.refersTo(null)).count();
                assertTrue(kept > 0 && kept <= 32, kept + " MiB are kept");
            });
        }
    }

    @Test
    void entriesForAPeerThatStopsReadingAreDroppedButUrgentMessagesAreNot() throws Exception {
        silenceMs = 10 * PATIENCE.toMillis();
        try (ServerSocket stalled = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            End n0 = new End("c", N0, N1, stalled.getLocalPort());
            n0.transport.greet();
            try (Socket dialled = stalled.accept()) {
                welcome(dialled);
                await().atMost(PATIENCE).until(() -> n0.welcomes.contains(N1));
                Message large = append(1, 1 << 20);
                for (int i = 0; i < 96; i++) {
                    n0.transport.send(N1, large);
                    // The queue stays empty, so that only the limit of the connection's buffer drops messages.
                    loops.group().forEach(loop -> loop.submit(() -> {}).syncUninterruptibly());
                }
                n0.transport.send(N1, GREETING);
                long kept = bytesUpTo(GREETING, dialled) >> 20;
                assertTrue(kept >= 16 && kept <= 64, kept + " MiB were kept; expected 16 and the sockets' buffers");
            }
        }
    }

    private static long bytesUpTo(Message last, Socket dialled) throws IOException {
        dialled.setSoTimeout((int) PATIENCE.toMillis());
        DataInputStream in = new DataInputStream(dialled.getInputStream());
        assertEquals(FrameFormat.PEER_PREFACE, in.readInt());
        long bytes = 0;
        PeerFrame frame;
        do {
            int length = in.readInt();
            in.skipNBytes(Integer.BYTES);
            frame = PeerFrame.parseFrom(in.readNBytes(length));
            bytes += length;
        } while (!frame.equals(MessageCodec.encode(last)));
        return bytes;
    }

    /** Answers the hello as 0.7.0 does. */
    private static void welcome(Socket dialled) throws IOException {
        byte[] reply = PeerFrame.newBuilder()
                .setHelloReply(HelloReply.newBuilder().setProtocolVersion(1).addCapabilities("records-8"))
                .build()
                .toByteArray();
        CRC32C checksum = new CRC32C();
        checksum.update(reply);
        DataOutputStream out = new DataOutputStream(dialled.getOutputStream());
        out.writeInt(FrameFormat.PEER_PREFACE);
        out.writeInt(reply.length);
        out.writeInt((int) checksum.getValue());
        out.write(reply);
        out.flush();
    }

    private static Message append(long index, int bytes) {
        Entry entry = Entry.create(
                0, new LogPosition(1, index), EntryKind.COMMAND, new ProposalId(1, index), Bytes.wrap(new byte[bytes]));
        return new Message.AppendEntries(1, LogPosition.ZERO, 0, List.of(entry), 0, 0);
    }

    private void sendUntilReceived(End from, End to) {
        await().atMost(PATIENCE).until(() -> {
            from.transport.send(N1, GREETING);
            return !to.received.isEmpty();
        });
    }

    private void sendUntilLogged(End from, String... parts) {
        await().atMost(PATIENCE).until(() -> {
            from.transport.send(N1, GREETING);
            return logged(parts) > 0;
        });
    }

    private long logged(String... parts) {
        return List.copyOf(lines.list).stream()
                .filter(line -> Stream.of(parts).allMatch(LoggedText.of(line)::contains))
                .count();
    }

    private static int freePort() throws IOException {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return probe.getLocalPort();
        }
    }
}
