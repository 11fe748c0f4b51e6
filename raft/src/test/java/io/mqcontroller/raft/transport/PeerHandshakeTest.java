package io.mqcontroller.raft.transport;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.raft.Challenge;
import io.mqcontroller.proto.raft.Hello;
import io.mqcontroller.proto.raft.HelloRefusal;
import io.mqcontroller.proto.raft.HelloReply;
import io.mqcontroller.proto.raft.PeerFrame;
import io.mqcontroller.raft.core.Bytes;
import io.mqcontroller.raft.core.Message;
import io.mqcontroller.raft.core.NodeId;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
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
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what a member with a secret stores and tells before a peer's proof. The peer is a socket that speaks as a released member does. */
class PeerHandshakeTest {
    private static final NodeId N0 = new NodeId("n0");
    private static final NodeId N1 = new NodeId("n1");
    private static final String SECRET = "of-the-members";
    private static final ByteString NONCE = ByteString.copyFromUtf8("nonce");
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final List<String> NAMES_OF_0_4_0 =
            List.of("membership", "dialler-proves-first", "records-4", "records-5", "records-6", "records-7");

    private final EventLoops loops = EventLoops.start("handshake-test", 1);
    private final Map<NodeId, Long> stores = new ConcurrentHashMap<>();
    private final Queue<Integer> received = new ConcurrentLinkedQueue<>();
    private final Queue<NodeId> welcomes = new ConcurrentLinkedQueue<>();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private ServerSocket addressOfN0;
    private int port;
    private NettyTransport n1;

    @BeforeEach
    void startMember() throws IOException {
        addressOfN0 = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        PeerSettings settings = new PeerSettings(
                "c",
                N1,
                "",
                new TreeMap<>(Map.of(N0, InetSocketAddress.createUnresolved("127.0.0.1", addressOfN0.getLocalPort()))),
                20_000,
                new Stores(),
                "0.8.0");
        n1 = new NettyTransport(settings, loops, new PeerSecurity() {
            @Override
            public Optional<String> secret() {
                return Optional.of(SECRET);
            }

            @Override
            public boolean demandsProof() {
                return true;
            }
        });
        n1.start(new Receiver());
        PeerListener listener = PeerListener.listen(InetSocketAddress.createUnresolved("127.0.0.1", 0), n1, loops);
        port = listener.port();
        opened.addAll(List.of(addressOfN0, listener, n1));
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
        loops.close();
    }

    @Test
    void theDiallingMemberProvesItselfBeforeItIsToldAnything() throws IOException {
        Wire peer = dial(hello("n0", 7));
        PeerFrame first = peer.read();
        assertTrue(first.hasChallenge());
        assertEquals(Map.of(), stores);

        PeerProof proof = proofOver(first.getChallenge().getChallenge());
        peer.write(proof.answer(Optional.of(SECRET)));
        assertTrue(proof.isRight(
                PeerProof.By.ACCEPTING, SECRET, peer.read().getHelloReply().getProof()));
        assertEquals(Map.of(N0, 7L), stores);
    }

    @Test
    void aWrongProofGetsNothingButTheRejection() throws IOException {
        Wire peer = dial(hello("n0", 7));
        peer.write(proofOver(peer.read().getChallenge().getChallenge()).answer(Optional.of("guessed")));
        assertOnlyTold("authentication failed", peer);
    }

    @Test
    void aMemberWithTheHandshakeOfAnOlderReleaseGetsNothingButTheUpgradePath() throws IOException {
        assertOnlyTold(
                "n0 runs an older release, but 0.7.0 or later is needed; first upgrade",
                dial(hello("n0", 7).clearCapabilities()));
    }

    @Test
    void aMemberThatStatesAnOlderVersionIsRejectedByIt() throws IOException {
        assertOnlyTold(
                "n0 runs 0.6.0, but", dial(hello("n0", 7).setNewestFormat(8).setSoftwareVersion("0.6.0")));
    }

    @Test
    void aMemberThatDoesNotReadTheOldestPeersFormatGetsNoMessages() throws IOException {
        n1.sendApplication(N0, Bytes.utf8("secret"));
        Wire accepted = answerAsN0(NAMES_OF_0_4_0);
        assertThrows(EOFException.class, accepted::read);
        assertEquals(List.of(), List.copyOf(welcomes));
        assertEquals(Map.of(), n1.formats());
    }

    @Test
    void suchAMemberCannotBeAdded() throws IOException {
        CompletableFuture<Transport.Identity> identity = n1.identityOf(N0, "127.0.0.1:" + addressOfN0.getLocalPort());
        answerAsN0(NAMES_OF_0_4_0);
        String message = assertThrows(ExecutionException.class, identity::get).getMessage();
        assertTrue(message.contains("n0 runs an older release, but 0.7.0 or later is needed"), message);
    }

    @Test
    void aMemberOf070AndThisOneAuthenticateToEachOtherInBothDirections() throws IOException {
        List<String> namesOf070 = new ArrayList<>(NAMES_OF_0_4_0);
        namesOf070.add("records-8");
        n1.greet();
        answerAsN0(namesOf070);
        await().atMost(PATIENCE).until(() -> welcomes.contains(N0));
        assertEquals(8, n1.commonFormat());

        Wire peer = dial(hello("n0", 7));
        peer.write(proofOver(peer.read().getChallenge().getChallenge()).answer(Optional.of(SECRET)));
        HelloReply reply = peer.read().getHelloReply();
        assertEquals("", reply.getRefusal());
        assertEquals(namesOf070, reply.getCapabilitiesList(), "a leader of 0.7.0 requires each of them");
        assertEquals(9, reply.getNewestFormat());
        assertEquals("0.8.0", reply.getSoftwareVersion());

        peer.write(application(1), application(1 << 20), application(2));
        await().atMost(PATIENCE).until(() -> received.size() == 3);
        assertEquals(List.of(1, 1 << 20, 2), List.copyOf(received));
        assertEquals(Map.of(N0, 7L), stores);
    }

    @Test
    void anImpostorCannotReplaceTheStoreOfAMember() throws IOException {
        stores.put(N0, 5L);
        Wire impostor = dial(hello("n0", 7).setReplacesLost(true));
        impostor.write(
                proofOver(impostor.read().getChallenge().getChallenge()).answer(Optional.of("guessed")),
                application(1));
        assertFalse(impostor.read().getHelloReply().getRefusal().isEmpty());
        assertEquals(Map.of(N0, 5L), stores);
        assertTrue(received.isEmpty());

        Wire member = dial(hello("n0", 7));
        member.write(proofOver(member.read().getChallenge().getChallenge()).answer(Optional.of(SECRET)));
        assertEquals(
                HelloRefusal.ANOTHER_STORE,
                member.read().getHelloReply().getRefusalKind(),
                "a member that lost its disk");
    }

    @Test
    void aLongFrameBeforeTheProofEndsTheConnection() throws IOException {
        Wire peer = dial(hello("n0", 7));
        peer.read();
        peer.out.writeInt(FrameFormat.MAX_FIRST_PAYLOAD_BYTES + 1);
        peer.out.writeInt(0);
        peer.out.flush();
        assertThrows(EOFException.class, peer::read);
    }

    private void assertOnlyTold(String rejection, Wire peer) throws IOException {
        HelloReply reply = peer.read().getHelloReply();
        assertTrue(reply.getRefusal().startsWith(rejection), reply.toString());
        assertEquals(
                HelloReply.getDefaultInstance(),
                reply.toBuilder().clearRefusal().clearProtocolVersion().build());
        assertEquals(Map.of(), stores);
    }

    /** Accepts this member's own connection to n0. */
    private Wire answerAsN0(List<String> capabilities) throws IOException {
        addressOfN0.setSoTimeout((int) PATIENCE.toMillis());
        Wire accepted = new Wire(addressOfN0.accept());
        Hello hello = accepted.read().getHello();
        assertTrue(hello.getCapabilitiesList().contains("dialler-proves-first"), "0.7.0 sends no challenge otherwise");
        PeerProof proof = new PeerProof("c", "n1", "n0", hello.getNonce(), NONCE);
        accepted.write(PeerFrame.newBuilder()
                .setChallenge(Challenge.newBuilder().setChallenge(NONCE))
                .build());
        assertTrue(proof.isRight(
                PeerProof.By.DIALLING, SECRET, accepted.read().getProof().getProof()));
        accepted.write(PeerFrame.newBuilder()
                .setHelloReply(HelloReply.newBuilder()
                        .setProtocolVersion(1)
                        .addAllCapabilities(capabilities)
                        .setChallenge(NONCE)
                        .setProof(proof.make(PeerProof.By.ACCEPTING, SECRET)))
                .build());
        return accepted;
    }

    private static PeerProof proofOver(ByteString challenge) {
        return new PeerProof("c", "n0", "n1", NONCE, challenge);
    }

    private static PeerFrame application(int bytes) {
        return PeerFrame.newBuilder()
                .setApplication(ByteString.copyFrom(new byte[bytes]))
                .build();
    }

    private static Hello.Builder hello(String id, long store) {
        return Hello.newBuilder()
                .setProtocolVersion(1)
                .setCluster("c")
                .setNodeId(id)
                .setWantedNodeId("n1")
                .setStoreNumber(store)
                .addCapabilities("dialler-proves-first")
                .setNonce(NONCE);
    }

    private Wire dial(Hello.Builder hello) throws IOException {
        Wire wire = new Wire(new Socket(InetAddress.getLoopbackAddress(), port));
        wire.write(PeerFrame.newBuilder().setHello(hello).build());
        return wire;
    }

    private final class Wire {
        private final DataInputStream in;
        private final DataOutputStream out;
        private boolean prefaced;

        Wire(Socket socket) throws IOException {
            opened.add(socket);
            socket.setSoTimeout((int) PATIENCE.toMillis());
            in = new DataInputStream(socket.getInputStream());
            out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            out.writeInt(FrameFormat.PEER_PREFACE);
        }

        void write(PeerFrame... frames) throws IOException {
            for (PeerFrame frame : frames) {
                CRC32C checksum = new CRC32C();
                checksum.update(frame.toByteArray());
                out.writeInt(frame.getSerializedSize());
                out.writeInt((int) checksum.getValue());
                frame.writeTo(out);
            }
            out.flush();
        }

        PeerFrame read() throws IOException {
            if (!prefaced) {
                prefaced = true;
                assertEquals(FrameFormat.PEER_PREFACE, in.readInt());
            }
            int length = in.readInt();
            in.readInt();
            return PeerFrame.parseFrom(in.readNBytes(length));
        }
    }

    private final class Stores implements PeerStores {
        @Override
        public long ownNumber() {
            return 1;
        }

        @Override
        public boolean ownReplacesLost() {
            return false;
        }

        @Override
        public long ownIncarnation() {
            return 42;
        }

        @Override
        public boolean isStoreOf(NodeId peer, long number, boolean replaces) {
            boolean passes = replaces || stores.getOrDefault(peer, number) == number;
            if (passes) {
                stores.put(peer, number);
            }
            return passes;
        }
    }

    private final class Receiver implements Transport.Receiver {
        @Override
        public void onMessage(NodeId from, Message message) {
            received.add(-1);
        }

        @Override
        public void onApplicationMessage(NodeId from, Bytes payload) {
            received.add(payload.size());
        }

        @Override
        public void onWelcome(NodeId peer) {
            welcomes.add(peer);
        }

        @Override
        public void onRefused(NodeId peer, Refusal refusal) {}
    }
}
