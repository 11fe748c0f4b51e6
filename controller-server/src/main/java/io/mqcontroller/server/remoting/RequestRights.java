package io.mqcontroller.server.remoting;

import io.mqcontroller.server.access.Right;
import io.mqcontroller.wire.remoting.Field;
import io.mqcontroller.wire.remoting.IncomingFrame;

/** Which right each of RocketMQ's requests needs. */
final class RequestRights {
    private RequestRights() {}

    /** An unknown code needs the highest, so that a new one is closed until it is listed here. */
    static Right of(IncomingFrame frame) {
        return switch (frame.code()) {
            case RequestCode.BROKER_HEARTBEAT,
                    RequestCode.ALTER_SYNC_STATE_SET,
                    RequestCode.REGISTER_BROKER,
                    RequestCode.GET_NEXT_BROKER_ID,
                    RequestCode.APPLY_BROKER_ID -> Right.BROKER;
            // Brokers let the controller choose; who names the new master is an operator.
            case RequestCode.ELECT_MASTER ->
                frame.has(Field.DESIGNATE_ELECT) && frame.flag(Field.DESIGNATE_ELECT) ? Right.OPERATE : Right.BROKER;
            case RequestCode.GET_REPLICA_INFO, RequestCode.GET_METADATA_INFO -> Right.LOOK_UP;
            case RequestCode.GET_SYNC_STATE_DATA -> Right.INSPECT;
            case RequestCode.UPDATE_CONTROLLER_CONFIG,
                    RequestCode.GET_CONTROLLER_CONFIG,
                    RequestCode.CLEAN_BROKER_DATA -> Right.OPERATE;
            default -> Right.OPERATE;
        };
    }
}
