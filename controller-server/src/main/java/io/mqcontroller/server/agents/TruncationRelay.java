package io.mqcontroller.server.agents;

import io.mqcontroller.controller.api.ConnectionId;
import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.history.OperatorActions;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.OperatorReply;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Relays operators' requests for truncated messages to the agent that holds the files, and audits them. Any thread. */
final class TruncationRelay {
    /** Bounds the memory of the responses, each of which has up to 512 KiB. */
    static final int MAX_PENDING = 16;

    private static final long TIMEOUT_SECONDS = 30;

    private final ControllerService service;
    private final AgentConnections connections;
    private final OperatorActions actions;
    private final Semaphore slots = new Semaphore(MAX_PENDING);

    TruncationRelay(ControllerService service, AgentConnections connections, OperatorActions actions) {
        this.service = service;
        this.connections = connections;
        this.actions = actions;
    }

    CompletionStage<ServerFrame.Builder> serve(ReplicaTruncationRequest asked, AgentRequests requests, Caller caller)
            throws BadRequestException {
        GroupKey group = requests.group(asked.getGroup());
        String what = AgentRequests.describe(asked);
        // Without enforcement every caller gets here, so a broker with ACLs must learn what this one has proved.
        TruncationRequest request = asked.getRequest().toBuilder()
                .setCallerAuthenticated(Right.OPERATE.isHeldBy(caller.role()))
                .build();
        return service.locateAgent(requests.replica(asked)).thenCompose(reply -> {
            if (!(reply instanceof Reply.Done<ConnectionId> located)) {
                return CompletableFuture.completedFuture(Replies.of(reply, (frame, connection) -> {}));
            }
            if (request.getAction() != TruncationAction.TRUNCATION_ACTION_LIST) {
                boolean firstPage = request.getPosition() == 0 && request.getBodyOffset() == 0;
                if (AgentRequests.onlyReads(request)) {
                    actions.inspected(group, what, firstPage, requests.remote());
                } else {
                    actions.relayed(group, what, firstPage, requests.remote());
                }
            }
            return relay(located.value(), request, "replica " + asked.getBrokerId() + " of " + group);
        });
    }

    private CompletionStage<ServerFrame.Builder> relay(
            ConnectionId connection, TruncationRequest request, String replica) {
        if (!slots.tryAcquire()) {
            return CompletableFuture.completedFuture(Replies.failed(
                    StatusCode.OVERLOADED, "too many requests for truncated messages are in progress; try again"));
        }
        return connections
                .relay(connection, request)
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .handle((response, failure) -> {
                    slots.release();
                    if (failure == null) {
                        return Replies.ok()
                                .setOperator(OperatorReply.newBuilder().setTruncation(response));
                    }
                    String why = failure instanceof TimeoutException
                            ? " did not respond within " + TIMEOUT_SECONDS + " s"
                            : " disconnected before it responded";
                    return Replies.failed(StatusCode.UNKNOWN_OUTCOME, replica + why + "; it is safe to try again");
                });
    }
}
