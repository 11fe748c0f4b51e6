package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.AgentAction;
import io.mqcontroller.agent.core.AgentEvent;
import io.mqcontroller.agent.core.ControllerAnswer;
import io.mqcontroller.proto.controller.AgentDiagnostics;
import io.mqcontroller.proto.controller.AgentDiagnosticsRequest;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.LeaderHint;
import io.mqcontroller.proto.controller.RelayedRequest;
import io.mqcontroller.proto.controller.RelayedResponse;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Connects the agent to controllers: sends the core's requests, and turns answers and pushes into events.
 * On the agent's thread, but for {@link Incoming}.
 */
final class ControllerLink implements AutoCloseable {
    private final ControllerCodec codec;
    private final BrokerReplica replica;
    private final Controllers controllers;
    private final ControllerAccess access;
    private final Consumer<String> complaints;
    private final Consumer<AgentEvent> mailbox;
    /** By number. Mostly one; beside it there may be one to a leader that has not answered in time. */
    private final Map<Long, ControllerConnection> open = new ConcurrentHashMap<>();

    private final CountDownLatch stopAnswered = new CountDownLatch(1);

    private volatile Optional<TruncationHandler> truncations = Optional.empty();
    private volatile Optional<Function<AgentDiagnosticsRequest, CompletionStage<AgentDiagnostics>>> diagnostics =
            Optional.empty();
    private volatile Optional<SettingsHandler> settings = Optional.empty();
    private volatile Consumer<List<String>> trustedRanges = _ -> {};
    private volatile String secret = "";

    /** @param complaints told in words what a controller has against this broker, though it serves it */
    ControllerLink(
            ControllerCodec codec,
            BrokerReplica replica,
            Controllers controllers,
            ControllerAccess access,
            Consumer<String> complaints,
            Consumer<AgentEvent> mailbox) {
        this.controllers = controllers;
        this.access = access;
        this.complaints = complaints;
        this.codec = codec;
        this.replica = replica;
        this.mailbox = mailbox;
    }

    void serveTruncations(TruncationHandler handler) {
        truncations = Optional.of(handler);
    }

    void serveSettings(SettingsHandler handler) {
        settings = Optional.of(handler);
    }

    void serveDiagnostics(Function<AgentDiagnosticsRequest, CompletionStage<AgentDiagnostics>> collector) {
        diagnostics = Optional.of(collector);
    }

    /** Sets the secret that proves this replica's identity, on each later connection. */
    void useSecret(String stored) {
        secret = stored;
    }

    void tellTrustedRanges(Consumer<List<String>> listener) {
        trustedRanges = listener;
    }

    void dial(AgentAction.Dial action) {
        ClientFrame.Builder hello = controllers.hello(action.address(), softwareVersion()).toBuilder();
        hello.getHelloBuilder().setReplicaSecret(secret);
        ControllerConnection connection =
                new ControllerConnection(action.address(), access, hello.build(), new Incoming(action.connection()));
        open.put(action.connection(), connection);
        connection.open();
    }

    void hangUp(AgentAction.HangUp action) {
        ControllerConnection connection = open.remove(action.connection());
        if (connection != null) {
            connection.close();
        }
    }

    void ask(AgentAction.Ask action) {
        ClientFrame frame = codec.frame(action.request(), action.content());
        if (frame.hasHeartbeat()) {
            // Here and not in the codec, which the simulation runs in virtual time.
            frame = ControllerCodec.withClocks(frame, System.currentTimeMillis(), Clock.monotonicMs());
        }
        if (frame.hasHeartbeat() && truncations.isPresent()) {
            frame = ControllerCodec.withTruncations(frame, truncations.get().report());
        }
        if (frame.hasHeartbeat() && settings.isPresent()) {
            frame = ControllerCodec.withSettings(frame, settings.get().report());
        }
        send(action.connection(), frame);
    }

    /** Tells the leader that the broker stops gracefully, for its events, and waits this long for the response. Any thread. */
    void announceStop(long brokerId, long waitMs) throws InterruptedException {
        open.values().forEach(connection -> connection.send(codec.stops(brokerId)));
        if (!open.isEmpty()) {
            var _ = stopAnswered.await(waitMs, TimeUnit.MILLISECONDS);
        }
    }

    /** Any thread. */
    private void send(long number, ClientFrame frame) {
        ControllerConnection connection = open.get(number);
        if (connection != null) {
            connection.send(frame);
        }
    }

    /** Closes all connections for the last time. Any thread. */
    @Override
    public void close() {
        open.values().forEach(ControllerConnection::close);
    }

    private static String softwareVersion() {
        String version = ControllerLink.class.getPackage().getImplementationVersion();
        return version == null ? "unpackaged" : version;
    }

    /** Turns what comes over one connection into events that carry its number. On the connection's thread. */
    private final class Incoming implements ControllerConnection.Listener {
        private final long number;
        private volatile String node = "";

        /** The leader sends only changes, and the core ignores some responses, so each response to a heartbeat gets the list. */
        private Optional<ControllerAnswer.Members> members = Optional.empty();

        Incoming(long number) {
            this.number = number;
        }

        @Override
        public void greeted(ServerFrame hello) {
            node = hello.getHello().getNodeId();
            onLeader(hello.getLeader());
        }

        private void onLeader(LeaderHint leader) {
            boolean leads = !leader.getNodeId().isEmpty() && leader.getNodeId().equals(node);
            mailbox.accept(new AgentEvent.Greeted(number, leads, leader.getAddress()));
        }

        @Override
        public void received(ServerFrame frame) {
            if (frame.getRequestId() == ControllerConnection.PROOF) {
                if (frame.getStatus().getCode() != StatusCode.OK) {
                    complaints.accept(
                            "controller " + node + " rejects this broker's innerClientAuthenticationCredentials: "
                                    + frame.getStatus().getMessage());
                }
            } else if (frame.getRequestId() == ControllerCodec.STOP) {
                stopAnswered.countDown();
            } else if (frame.getRequestId() != 0) {
                if (frame.getHeartbeat().hasLogOrder()) {
                    replica.compareLog(frame.getHeartbeat().getLogOrder());
                }
                if (frame.getHeartbeat().hasSettings()) {
                    settings.ifPresent(
                            handler -> handler.onSettings(frame.getHeartbeat().getSettings()));
                }
                if (frame.hasHeartbeat()) {
                    trustedRanges.accept(frame.getHeartbeat().getTrustedRangesList());
                    truncations.ifPresent(
                            handler -> handler.onLostTails(frame.getHeartbeat().getLostTailsList()));
                }
                ControllerAnswer answer = ControllerCodec.answer(frame);
                if (answer instanceof ControllerAnswer.Heartbeat heartbeat) {
                    if (frame.getHeartbeat().hasControllers()) {
                        members = Optional.of(
                                ControllerCodec.members(frame.getHeartbeat().getControllers()));
                    }
                    answer = heartbeat.with(members);
                }
                mailbox.accept(new AgentEvent.Answered(number, frame.getRequestId(), answer));
            } else if (frame.hasChanged()) {
                mailbox.accept(new AgentEvent.Pushed(number, ControllerCodec.view(frame.getChanged())));
            } else if (frame.hasRelayed()) {
                serve(frame.getRelayed());
            } else if (frame.hasLostCalls()) {
                replica.answerLostCalls(LostCallCodec.decode(frame.getLostCalls()));
            } else if (frame.hasLeader()) {
                onLeader(frame.getLeader());
            }
        }

        private void serve(RelayedRequest request) {
            RelayedResponse.Builder response = RelayedResponse.newBuilder().setRelayId(request.getRelayId());
            Consumer<RelayedResponse.Builder> respond = done -> send(number, ControllerCodec.relayed(done.build()));
            if (request.hasTruncation() && truncations.isPresent()) {
                truncations
                        .get()
                        .handle(request.getTruncation(), result -> respond.accept(response.setTruncation(result)));
            } else if (request.hasDiagnostics() && diagnostics.isPresent()) {
                var _ = diagnostics
                        .get()
                        .apply(request.getDiagnostics())
                        .thenAccept(result -> respond.accept(response.setDiagnostics(result)));
            } else {
                respond.accept(response);
            }
        }

        @Override
        public void lost(String reason) {
            open.remove(number);
            mailbox.accept(new AgentEvent.ConnectionLost(number, reason));
        }
    }
}
