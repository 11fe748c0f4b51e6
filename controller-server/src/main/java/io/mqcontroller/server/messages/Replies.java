package io.mqcontroller.server.messages;

import io.mqcontroller.controller.api.Reply;
import io.mqcontroller.controller.state.Refusal;
import io.mqcontroller.proto.controller.ServerFrame;
import io.mqcontroller.proto.controller.Status;
import io.mqcontroller.proto.controller.StatusCode;
import java.util.function.BiConsumer;

/** Makes the frames that answer requests of agents and tools, each with its status. */
public final class Replies {
    private Replies() {}

    /** @param show puts the content of a reply that is done into the frame */
    public static <T> ServerFrame.Builder of(Reply<T> reply, BiConsumer<ServerFrame.Builder, T> show) {
        return switch (reply) {
            case Reply.Done<T> done -> {
                ServerFrame.Builder frame = ok();
                show.accept(frame, done.value());
                yield frame;
            }
            case Reply.Refused<T> refused -> failed(codeOf(refused.refusal()), refused.message());
            case Reply.NotLeader<T> _ -> notLeader();
            case Reply.Indeterminate<T> unknown -> failed(StatusCode.UNKNOWN_OUTCOME, unknown.message());
        };
    }

    /** The answer to a request that was served; the caller adds its content. */
    public static ServerFrame.Builder ok() {
        return failed(StatusCode.OK, "");
    }

    public static ServerFrame.Builder notLeader() {
        return failed(StatusCode.NOT_LEADER, "this controller is not the leader; nothing was changed");
    }

    public static ServerFrame.Builder failed(StatusCode code, String message) {
        return ServerFrame.newBuilder()
                .setStatus(Status.newBuilder().setCode(code).setMessage(message));
    }

    private static StatusCode codeOf(Refusal refusal) {
        return switch (refusal) {
            case BAD_REQUEST, AMBIGUOUS_GROUP -> StatusCode.BAD_REQUEST;
            case CLEAN_REFUSED, PRECONDITION_FAILED -> StatusCode.PRECONDITION_FAILED;
            case UNKNOWN_GROUP -> StatusCode.UNKNOWN_GROUP;
            case UNKNOWN_REPLICA -> StatusCode.UNKNOWN_REPLICA;
            case BROKER_ID_TAKEN -> StatusCode.BROKER_ID_TAKEN;
            case NOT_THE_MASTER -> StatusCode.NOT_THE_MASTER;
            case STALE_MASTER_EPOCH -> StatusCode.STALE_MASTER_EPOCH;
            case STALE_SYNC_STATE_SET_EPOCH -> StatusCode.STALE_SYNC_STATE_SET_EPOCH;
            case REPLICA_NOT_ALIVE -> StatusCode.REPLICA_NOT_ALIVE;
            case BAD_SYNC_STATE_SET -> StatusCode.BAD_SYNC_STATE_SET;
            case NO_ELIGIBLE_REPLICA -> StatusCode.NO_ELIGIBLE_REPLICA;
            case SWITCH_OVER_REFUSED -> StatusCode.SWITCH_OVER_REFUSED;
            case HOST_NOT_ADMITTED -> StatusCode.NO_PERMISSION;
            case OVERLOADED -> StatusCode.OVERLOADED;
        };
    }
}
