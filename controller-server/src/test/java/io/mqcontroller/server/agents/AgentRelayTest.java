package io.mqcontroller.server.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.config.UserRole;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.proto.controller.AgentDiagnostics;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.RelayedResponse;
import io.mqcontroller.proto.controller.ReplicaDiagnosticsRequest;
import io.mqcontroller.proto.controller.ReplicaTruncationRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.controller.TruncatedMessage;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.access.Right;
import io.mqcontroller.server.messages.AgentRequests;
import io.mqcontroller.wire.CloseReason;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class AgentRelayTest {
    private static final Caller ANONYMOUS = Caller.unknown(false, "127.0.0.1:5");

    private final AgentChannel agent = AgentChannel.greeted();
    private final AgentRelay relay =
            new AgentRelay(agent.service, agent.connections, new OperatorActions(AgentChannel.SELF, agent.service));

    @AfterEach
    void release() {
        AgentChannel.releaseAll();
    }

    private static ReplicaTruncationRequest request(TruncationAction action, long position) {
        return ReplicaTruncationRequest.newBuilder()
                .setGroup(GroupName.newBuilder().setCluster("C").setBrokerName("b"))
                .setBrokerId(1)
                .setRequest(TruncationRequest.newBuilder()
                        .setAction(action)
                        .setId("t")
                        .setPosition(position)
                        .setCallerAuthenticated(true))
                .build();
    }

    private CompletableFuture<ServerFrame.Builder> export(Caller caller, long position) throws Exception {
        return serve(request(TruncationAction.TRUNCATION_ACTION_EXPORT, position), caller);
    }

    private CompletableFuture<ServerFrame.Builder> serve(ReplicaTruncationRequest request, Caller caller)
            throws Exception {
        return relay.serve(request, new AgentRequests(new ConnectionId(9), true, caller.toString(), 1), caller)
                .toCompletableFuture();
    }

    private static ClientFrame response(long relayId) {
        return ClientFrame.newBuilder()
                .setRequestId(2)
                .setRelayed(RelayedResponse.newBuilder()
                        .setRelayId(relayId)
                        .setTruncation(TruncationResponse.newBuilder()
                                .addMessages(TruncatedMessage.newBuilder()
                                        .setBody(ByteString.copyFrom(new byte[512 << 10])))))
                .build();
    }

    @Test
    void aLargeResponseReachesTheOperator() throws Exception {
        var first = export(ANONYMOUS, 0);
        var second = export(ANONYMOUS, 7);
        agent.receive();
        ClientFrame response = response(agent.receive().getRelayed().getRelayId());
        agent.send(response);
        assertFalse(first.isDone());
        assertEquals(
                response.getRelayed().getTruncation(),
                second.join().getOperator().getTruncation());
        assertNull(agent.receive());
    }

    @Test
    void everyPageIsAuditedButOnlyChangesAreEvents() throws Exception {
        Logger audit = (Logger) LoggerFactory.getLogger("audit");
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        Level before = audit.getLevel();
        audit.setLevel(Level.INFO);
        audit.addAppender(logged);
        try {
            ReplicaTruncationRequest.Builder dryRun = request(TruncationAction.TRUNCATION_ACTION_RESEND, 0).toBuilder();
            dryRun.getRequestBuilder().setDryRun(true);
            serve(dryRun.build(), ANONYMOUS);
            export(ANONYMOUS, 0);
            serve(request(TruncationAction.TRUNCATION_ACTION_SHOW, 0), ANONYMOUS);
            serve(request(TruncationAction.TRUNCATION_ACTION_RESEND, 0), ANONYMOUS);
            serve(request(TruncationAction.TRUNCATION_ACTION_RESEND, 7), ANONYMOUS);
        } finally {
            audit.detachAppender(logged);
            audit.setLevel(before);
        }
        assertEquals(5, logged.list.size(), logged.list::toString);
        assertEquals(
                List.of("resend truncated messages of replica 1: t"),
                agent.history.all().stream().map(Event::getWhat).toList());
    }

    @Test
    void onlyAnOperatorCountsAsAuthenticated() throws Exception {
        export(ANONYMOUS, 0);
        assertFalse(agent.receive().getRelayed().getTruncation().getCallerAuthenticated());
        export(ANONYMOUS.as(UserRole.READER, "bob", Caller.Proof.SECRET), 0);
        assertFalse(agent.receive().getRelayed().getTruncation().getCallerAuthenticated());
        export(ANONYMOUS.as(UserRole.OPERATOR, "ann", Caller.Proof.SECRET), 0);
        assertTrue(agent.receive().getRelayed().getTruncation().getCallerAuthenticated());
    }

    private CompletableFuture<ServerFrame.Builder> diagnose(Caller caller) throws Exception {
        ReplicaDiagnosticsRequest request = ReplicaDiagnosticsRequest.newBuilder()
                .setGroup(GroupName.newBuilder().setCluster("C").setBrokerName("b"))
                .setBrokerId(1)
                .build();
        return relay.serve(request, new AgentRequests(new ConnectionId(9), true, caller.toString(), 1), caller)
                .toCompletableFuture();
    }

    @Test
    void diagnosticsAreForOperatorsAndTheAgentLearnsWhetherTheCallerIsOne() throws Exception {
        ClientFrame.Builder frame = ClientFrame.newBuilder();
        frame.getOperatorBuilder().getReplicaDiagnosticsBuilder();
        assertEquals(Right.OPERATE, ClientRights.of(frame.build()));

        var reply = diagnose(ANONYMOUS);
        assertFalse(agent.receive().getRelayed().getDiagnostics().getCallerAuthenticated());
        AgentDiagnostics diagnostics =
                AgentDiagnostics.newBuilder().setError("why").build();
        agent.send(ClientFrame.newBuilder()
                .setRequestId(2)
                .setRelayed(RelayedResponse.newBuilder().setRelayId(1).setDiagnostics(diagnostics))
                .build());
        assertEquals(diagnostics, reply.join().getOperator().getReplicaDiagnostics());

        var _ = diagnose(ANONYMOUS.as(UserRole.OPERATOR, "ann", Caller.Proof.SECRET));
        assertTrue(agent.receive().getRelayed().getDiagnostics().getCallerAuthenticated());
    }

    /** An agent of 0.7.0 reads any relayed request as one for truncated messages. */
    @Test
    void aResponseOfAnotherKindMeansThatTheAgentIsTooOld() throws Exception {
        var reply = diagnose(ANONYMOUS);
        agent.send(response(agent.receive().getRelayed().getRelayId()));

        assertEquals(StatusCode.PRECONDITION_FAILED, reply.join().getStatus().getCode());
        assertTrue(reply.join().getStatus().getMessage().contains("too old"));
    }

    @Test
    void aReaderMayOnlyList() {
        for (TruncationAction action : EnumSet.complementOf(EnumSet.of(TruncationAction.UNRECOGNIZED))) {
            ClientFrame frame = ClientFrame.newBuilder()
                    .setOperator(OperatorRequest.newBuilder().setTruncation(request(action, 0)))
                    .build();
            assertEquals(
                    action == TruncationAction.TRUNCATION_ACTION_LIST ? Right.READ : Right.OPERATE,
                    ClientRights.of(frame));
        }
    }

    @Test
    void onlyAnOperatorMayBeginAProcedureOnBrokers() {
        ClientFrame.Builder frame = ClientFrame.newBuilder();
        frame.getOperatorBuilder().getAnnounceBuilder();
        assertEquals(Right.OPERATE, ClientRights.of(frame.build()));
    }

    @Test
    void pendingRequestsAreBoundedAndFailWithTheConnection() throws Exception {
        var first = export(ANONYMOUS, 0);
        for (int i = 1; i < AgentRelay.MAX_PENDING; i++) {
            export(ANONYMOUS, i);
        }
        assertEquals(
                StatusCode.OVERLOADED, export(ANONYMOUS, 0).join().getStatus().getCode());
        agent.channel.close();
        assertTrue(first.join().getStatus().getMessage().contains("disconnected"));
        assertEquals(
                StatusCode.UNKNOWN_OUTCOME,
                export(ANONYMOUS, 0).join().getStatus().getCode());
    }

    @Test
    void anUnrequestedLargeFrameClosesTheConnection() {
        agent.send(response(1));
        assertEquals(List.of(CloseReason.BAD_FRAME), agent.cuts);
    }
}
