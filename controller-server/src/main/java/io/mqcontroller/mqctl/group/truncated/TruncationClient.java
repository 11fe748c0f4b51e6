package io.mqcontroller.mqctl.group.truncated;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.group.Loss;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.GroupStatus;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.OperatorRequest;
import io.mqcontroller.proto.controller.ReplicaStatus;
import io.mqcontroller.proto.controller.ReplicaTruncationRequest;
import io.mqcontroller.proto.controller.TruncationAction;
import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import io.mqcontroller.proto.controller.TruncationSummary;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Controllers;
import io.mqcontroller.wire.client.ExitCode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Sends paged requests about saved tails to a replica's agent, through the leader. */
public final class TruncationClient {
    /** For so long the leader waits for an agent. */
    private static final Duration RELAY_TIMEOUT = Duration.ofSeconds(30);

    private final Session session;
    private final Controllers controllers;

    /** Receives the responses to one request. */
    @FunctionalInterface
    interface Pages {
        /** Returns whether further pages are wanted. */
        boolean accept(TruncationResponse page) throws CallException;
    }

    public TruncationClient(Session session) throws CallException {
        this.session = session;
        controllers = session.controllers(RELAY_TIMEOUT);
    }

    /** The recorded losses, and the further tails that the live agents keep. */
    List<Loss> lossesOf(GroupStatus group) {
        Map<String, Loss> losses = new LinkedHashMap<>();
        Loss.recordedIn(group).forEach(loss -> losses.put(loss.name(), loss));
        for (ReplicaStatus replica : group.getReplicasList()) {
            if (!replica.getServesTruncations()) {
                continue;
            }
            long id = replica.getBrokerId();
            try {
                ask(
                        group.getGroup(),
                        id,
                        TruncationRequest.newBuilder().setAction(TruncationAction.TRUNCATION_ACTION_LIST),
                        page -> {
                            for (TruncationSummary tail : page.getTruncationsList()) {
                                Loss loss = Loss.unrecorded(group, id, tail);
                                losses.putIfAbsent(loss.name(), loss);
                            }
                            return true;
                        });
            } catch (CallException e) {
                session.err()
                        .println("mqctl: only the recorded losses of replica " + id + " are known: " + e.getMessage());
            }
        }
        return List.copyOf(losses.values());
    }

    void ask(Loss loss, TruncationRequest.Builder request, Pages pages) throws CallException {
        ask(
                loss.group().getGroup(),
                loss.details().getBrokerId(),
                request.setId(loss.details().getId()),
                pages);
    }

    private void ask(GroupName group, long brokerId, TruncationRequest.Builder request, Pages pages)
            throws CallException {
        while (true) {
            TruncationResponse page = askOnce(group, brokerId, request);
            boolean wanted = pages.accept(page);
            if (!page.getError().isEmpty()) {
                throw new CallException(ExitCode.FAILED, "replica " + brokerId + ": " + page.getError());
            } else if (page.getComplete() || !wanted) {
                return;
            }
            request.setPosition(page.getNextPosition()).setBodyOffset(page.getNextBodyOffset());
        }
    }

    public TruncationResponse askOnce(GroupName group, long brokerId, TruncationRequest.Builder request)
            throws CallException {
        ReplicaTruncationRequest relayed = ReplicaTruncationRequest.newBuilder()
                .setGroup(group)
                .setBrokerId(brokerId)
                .setRequest(request)
                .build();
        // Every request is safe to repeat, so a lost response is retried.
        OperatorReply reply = controllers
                .askLeader(
                        false,
                        () -> ClientFrame.newBuilder()
                                .setOperator(OperatorRequest.newBuilder().setTruncation(relayed)))
                .getOperator();
        return reply.getTruncation();
    }
}
