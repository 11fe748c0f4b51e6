package io.mqcontroller.agent.clients.consumers;

import io.mqcontroller.agent.clients.decide.RequestKind;
import io.mqcontroller.agent.compat.RequestFields;
import io.mqcontroller.agent.core.LostCall;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.util.AttributeKey;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;

/** Ends long polls so that consumers poll again immediately. After an error they wait 1 to 3 s, and without a response 30 s. */
@NullMarked
public final class LongPolls {
    private static final AttributeKey<Boolean> RESETS = AttributeKey.valueOf("mqagent-resets");
    private static final String REMARK = "this broker has no master that could serve the request; poll again";
    private static final Pattern SMALL_NUMBER = Pattern.compile("\\d{1,9}");
    private static final Pattern POSITIVE = Pattern.compile("[1-9]\\d*");

    private LongPolls() {}

    /** The response "no message yet". A request that does not wait would take that for the end of its queue, so it is rejected. */
    public static RemotingCommand emptyResponse(RequestKind kind, RemotingCommand poll) {
        if (!waits(kind, poll)) {
            return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_BUSY, REMARK);
        }
        return emptyResponse(lostKindOf(kind), RequestFields.get(poll, "queueOffset"));
    }

    /** Describes a poll for the case that this broker exits before its response. */
    public static LostCall asLost(RequestKind kind, RemotingCommand poll, long session) {
        OptionalLong offset = kind == RequestKind.PULL ? queueOffsetOf(poll) : OptionalLong.of(0);
        LostCall.Kind lost = waits(kind, poll) && offset.isPresent() ? lostKindOf(kind) : LostCall.Kind.OTHER;
        return new LostCall(lost, poll.getOpaque(), 0, session, 0, offset.orElse(0));
    }

    private static OptionalLong queueOffsetOf(RemotingCommand pull) {
        try {
            return OptionalLong.of(Long.parseLong(RequestFields.get(pull, "queueOffset")));
        } catch (NumberFormatException malformed) {
            return OptionalLong.empty();
        }
    }

    private static LostCall.Kind lostKindOf(RequestKind poll) {
        return switch (poll) {
            case PULL -> LostCall.Kind.PULL;
            case POP_NOTICE -> LostCall.Kind.POP_NOTICE;
            default -> LostCall.Kind.POP;
        };
    }

    /** @param offset the queue offset at which a pull continues */
    public static RemotingCommand emptyResponse(LostCall.Kind kind, String offset) {
        return switch (kind) {
            case PULL ->
                response(
                        ResponseCode.PULL_RETRY_IMMEDIATELY,
                        Map.of(
                                "nextBeginOffset",
                                offset,
                                "minOffset",
                                "0",
                                "maxOffset",
                                offset,
                                "suggestWhichBrokerId",
                                "0"));
            case POP_NOTICE -> response(ResponseCode.SUCCESS, Map.of("hasMsg", "false"));
            default ->
                response(
                        ResponseCode.POLLING_TIMEOUT,
                        Map.of("popTime", "0", "invisibleTime", "0", "reviveQid", "0", "restNum", "0"));
        };
    }

    /**
     * Makes the kernel reset this connection when the broker dies. The Java client 4.9 fails its pending pulls at a reset, but leaves
     * them to their timeout at an orderly close.
     */
    public static void resetOnClose(Channel channel) {
        if (channel.attr(RESETS).get() == null) {
            channel.attr(RESETS).set(true);
            channel.eventLoop().execute(() -> {
                if (channel.isActive()) {
                    channel.config().setOption(ChannelOption.SO_LINGER, 0);
                }
            });
        }
    }

    private static boolean waits(RequestKind kind, RemotingCommand poll) {
        if (kind != RequestKind.PULL) {
            return POSITIVE.matcher(RequestFields.get(poll, "pollTime")).matches();
        }
        String flags = RequestFields.get(poll, "sysFlag");
        return SMALL_NUMBER.matcher(flags).matches() && PullSysFlag.hasSuspendFlag(Integer.parseInt(flags));
    }

    /** How long the client lets a broker hold this poll. */
    public static long waitMs(RequestKind kind, RemotingCommand poll) {
        String millis = RequestFields.get(poll, kind == RequestKind.PULL ? "suspendTimeoutMillis" : "pollTime");
        return waits(kind, poll) && SMALL_NUMBER.matcher(millis).matches() ? Long.parseLong(millis) : 0;
    }

    private static RemotingCommand response(int code, Map<String, String> fields) {
        RemotingCommand response = RemotingCommand.createResponseCommand(code, REMARK);
        fields.forEach(response::addExtField);
        return response;
    }
}
