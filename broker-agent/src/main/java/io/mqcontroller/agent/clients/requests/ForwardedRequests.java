package io.mqcontroller.agent.clients.requests;

import java.util.HashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.SerializeType;
import org.jspecify.annotations.NullMarked;

/** Writes and reads the marks of a request that one broker forwards to another. They leave the client's signature valid. */
@NullMarked
public final class ForwardedRequests {
    private static final String FORWARDED_FIELD = "_mqcPassedOn";

    /** Begins the remark of a forwarded request, which no signature covers and RocketMQ ignores. */
    private static final String REMAINING_PREFIX = "_mqcRemainingMs=";

    private static final Pattern REMAINING = Pattern.compile(REMAINING_PREFIX + "(\\d{1,9})");

    private ForwardedRequests() {}

    public static RemotingCommand copyOf(RemotingCommand request) {
        RemotingCommand copy = RemotingCommand.createRequestCommand(request.getCode(), null);
        copy.setLanguage(request.getLanguage());
        copy.setVersion(request.getVersion());
        copy.setExtFields(request.getExtFields() == null ? new HashMap<>() : new HashMap<>(request.getExtFields()));
        // A signature covers the values of the fields, so an empty value leaves it valid. Only JSON keeps an empty
        // value.
        copy.getExtFields().put(FORWARDED_FIELD, "");
        copy.setSerializeTypeCurrentRPC(SerializeType.JSON);
        copy.setBody(request.getBody());
        return copy;
    }

    public static boolean isForwarded(RemotingCommand request) {
        return request.getExtFields() != null && request.getExtFields().containsKey(FORWARDED_FIELD);
    }

    /** The beginning of the remark of a request whose forwarder has this much time left. */
    public static String remarkFor(long remainingMs) {
        return REMAINING_PREFIX + remainingMs;
    }

    /** The time that the forwarder has left for this request; unlimited if it names none. */
    public static long remainingMs(RemotingCommand request) {
        if (request.getRemark() == null) {
            return Long.MAX_VALUE;
        }
        Matcher remaining = REMAINING.matcher(request.getRemark());
        return remaining.lookingAt() ? Long.parseLong(remaining.group(1)) : Long.MAX_VALUE;
    }
}
