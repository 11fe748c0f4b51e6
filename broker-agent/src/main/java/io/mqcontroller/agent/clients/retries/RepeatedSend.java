package io.mqcontroller.agent.clients.retries;

import io.mqcontroller.agent.clients.requests.ForwardedRequests;
import io.mqcontroller.agent.clients.requests.RequestCodes;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/**
 * Marks a forwarded send that a previous master may have stored. The mark is its own request code, so a broker that cannot look for the
 * copy rejects the request, and stores no duplicate. The receiver restores the client's code before RocketMQ authenticates and authorizes
 * the request. No signature covers the code or the remark.
 */
@NullMarked
public final class RepeatedSend {
    /** Outside the codes of {@code AgentRequest}, which need a broker's credentials. */
    public static final int CODE = 19_100;

    private static final String PREFIX = " _mqcRepeats=";
    private static final Pattern MARK = Pattern.compile(PREFIX + "(\\d{1,4}),(\\d{1,9}),(\\d{1,18})$");

    private RepeatedSend() {}

    public static RemotingCommand of(RemotingCommand send, LogTip before) {
        RemotingCommand repeated = ForwardedRequests.copyOf(send);
        repeated.setCode(CODE);
        repeated.setRemark(PREFIX + send.getCode() + "," + before.epoch() + "," + Math.max(0, before.end()));
        return repeated;
    }

    /** The end of the remark with which this request is forwarded. */
    public static String markOf(RemotingCommand request) {
        return request.getCode() == CODE ? request.getRemark() : "";
    }

    /** Turns a repeated send into the client's request, and returns the tip before its first attempt. Empty for any other request. */
    public static Optional<LogTip> restore(RemotingCommand request) {
        if (request.getCode() != CODE) {
            return Optional.empty();
        }
        Matcher mark = MARK.matcher(Objects.requireNonNullElse(request.getRemark(), ""));
        if (!mark.find() || !RequestCodes.SENDS.contains(Integer.parseInt(mark.group(1)))) {
            throw new RejectedExecutionException("a repeated send does not name its first attempt");
        }
        request.setCode(Integer.parseInt(mark.group(1)));
        return Optional.of(new LogTip(Integer.parseInt(mark.group(2)), Long.parseLong(mark.group(3))));
    }
}
