package io.mqcontroller.server.agents;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.AgentDiagnosticsRequest;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.RelayedRequest;
import io.mqcontroller.proto.controller.RelayedResponse;
import io.mqcontroller.proto.controller.ReplicaDiagnosticsRequest;
import io.mqcontroller.proto.controller.ReplicaTruncationRequest;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.StatusCode;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.access.Right;
import io.mqcontroller.server.messages.AgentRequests;
import io.mqcontroller.server.messages.Replies;
import io.mqcontroller.server.port.BadRequestException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Relays operators' requests for truncated messages and for diagnostics to a replica's agent, and audits them. Any thread. */
final class AgentRelay {
    /** Bounds the memory of the responses, each of which has up to 512 KiB. */
    static final int MAX_PENDING = 16;

    private static final Duration TRUNCATION_TIMEOUT = Duration.ofSeconds(30);

    /** Shorter, because a support bundle asks many brokers, and those that hang would hold all slots. */
    private static final Duration DIAGNOSTICS_TIMEOUT = Duration.ofSeconds(8);

    private final ControllerService service;
    private final AgentConnections connections;
    private final OperatorActions actions;
    private final Semaphore slots = new Semaphore(MAX_PENDING);

    AgentRelay(ControllerService service, AgentConnections connections, OperatorActions actions) {
        this.service = service;
        this.connections = connections;
        this.actions = actions;
    }

    CompletionStage<ServerFrame.Builder> serve(ReplicaTruncationRequest asked, AgentRequests requests, Caller caller)
            throws BadRequestException {
        GroupKey group = requests.group(asked.getGroup());
        String what = AgentRequests.describe(asked);
        TruncationRequest request = asked.getRequest().toBuilder()
                .setCallerAuthenticated(isOperator(caller))
                .build();
        boolean firstPage = request.getPosition() == 0 && request.getBodyOffset() == 0;
        Runnable audit = () -> {
            if (!AgentRequests.onlyReads(request)) {
                actions.relayed(group, what, firstPage, requests.remote());
            } else if (request.getAction() != TruncationAction.TRUNCATION_ACTION_LIST) {
                actions.inspected(group, what, firstPage, requests.remote());
            }
        };
        RelayedRequest relayed =
                RelayedRequest.newBuilder().setTruncation(request).build();
        return relay(asked.getGroup(), asked.getBrokerId(), relayed, requests, audit);
    }

    CompletionStage<ServerFrame.Builder> serve(ReplicaDiagnosticsRequest asked, AgentRequests requests, Caller caller)
            throws BadRequestException {
        GroupKey group = requests.group(asked.getGroup());
        String what = "collect the diagnostics of replica " + asked.getBrokerId();
        RelayedRequest relayed = RelayedRequest.newBuilder()
                .setDiagnostics(AgentDiagnosticsRequest.newBuilder().setCallerAuthenticated(isOperator(caller)))
                .build();
        return relay(
                asked.getGroup(),
                asked.getBrokerId(),
                relayed,
                requests,
                () -> actions.inspected(group, what, true, requests.remote()));
    }

    /** Without enforcement every caller gets here, so a broker with ACLs must learn what this one has proved. */
    private static boolean isOperator(Caller caller) {
        return Right.OPERATE.isHeldBy(caller.role());
    }

    private CompletionStage<ServerFrame.Builder> relay(
            GroupName group, long brokerId, RelayedRequest request, AgentRequests requests, Runnable audit)
            throws BadRequestException {
        String replica = "replica " + brokerId + " of " + requests.group(group);
        return service.locateAgent(requests.replica(group, brokerId)).thenCompose(reply -> {
            if (!(reply instanceof Reply.Done<ConnectionId> located)) {
                return CompletableFuture.completedFuture(Replies.of(reply, (_, _) -> {}));
            }
            audit.run();
            return send(located.value(), request, replica);
        });
    }

    private CompletionStage<ServerFrame.Builder> send(ConnectionId connection, RelayedRequest request, String replica) {
        if (!slots.tryAcquire()) {
            return CompletableFuture.completedFuture(
                    Replies.failed(StatusCode.OVERLOADED, "too many requests to brokers are in progress; try again"));
        }
        long timeoutSeconds = (request.hasDiagnostics() ? DIAGNOSTICS_TIMEOUT : TRUNCATION_TIMEOUT).toSeconds();
        return connections
                .relay(connection, request)
                .orTimeout(timeoutSeconds, TimeUnit.SECONDS)
                .handle((response, failure) -> {
                    slots.release();
                    if (failure == null) {
                        return replyOf(request, response, replica);
                    }
                    String why = failure instanceof TimeoutException
                            ? " did not respond within " + timeoutSeconds + " s"
                            : " disconnected before it responded";
                    return Replies.failed(StatusCode.UNKNOWN_OUTCOME, replica + why + "; it is safe to try again");
                });
    }

    private static ServerFrame.Builder replyOf(RelayedRequest request, RelayedResponse response, String replica) {
        OperatorReply.Builder reply = OperatorReply.newBuilder();
        if (request.hasTruncation() && response.hasTruncation()) {
            return Replies.ok().setOperator(reply.setTruncation(response.getTruncation()));
        } else if (request.hasDiagnostics() && response.hasDiagnostics()) {
            return Replies.ok().setOperator(reply.setReplicaDiagnostics(response.getDiagnostics()));
        }
        return Replies.failed(
                StatusCode.PRECONDITION_FAILED, "the agent of " + replica + " is too old for this request; upgrade it");
    }
}
