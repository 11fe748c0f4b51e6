package io.mqcontroller.server.members;

import io.mqcontroller.controller.api.ControllerService;
import io.mqcontroller.controller.api.ControllerService.GroupQuery;
import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.proto.controller.OperatorReply;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.SnapshotReply;
import io.mqcontroller.proto.controller.SnapshotRequest;
import io.mqcontroller.raft.core.RaftStatus;
import io.mqcontroller.server.members.NodeInspector.CapturedPart;
import io.mqcontroller.server.messages.Replies;
import io.mqcontroller.server.port.BadRequestException;
import io.mqcontroller.server.port.ControllerMembers;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Serves snapshots of the replicated state to operators, part by part. */
public final class SnapshotRequests {
    private final ControllerService service;
    private final ControllerMembers members;
    private final ControllerMembership membership;
    private final NodeInspector inspector;

    public SnapshotRequests(
            ControllerService service,
            ControllerMembers members,
            ControllerMembership membership,
            NodeInspector inspector) {
        this.service = service;
        this.members = members;
        this.membership = membership;
        this.inspector = inspector;
    }

    public CompletionStage<ServerFrame.Builder> serve(SnapshotRequest request) throws BadRequestException {
        if (request.getOffset() < 0) {
            throw new BadRequestException("offset must not be negative");
        }
        return request.getCapture() == 0
                ? capture()
                : inspector
                        .captured(request.getCapture(), request.getOffset())
                        .thenApply(part -> answer(part, membership.status()));
    }

    /** Takes a snapshot. The query before it is answered only by a leader that has applied all that was acknowledged before. */
    private CompletionStage<ServerFrame.Builder> capture() {
        return service.groups(new GroupQuery("", "", Optional.empty(), 1)).thenCompose(first -> {
            if (first instanceof Reply.Done) {
                RaftStatus status = membership.status();
                return inspector.capture().thenApply(part -> answer(part, status));
            }
            return CompletableFuture.completedFuture(Replies.of(first, (frame, page) -> {}));
        });
    }

    private ServerFrame.Builder answer(Optional<CapturedPart> part, RaftStatus status) {
        SnapshotReply.Builder reply = SnapshotReply.newBuilder()
                .setControllerCluster(members.raftCluster())
                .setIndex(status.appliedIndex())
                .setTerm(status.term());
        part.ifPresent(found -> reply.setCapture(found.capture())
                .setTotalBytes(found.totalBytes())
                .setPart(found.bytes()));
        return Replies.ok().setOperator(OperatorReply.newBuilder().setSnapshot(reply));
    }
}
