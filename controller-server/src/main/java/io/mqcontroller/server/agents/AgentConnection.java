package io.mqcontroller.server.agents;

import com.google.protobuf.ByteString;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.config.AccessSettings.Demand;
import io.mqcontroller.controller.state.Limits;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClientHello;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.HeartbeatReply;
import io.mqcontroller.proto.controller.LeaderHint;
import io.mqcontroller.proto.controller.LostCalls;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.RelayedRequest;
import io.mqcontroller.proto.controller.RelayedResponse;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.frame.FrameWriter;
import io.mqcontroller.proto.frame.SecretProof;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.server.access.AccessControl;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.access.ConnectionOrigin;
import io.mqcontroller.server.access.Right;
import io.mqcontroller.server.messages.AgentAnswers;
import io.mqcontroller.server.messages.AgentRequests;
import io.mqcontroller.server.messages.Replies;
import io.mqcontroller.server.port.ClientText;
import io.mqcontroller.server.port.FrameHandler;
import io.mqcontroller.server.port.ServedConnection;
import io.mqcontroller.shared.net.AddressRanges;
import io.mqcontroller.wire.CloseReason;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the requests of one agent or tool, beginning with its hello, and pushes changes of its group to it. */
final class AgentConnection implements FrameHandler<ClientFrame> {
    private static final Logger LOG = LoggerFactory.getLogger(AgentConnection.class);

    /** Operators ask for all groups or events at once, which may take megabytes, and wait for each answer. */
    private static final int OPERATOR_WEIGHT = 32;

    private static final int MAX_VERSION_CHARS = 64;

    private static final AddressRanges EVERY_HOST = AddressRanges.parse(List.of("0.0.0.0/0", "::/0"));

    private final ConnectionId id;
    private final AgentRouter router;
    private final AgentConnections connections;
    private final AgentObserver observer;
    private final Map<Long, CompletableFuture<RelayedResponse>> relayed = new ConcurrentHashMap<>();
    private final AtomicLong lastRelayId = new AtomicLong();
    private volatile boolean closed;
    /** Names the replica of the first permitted heartbeat; empty before it. */
    private volatile String replica = "";

    private ServedConnection<ClientFrame> connection;
    /** Null before the hello. */
    private AgentRequests requests;

    private ConnectionOrigin origin;
    private ClientHello hello;
    private ByteString challenge = ByteString.EMPTY;
    private Caller caller;

    private BooleanSupplier session = () -> true;
    private LeaderHint leaderAtHello = LeaderHint.getDefaultInstance();
    private AddressRanges toldRanges = AddressRanges.NONE;
    private Configuration toldMembers = Configuration.NONE;
    private boolean ofAgent;
    /** The client has authenticated, or does not have to: it is told the leader, and gets pushes. */
    private boolean admitted;
    /** The client was sent NOT_LEADER, so it leaves although it is healthy. This controller may lead by then, or may still lead. */
    private boolean redirected;

    /** @param caller who has connected, as far as that tells */
    AgentConnection(
            ConnectionId id, Caller caller, AgentRouter router, AgentConnections connections, AgentObserver observer) {
        this.caller = caller;
        this.id = id;
        this.router = router;
        this.connections = connections;
        this.observer = observer;
    }

    @Override
    public void onOpened(ServedConnection<ClientFrame> opened) {
        connection = opened;
        connection.write(allocator -> FrameWriter.preface(allocator, FrameFormat.CLIENT_PREFACE));
    }

    @Override
    public long throttleMs(ClientFrame frame) {
        return requests != null && frame.hasProof()
                ? router.access().throttleMs(caller, frame.getProof().getName())
                : 0;
    }

    @Override
    public boolean serve(ClientFrame frame) {
        if (frame.hasRelayed() && hasRelayed()) {
            onResponse(frame.getRelayed());
        } else if (requests != null) {
            serveRequest(frame);
        } else if (frame.hasHello()) {
            greet(frame);
        } else {
            connection.cut(CloseReason.NO_HELLO, "it begins with " + frame.getKindCase());
        }
        return admitted;
    }

    @Override
    public CloseReason reasonWithoutRequest() {
        return CloseReason.NO_HELLO;
    }

    @Override
    public void onClosed() {
        closed = true;
        relayed.values().forEach(response -> response.completeExceptionally(new ClosedChannelException()));
        connections.remove(id);
        router.connectionClosed(id, caller, redirected);
    }

    boolean isOfAgent() {
        return ofAgent;
    }

    /** Version of the other side. Known once it has said hello. */
    String version() {
        return hello.getSoftwareVersion();
    }

    /** Names the agent's replica, or its address if it has sent no heartbeat to this controller. */
    String caller() {
        return replica.isEmpty() ? caller.toString() : replica;
    }

    /** Sends an operator's request to the agent. Only this connection can respond to it. Any thread. */
    CompletableFuture<RelayedResponse> relay(RelayedRequest request) {
        long relayId = lastRelayId.incrementAndGet();
        CompletableFuture<RelayedResponse> response = new CompletableFuture<>();
        relayed.put(relayId, response);
        response.whenComplete((done, failure) -> relayed.remove(relayId));
        if (closed) {
            response.completeExceptionally(new ClosedChannelException());
        } else {
            push(() -> ServerFrame.newBuilder().setRelayed(request.toBuilder().setRelayId(relayId)));
        }
        return response;
    }

    /** Whether a response can arrive, also a late one. */
    boolean hasRelayed() {
        return lastRelayId.get() > 0;
    }

    private void onResponse(RelayedResponse response) {
        CompletableFuture<RelayedResponse> waiting = relayed.get(response.getRelayId());
        if (isRevoked()) {
            closeAsRevoked();
        } else if (waiting != null) {
            waiting.complete(response);
        }
    }

    /** Sends the group as it is now. Any thread. */
    void push(RoleView view) {
        push(() -> ServerFrame.newBuilder().setChanged(AgentAnswers.of(view)));
    }

    /** Any thread. */
    void push(LostCalls calls) {
        push(() -> ServerFrame.newBuilder().setLostCalls(calls));
    }

    /** Tells an agent which controller leads now; tools don't need it. Any thread. */
    void pushLeader(NodeId leader) {
        if (ofAgent) {
            push(() -> ServerFrame.newBuilder().setLeader(router.hint(leader)));
        }
    }

    private void push(Supplier<ServerFrame.Builder> frame) {
        connection.send(() -> {
            if (isRevoked()) {
                closeAsRevoked();
            } else {
                write(frame.get().build());
            }
        });
    }

    private boolean isRevoked() {
        return !session.getAsBoolean() && router.access().enforcement().isEnabled();
    }

    private void closeAsRevoked() {
        connection.cut(CloseReason.USER_REVOKED, "its user was removed or changed");
    }

    private void greet(ClientFrame frame) {
        boolean known =
                !router.access().enforcement().isEnabled() || caller.role().isPresent();
        ofAgent = frame.getHello().getKind() == NodeKind.AGENT;
        challenge = SecretProof.random();
        ServerFrame.Builder answer = router.hello(frame.getHello(), challenge);
        StatusCode code = answer.getStatus().getCode();
        observer.onRequest(ClientFrame.KindCase.HELLO, code);
        // Agents decide by this answer whether they stay with this controller, before their proof is answered.
        if (known || ofAgent) {
            leaderAtHello = router.leader();
            answer.setLeader(leaderAtHello);
        }
        if (!known) {
            answer.getHelloBuilder().clearSoftwareVersion();
        }
        write(answer.setRequestId(frame.getRequestId()).build());
        if (code != StatusCode.OK) {
            connection.cut(CloseReason.REFUSED_HELLO, answer.getStatus().getMessage());
            return;
        }
        hello = ClientHello.newBuilder()
                .setKind(frame.getHello().getKind())
                .setSoftwareVersion(ClientText.cut(frame.getHello().getSoftwareVersion(), MAX_VERSION_CHARS))
                .build();
        requests = router.requestsOf(id, hello, caller);
        origin = new ConnectionOrigin(router.access(), caller, frame.getHello().getReplicaSecret());
        if (known) {
            admit();
        }
    }

    private void admit() {
        admitted = true;
        router.connected(hello, caller);
        connections.add(id, this);
        LeaderHint leader = router.leader();
        if (ofAgent && !leader.getNodeId().isEmpty() && !leader.equals(leaderAtHello)) {
            // The push of this change has missed the connection.
            push(() -> ServerFrame.newBuilder().setLeader(leader));
        }
    }

    private void serveRequest(ClientFrame frame) {
        int weight = frame.hasOperator() ? OPERATOR_WEIGHT : 1;
        connection.beginRequest(weight);
        // As in RocketMQ's protocol, a broker's certificate decides. Its secret may be one that only its group knows.
        if (frame.hasProof() && !(ofAgent && caller.isCertifiedBroker())) {
            caller = router.proved(caller, frame.getProof(), challenge);
            session = router.access().sessionOf(caller);
            requests = router.requestsOf(id, hello, caller);
        }
        if (!session.getAsBoolean()) {
            caller = caller.because("the user of this connection was removed or changed");
            requests = router.requestsOf(id, hello, caller);
        }
        requests.setOrigin(origin.of(ClientRights.callerOf(frame, caller)));
        boolean permitted =
                router.serve(frame, requests, caller, maker -> connection.answer(weight, () -> complete(frame, maker)));
        if (permitted && frame.hasHeartbeat() && replica.isEmpty()) {
            GroupName group = frame.getHeartbeat().getGroup();
            replica = ClientText.cut(group.getCluster() + "/" + group.getBrokerName(), Limits.MAX_TEXT_LENGTH)
                    + " replica " + frame.getHeartbeat().getBrokerId();
        }
        if (isRevoked()) {
            closeAsRevoked();
        } else if (!admitted && permitted && (frame.hasProof() || ClientRights.of(frame) != Right.NONE)) {
            admit();
        }
    }

    /** Every accepted heartbeat gets the list. It is no secret in protected mode, where any host can create a group. */
    private void addTrustedRanges(HeartbeatReply.Builder reply) {
        AccessControl access = router.access();
        AddressRanges ranges = access.enforcement().demand() == Demand.FALSE
                ? EVERY_HOST
                : access.trusted().ranges();
        if (!ranges.equals(toldRanges)) {
            toldRanges = ranges;
            reply.addAllTrustedRanges(ranges.texts());
        }
    }

    /** Only a leader that has proven its leadership since the heartbeat arrived accepts it, so the list is never an outdated one. */
    private void addControllers(HeartbeatReply.Builder reply) {
        Configuration members = router.committedMembers().orElse(toldMembers);
        if (!members.equals(toldMembers)) {
            toldMembers = members;
            reply.setControllers(router.cluster(members));
        }
    }

    private void complete(ClientFrame frame, Supplier<ServerFrame.Builder> maker) {
        ServerFrame.Builder answer;
        try {
            answer = maker.get();
        } catch (RuntimeException e) {
            LOG.atError().addKeyValue("kind", frame.getKindCase()).setCause(e).log("event=answer_failed");
            answer = Replies.failed(StatusCode.UNKNOWN_OUTCOME, "cannot build the response: " + e);
        }
        if (answer.hasHeartbeat()) {
            addTrustedRanges(answer.getHeartbeatBuilder());
            addControllers(answer.getHeartbeatBuilder());
        }
        ServerFrame written = addressed(frame, answer);
        if (written.getSerializedSize() > FrameFormat.MAX_PAYLOAD_BYTES) {
            written = addressed(
                    frame,
                    Replies.failed(
                            StatusCode.PRECONDITION_FAILED,
                            ServedConnection.tooLong(written.getSerializedSize(), FrameFormat.MAX_PAYLOAD_BYTES)));
        }
        redirected |= written.getStatus().getCode() == StatusCode.NOT_LEADER;
        observer.onRequest(frame.getKindCase(), written.getStatus().getCode());
        write(written);
    }

    private ServerFrame addressed(ClientFrame request, ServerFrame.Builder answer) {
        // A request that needs no permission is answered to anybody, and so is a rejection.
        boolean permitted =
                answer.getStatus().getCode() != StatusCode.NO_PERMISSION && ClientRights.of(request) != Right.NONE;
        if (admitted || permitted) {
            answer.setLeader(router.leader());
        }
        return answer.setRequestId(request.getRequestId()).build();
    }

    private void write(ServerFrame frame) {
        connection.write(allocator -> FrameWriter.frame(allocator, frame));
    }
}
