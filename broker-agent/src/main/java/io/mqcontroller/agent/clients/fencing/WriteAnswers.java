package io.mqcontroller.agent.clients.fencing;

import io.mqcontroller.agent.core.CommitRule;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.rocketmq.common.AbortProcessException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Makes the answers to writes that this broker cannot commit. Producers try again elsewhere or later after each of them.
 */
public final class WriteAnswers {
    /** Begins with RocketMQ's own words. Other agents recognize it, so it must not change. */
    private static final String OVERLOADED =
            "broker busy: the request cannot be served before its client gives up; " + WriteAnswers.NOTHING_STORED;

    /** Other agents recognize this too. */
    private static final String TIMED_OUT =
            "the request may or may not be stored: the master and its in-sync replicas did not finish it in time";

    private static final String UNKNOWN = "the message may or may not be stored: ";

    /** Other agents recognize this too. */
    private static final String OVERTAKEN = "this broker stopped being master during the write";

    private static final String NOTHING_STORED = "nothing was stored";

    private WriteAnswers() {}

    /** The answer to a write of which nothing was stored. */
    public static RemotingCommand refused(RemotingCommand request) {
        return answer(
                request,
                ResponseCode.SERVICE_NOT_AVAILABLE,
                "this broker is fenced: it is not master, or cannot confirm that it still is");
    }

    /** Begins with RocketMQ's own words, for which operators search. */
    public static RemotingCommand tooFewReplicas(RemotingCommand request, CommitRule rule) {
        return answer(
                request,
                ResponseCode.SERVICE_NOT_AVAILABLE,
                "in-sync replicas not enough: " + rule.recorded() + " of minInSyncReplicas=" + rule.minimum() + "; "
                        + NOTHING_STORED);
    }

    public static RemotingCommand overloaded(RemotingCommand request) {
        return answer(request, ResponseCode.SERVICE_NOT_AVAILABLE, OVERLOADED);
    }

    /** Whether a forwarder may repeat the request. A repetition would only add to an overload. */
    public static boolean invitesRetry(RemotingCommand response) {
        return response.getCode() == ResponseCode.SERVICE_NOT_AVAILABLE && !isOverloaded(response);
    }

    public static boolean isOverloaded(RemotingCommand response) {
        return OVERLOADED.equals(response.getRemark());
    }

    /** Responds to a request whose processor has already returned. */
    public static void send(ChannelHandlerContext ctx, RemotingCommand request, RemotingCommand response) {
        send(ctx.channel(), request, response);
    }

    public static void send(Channel client, RemotingCommand request, RemotingCommand response) {
        if (!request.isOnewayRPC()) {
            response.setOpaque(request.getOpaque());
            response.markResponseType();
            // From the pipeline's end, so that it passes the AnswerGate.
            client.writeAndFlush(response);
        }
    }

    /** Responds on another thread than the request's own. Turns failures into responses, as RocketMQ does there. */
    public static void sendResultOf(
            ChannelHandlerContext ctx, RemotingCommand request, Callable<RemotingCommand> processing) {
        RemotingCommand response;
        try {
            response = processing.call();
        } catch (AbortProcessException e) {
            response = RemotingCommand.createResponseCommand(e.getResponseCode(), e.getErrorMessage());
        } catch (Throwable e) {
            response = RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, e.toString());
        }
        if (response != null) {
            send(ctx, request, response);
        }
    }

    /** An error that promises nothing, in place of an answer that this broker may not give any more. */
    static RemotingCommand overtaken(RemotingCommand requestOrAnswer) {
        RemotingCommand answer = unknown(requestOrAnswer, OVERTAKEN);
        answer.setSerializeTypeCurrentRPC(requestOrAnswer.getSerializeTypeCurrentRPC());
        answer.markResponseType();
        return answer;
    }

    /** The answer to a write whose message may be stored or not. */
    public static RemotingCommand unknown(RemotingCommand request, String why) {
        return answer(request, ResponseCode.SYSTEM_ERROR, UNKNOWN + why);
    }

    /** The same without its number, for a request that this broker has not received. */
    public static RemotingCommand unknown(String why) {
        return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, UNKNOWN + why);
    }

    public static boolean isOvertaken(RemotingCommand response) {
        return (UNKNOWN + OVERTAKEN).equals(response.getRemark());
    }

    /**
     * Words a failure for a producer. Its application sees only the last error, and an earlier attempt may be stored at another broker.
     *
     * @param lost whether a master may have stored this very request
     */
    public static void admitEarlierAttempts(RemotingCommand failure, boolean lost) {
        String remark = Objects.requireNonNullElse(failure.getRemark(), "");
        if (lost && !promises(failure.getCode()) && !isTimeout(failure)) {
            failure.setCode(ResponseCode.SYSTEM_ERROR);
            failure.setRemark(UNKNOWN + "its master did not respond, and its repetition failed: "
                    + remark.replace("; " + NOTHING_STORED, ""));
        } else if (remark.endsWith(NOTHING_STORED)) {
            failure.setRemark(remark.replace(NOTHING_STORED, "this attempt is not stored, but an earlier one may be"));
        }
    }

    /** Whether it is a status that reports a message as stored, but not as synced or replicated. */
    public static boolean isUnconfirmed(RemotingCommand response) {
        return unconfirmedStatus(response.getCode()).isPresent();
    }

    /** The response to a request that has begun, shortly before its client would give up. */
    public static RemotingCommand timedOut(RemotingCommand request) {
        return answer(request, ResponseCode.SYSTEM_ERROR, TIMED_OUT);
    }

    /** Turns a status that clients return like a success into an error. A forwarder does not repeat the send after that error. */
    public static void failIfUnconfirmed(RemotingCommand response) {
        unconfirmedStatus(response.getCode()).ifPresent(status -> {
            response.setCode(ResponseCode.SYSTEM_ERROR);
            response.setRemark(TIMED_OUT + " (" + status + ")");
        });
    }

    /** Whether it is the error of {@link #timedOut} or {@link #failIfUnconfirmed}, from any broker. */
    public static boolean isTimeout(RemotingCommand response) {
        return response.getRemark() != null && response.getRemark().startsWith(TIMED_OUT);
    }

    private static Optional<String> unconfirmedStatus(int code) {
        return switch (code) {
            case ResponseCode.FLUSH_DISK_TIMEOUT -> Optional.of("FLUSH_DISK_TIMEOUT");
            case ResponseCode.FLUSH_SLAVE_TIMEOUT -> Optional.of("FLUSH_SLAVE_TIMEOUT");
            case ResponseCode.SLAVE_NOT_AVAILABLE -> Optional.of("SLAVE_NOT_AVAILABLE");
            default -> Optional.empty();
        };
    }

    /** Whether a client learns from an answer with this code that its message is stored. */
    static boolean promises(int code) {
        return code == ResponseCode.SUCCESS || unconfirmedStatus(code).isPresent();
    }

    private static RemotingCommand answer(RemotingCommand request, int code, String remark) {
        RemotingCommand answer = RemotingCommand.createResponseCommand(code, remark);
        answer.setOpaque(request.getOpaque());
        return answer;
    }
}
