package io.mqcontroller.agent.compat;

import java.util.Objects;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/** Reads the fields of a request by their names on the wire, which stay while RocketMQ's header classes change. */
@NullMarked
public final class RequestFields {
    private RequestFields() {}

    /** Empty if the request has no such field. */
    public static String get(RemotingCommand request, String name) {
        return request.getExtFields() == null
                ? ""
                : Objects.requireNonNullElse(request.getExtFields().get(name), "");
    }
}
