package io.mqcontroller.server.agents;

import com.google.protobuf.ByteString;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.ClientHello;
import io.mqcontroller.proto.controller.NodeKind;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.frame.FrameDecoder;
import io.mqcontroller.proto.frame.FrameWriter;
import io.mqcontroller.proto.frame.SecretProof;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.messages.AgentAnswers;
import io.mqcontroller.server.messages.AgentRequests;
import io.mqcontroller.server.messages.Replies;
import io.mqcontroller.server.port.FrameHandler;
import io.mqcontroller.server.port.ServedConnection;
import io.mqcontroller.wire.CloseReason;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the requests of one agent or tool, beginning with its hello, and pushes changes of its group to it. */
final class AgentConnection implements FrameHandler<ClientFrame> {
    private static final Logger LOG = LoggerFactory.getLogger(AgentConnection.class);

    /** Operators ask for all groups or events at once, which may take megabytes, and wait for each answer. */
    private static final int OPERATOR_WEIGHT = 32;

    private final ConnectionId id;
    private final AgentRouter router;
    private final AgentConnections connections;
    private final AgentObserver observer;
    private ServedConnection<ClientFrame> connection;
    /** Null before the hello. */
    private AgentRequests requests;

    private ClientHello hello;
    private ByteString challenge = ByteString.EMPTY;
    private Caller caller;

    private boolean ofAgent;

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
        connection.write(allocator -> FrameWriter.preface(allocator, FrameDecoder.CLIENT_PREFACE));
    }

    @Override
    public boolean serve(ClientFrame frame) {
        if (requests != null) {
            serveRequest(frame);
            return true;
        }
        if (frame.hasHello()) {
            return greet(frame);
        }
        connection.cut(CloseReason.NO_HELLO, "it begins with " + frame.getKindCase());
        return false;
    }

    @Override
    public CloseReason reasonWithoutRequest() {
        return CloseReason.NO_HELLO;
    }

    @Override
    public void onClosed() {
        connections.remove(id);
        router.connectionClosed(id, caller);
    }

    boolean isOfAgent() {
        return ofAgent;
    }

    /** Version of the other side. Known once it has said hello. */
    String version() {
        return hello.getSoftwareVersion();
    }

    /** Who is on the other side, and where. */
    String caller() {
        return caller.toString();
    }

    /** Sends the group as it is now. Any thread. */
    void push(RoleView view) {
        connection.send(() ->
                write(ServerFrame.newBuilder().setChanged(AgentAnswers.of(view)).build()));
    }

    /** Tells an agent which controller leads now; tools don't need it. Any thread. */
    void pushLeader(NodeId leader) {
        if (ofAgent) {
            connection.send(() -> write(
                    ServerFrame.newBuilder().setLeader(router.hint(leader)).build()));
        }
    }

    private boolean greet(ClientFrame frame) {
        challenge = SecretProof.random();
        ServerFrame.Builder answer = router.hello(frame.getHello(), challenge);
        StatusCode code = answer.getStatus().getCode();
        observer.onRequest(ClientFrame.KindCase.HELLO, code, 0);
        write(addressed(frame, answer));
        if (code != StatusCode.OK) {
            connection.cut(CloseReason.REFUSED_HELLO, answer.getStatus().getMessage());
            return false;
        }
        hello = frame.getHello();
        requests = router.requestsOf(id, hello, caller);
        ofAgent = frame.getHello().getKind() == NodeKind.AGENT;
        router.connected(hello, caller);
        connections.add(id, this);
        return true;
    }

    private void serveRequest(ClientFrame frame) {
        long startedNanos = System.nanoTime();
        int weight = frame.hasOperator() ? OPERATOR_WEIGHT : 1;
        connection.beginRequest(weight);
        // As in RocketMQ's protocol, a broker's certificate decides. Its secret may be one that only its group knows.
        if (frame.hasProof() && !(ofAgent && caller.isCertifiedBroker())) {
            caller = router.proved(caller, frame.getProof(), challenge);
            requests = router.requestsOf(id, hello, caller);
        }
        router.serve(
                frame,
                requests,
                caller,
                maker -> connection.answer(weight, () -> complete(frame, maker, startedNanos)));
    }

    private void complete(ClientFrame frame, Supplier<ServerFrame.Builder> maker, long startedNanos) {
        ServerFrame.Builder answer;
        try {
            answer = maker.get();
        } catch (RuntimeException e) {
            LOG.error("event=answer_failed kind={}", frame.getKindCase(), e);
            answer = Replies.failed(StatusCode.UNKNOWN_OUTCOME, "the answer could not be made: " + e);
        }
        ServerFrame written = addressed(frame, answer);
        if (written.getSerializedSize() > FrameDecoder.MAX_PAYLOAD_BYTES) {
            written = addressed(
                    frame,
                    Replies.failed(
                            StatusCode.PRECONDITION_FAILED,
                            ServedConnection.tooLong(written.getSerializedSize(), FrameDecoder.MAX_PAYLOAD_BYTES)));
        }
        observer.onRequest(frame.getKindCase(), written.getStatus().getCode(), System.nanoTime() - startedNanos);
        write(written);
    }

    private ServerFrame addressed(ClientFrame request, ServerFrame.Builder answer) {
        return answer.setRequestId(request.getRequestId())
                .setLeader(router.leader())
                .build();
    }

    private void write(ServerFrame frame) {
        connection.write(allocator -> FrameWriter.frame(allocator, frame));
    }
}
