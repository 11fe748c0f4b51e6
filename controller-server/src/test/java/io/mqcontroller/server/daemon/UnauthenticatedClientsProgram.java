package io.mqcontroller.server.daemon;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Message;
import io.mqcontroller.proto.controller.ApplyBrokerIdRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClusterRequest;
import io.mqcontroller.proto.controller.ConfigRequest;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.HeartbeatRequest;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StateHashRequest;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.raft.Hello;
import io.mqcontroller.proto.raft.HelloReply;
import io.mqcontroller.proto.raft.PeerFrame;
import io.mqcontroller.proto.raft.Proof;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.log.RocksLogStore;
import io.mqcontroller.raft.log.StoreOwner;
import io.mqcontroller.server.remoting.Frames;
import io.mqcontroller.wire.MalformedFrameException;
import io.mqcontroller.wire.remoting.Answer;
import io.mqcontroller.wire.remoting.Field;
import io.mqcontroller.wire.remoting.FrameReader;
import io.mqcontroller.wire.remoting.FrameWriter;
import io.mqcontroller.wire.remoting.HeaderType;
import io.mqcontroller.wire.remoting.IncomingFrame;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Starts three controllers that require authentication, sends them generated messages of every type without credentials, and checks
 * that nothing was changed or revealed. Arguments: a directory, a seed, and the number of rounds.
 */
final class UnauthenticatedClientsProgram {
    private static final int NO_PERMISSION = 16;
    private static final int FLOOD_CONNECTIONS = 1_500;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Path folder;
    private final TestDaemons daemons;
    private final Random random;
    private final GeneratedMessages messages;

    private UnauthenticatedClientsProgram(Path folder, TestDaemons daemons, long seed) {
        this.folder = folder;
        this.daemons = daemons;
        random = new Random(seed);
        messages = new GeneratedMessages(random);
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        try (TestDaemons daemons = new TestDaemons(
                folder,
                3,
                "authenticationEnabled=force",
                "innerClientAuthenticationCredentials={\"accessKey\":\"inner\",\"secretKey\":\"of-the-brokers\"}",
                "initAuthenticationUser={\"username\":\"admin\",\"password\":\"of-the-admin\"}")) {
            new UnauthenticatedClientsProgram(folder, daemons, Long.parseLong(arguments[1]))
                    .run(Integer.parseInt(arguments[2]));
        }
    }

    private void run(int rounds) throws Exception {
        await().atMost(PATIENCE).until(this::groupIsCreated);
        await().atMost(PATIENCE).until(() -> states().stream().distinct().count() == 1);
        List<String> before = states();
        for (int round = 0; round < rounds; round++) {
            for (int node = 0; node < 3; node++) {
                asPeer(node);
                asAgentOrTool(daemons.ports.get(node));
                asRocketMq(daemons.ports.get(node));
                asBrowser(daemons.httpPorts.get(node));
            }
        }
        withLongNames(daemons.ports.get(0));
        withUnfinishedFrames(daemons.ports.get(0));
        withManyHeaders(daemons.httpPorts.get(0));
        assertEquals(before, states());
        assertEquals(List.of(), daemons.faults);
        assertStoresKnowOnlyEachOther();
    }

    private boolean groupIsCreated() throws IOException {
        for (int port : daemons.ports) {
            try (RawClient broker = RawClient.as(port, "inner", "of-the-brokers")) {
                ApplyBrokerIdRequest.Builder apply = ApplyBrokerIdRequest.newBuilder()
                        .setGroup(GroupName.newBuilder().setCluster("C").setBrokerName("a"))
                        .setBrokerId(1)
                        .setRegisterCheckCode("127.0.0.1:1;1");
                if (broker.codeOf(ClientFrame.newBuilder().setApplyBrokerId(apply)) == StatusCode.OK) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Of each controller: the hash of the replicated state, the members, and the settings that can change. */
    private List<String> states() throws IOException {
        List<String> states = new ArrayList<>();
        for (int port : daemons.ports) {
            try (RawClient admin = RawClient.as(port, "admin", "of-the-admin")) {
                var state = ask(admin, OperatorRequest.newBuilder().setStateHash(StateHashRequest.getDefaultInstance()))
                        .getStateHash();
                var settings = ask(admin, OperatorRequest.newBuilder().setConfig(ConfigRequest.getDefaultInstance()))
                        .getConfig()
                        .getValuesList()
                        .stream()
                        .filter(value ->
                                !value.getKey().matches("controllerDLegerSelfId|controllerStorePath|httpListenPort"))
                        .toList();
                var members = admin.call(ClientFrame.newBuilder().setCluster(ClusterRequest.getDefaultInstance()))
                        .getCluster();
                states.add(state.getGroups() + " "
                        + HexFormat.of().formatHex(state.getHash().toByteArray()) + members + settings);
            }
        }
        return states;
    }

    private static OperatorReply ask(RawClient admin, OperatorRequest.Builder request) throws IOException {
        ServerFrame answer = admin.call(ClientFrame.newBuilder().setOperator(request));
        assertEquals(StatusCode.OK, answer.getStatus().getCode(), answer.toString());
        return answer.getOperator();
    }

    /** Each kind of frame, first on a connection or behind a hello that is right but for the proof. */
    private void asPeer(int node) throws IOException {
        for (Message frame : messages.ofEachKind(PeerFrame.getDefaultInstance())) {
            try (RawClient peer = new RawClient(daemons.ports.get(node))) {
                peer.writeInt(FrameFormat.PEER_PREFACE);
                Hello.Builder hello = ((Hello) messages.fill(Hello.newBuilder()))
                        .toBuilder()
                                .setProtocolVersion(1)
                                .setNewestFormat(random.nextInt(7, 11))
                                .setCluster("test")
                                .setWantedNodeId("n" + node);
                peer.writeFrame(
                        random.nextInt(4) == 0
                                ? frame
                                : PeerFrame.newBuilder().setHello(hello).build());
                peer.in().readInt();
                PeerFrame answer = PeerFrame.parseFrom(peer.readFrame());
                if (answer.hasChallenge()) {
                    peer.writeFrame(frame);
                    if (((PeerFrame) frame).hasPing()) {
                        peer.writeFrame(PeerFrame.newBuilder()
                                .setProof(Proof.getDefaultInstance())
                                .build());
                    }
                    answer = PeerFrame.parseFrom(peer.readFrame());
                }
                HelloReply reply = answer.getHelloReply();
                assertFalse(reply.getRefusal().isEmpty(), answer.toString());
                assertEquals(
                        HelloReply.getDefaultInstance(),
                        reply.toBuilder().clearRefusal().clearProtocolVersion().build());
            }
        }
    }

    private void asAgentOrTool(int port) throws IOException {
        for (Message request : messages.ofEachKind(ClientFrame.getDefaultInstance())) {
            NodeKind kind = messages.oneOf(List.of(NodeKind.AGENT, NodeKind.TOOL));
            try (RawClient client = RawClient.greet(port, kind)) {
                assertEquals("", client.hello().getHello().getSoftwareVersion());
                assertTrue(kind == NodeKind.AGENT || !client.hello().hasLeader());
                ServerFrame answer = client.call(((ClientFrame) request).toBuilder());
                StatusCode expected =
                        ((ClientFrame) request).hasHello() ? StatusCode.BAD_REQUEST : StatusCode.NO_PERMISSION;
                assertEquals(expected, answer.getStatus().getCode(), request.toString());
                assertEquals(
                        ServerFrame.getDefaultInstance(),
                        answer.toBuilder().clearStatus().clearRequestId().build());
            }
        }
    }

    private void asRocketMq(int port) throws IOException {
        for (int code : IntStream.concat(IntStream.of(0, 904, 19_001), IntStream.rangeClosed(1001, 1018))
                .toArray()) {
            Answer request =
                    Answer.of(code, "").withBody("enableElectUncleanMaster=true".getBytes(StandardCharsets.UTF_8));
            Map<Field, String> right =
                    Map.of(Field.CLUSTER_NAME, "C", Field.BROKER_NAME, "a", Field.ACCESS_KEY, "admin");
            for (Field field : Field.values()) {
                if (random.nextInt(4) > 0) {
                    request.with(
                            field.wireName(), random.nextBoolean() ? right.getOrDefault(field, "1") : messages.text());
                }
            }
            try (RawClient client = new RawClient(port)) {
                assertRejected(client, request);
            }
        }
    }

    private void assertRejected(RawClient client, Answer request) throws IOException {
        HeaderType type = messages.oneOf(List.of(HeaderType.values()));
        client.write(ByteBufUtil.getBytes(FrameWriter.write(Frames.UNTRACKED, type, request, 1, FrameWriter.REQUEST)));
        int length = client.in().readInt();
        byte[] frame = ByteBuffer.allocate(4 + length)
                .putInt(length)
                .put(client.in().readNBytes(length))
                .array();
        try {
            IncomingFrame answer = new FrameReader().read(Unpooled.wrappedBuffer(frame), FrameReader.MAX_FRAME_BYTES);
            assertEquals(NO_PERMISSION, answer.code());
            assertFalse(answer.body().isReadable() || Stream.of(Field.values()).anyMatch(answer::has));
        } catch (MalformedFrameException e) {
            throw new AssertionError(e);
        }
    }

    private void asBrowser(int port) throws IOException {
        for (String call : List.of(
                "state", "group", "places", "switch-over", "drain", "undrain", "elect", "pause", "resume", "session")) {
            String body = "{\"cluster\":\"C\",\"name\":\"a\",\"group\":\"a\",\"replica\":1,\"password\":\""
                    + random.nextLong() + "\"}";
            String method = call.equals("session") ? "POST" : messages.oneOf(List.of("GET", "POST"));
            try (RawClient browser = new RawClient(port)) {
                browser.write((method + " /api/v1/" + call
                                + "?cluster=C&group=a HTTP/1.1\r\nHost: 127.0.0.1\r\nOrigin: http://127.0.0.1\r\n"
                                + "Content-Type: application/json\r\nConnection: close\r\nContent-Length: "
                                + body.length() + "\r\n\r\n" + body)
                        .getBytes(StandardCharsets.UTF_8));
                String answer = new String(browser.in().readAllBytes(), StandardCharsets.UTF_8);
                assertTrue(answer.startsWith(call.equals("session") ? "HTTP/1.1 403" : "HTTP/1.1 401"), answer);
            }
        }
    }

    /** Together more than the heap, if any of them were kept. */
    private void withLongNames(int port) throws IOException {
        for (int i = 0; i < 1_200; i += 40) {
            try (RawClient agent = RawClient.greet(port, NodeKind.AGENT);
                    RawClient broker = new RawClient(port)) {
                for (int n = i; n < i + 40; n++) {
                    String name = n + "x".repeat(60_000);
                    assertEquals(StatusCode.NO_PERMISSION, agent.prove(name, "guessed"));
                    HeartbeatRequest.Builder heartbeat = HeartbeatRequest.newBuilder()
                            .setGroup(GroupName.newBuilder().setBrokerName(name));
                    assertEquals(
                            StatusCode.NO_PERMISSION,
                            agent.codeOf(ClientFrame.newBuilder().setHeartbeat(heartbeat)));
                    assertRejected(
                            broker,
                            Answer.of(904, "")
                                    .with("brokerAddr", name.substring(0, 4_000))
                                    .with("AccessKey", name.substring(0, 4_000)));
                }
            }
        }
    }

    private void withUnfinishedFrames(int port) throws IOException {
        byte[] unfinished = ByteBuffer.allocate(60_000)
                .putInt(FrameFormat.PEER_PREFACE)
                .putInt(65_000)
                .array();
        flood(port, FLOOD_CONNECTIONS, unfinished);
    }

    private void withManyHeaders(int port) throws IOException {
        flood(port, 250, ("GET / HTTP/1.1\r\n" + "a:\r\n".repeat(4_000)).getBytes(StandardCharsets.UTF_8));
    }

    /** Operators are served while the connections are open. */
    private void flood(int port, int connections, byte[] bytes) throws IOException {
        List<RawClient> open = new ArrayList<>();
        try {
            for (int i = 0; i < connections; i++) {
                open.add(new RawClient(port));
                open.get(i).write(bytes);
            }
            await().atMost(PATIENCE)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> states().size() == 3);
        } finally {
            for (RawClient client : open) {
                client.close();
            }
        }
    }

    private void assertStoresKnowOnlyEachOther() throws IOException {
        Map<NodeId, Long> own = new TreeMap<>();
        List<Map<NodeId, Long>> recorded = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            daemons.stop(node);
            NodeId id = new NodeId("n" + node);
            try (RocksLogStore store =
                    RocksLogStore.open(folder.resolve("store-" + node + "/raft"), new StoreOwner("test", id))) {
                own.put(id, store.knownStores().ownNumber());
                recorded.add(store.knownStores().members());
            }
        }
        recorded.forEach(numbers -> assertTrue(
                numbers.size() == 2 && own.entrySet().containsAll(numbers.entrySet()), numbers + " of " + own));
    }
}
