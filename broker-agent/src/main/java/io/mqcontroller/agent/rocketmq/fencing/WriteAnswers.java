package io.mqcontroller.agent.rocketmq.fencing;

import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Makes the answers to writes for which there is no permit. Producers try again elsewhere or later after each of them.
 */
public final class WriteAnswers {
    private WriteAnswers() {}

    /** The answer to a write of which nothing was stored. */
    public static RemotingCommand refused(RemotingCommand request) {
        return answer(
                request,
                ResponseCode.SERVICE_NOT_AVAILABLE,
                "this broker is fenced: it is not master, or cannot confirm that it still is");
    }

    /** An error that promises nothing, in place of an answer that this broker may not give any more. */
    static RemotingCommand overtaken(RemotingCommand requestOrAnswer) {
        RemotingCommand answer = unknown(requestOrAnswer, "this broker stopped being master during the write");
        answer.setSerializeTypeCurrentRPC(requestOrAnswer.getSerializeTypeCurrentRPC());
        answer.markResponseType();
        return answer;
    }

    /** The answer to a write whose message may be stored or not. */
    public static RemotingCommand unknown(RemotingCommand request, String why) {
        return answer(request, ResponseCode.SYSTEM_ERROR, "the message may or may not be stored: " + why);
    }

    /** Whether a client learns from an answer with this code that its message is stored. */
    static boolean promises(int code) {
        return code == ResponseCode.SUCCESS
                || code == ResponseCode.FLUSH_DISK_TIMEOUT
                || code == ResponseCode.FLUSH_SLAVE_TIMEOUT
                || code == ResponseCode.SLAVE_NOT_AVAILABLE;
    }

    private static RemotingCommand answer(RemotingCommand request, int code, String remark) {
        RemotingCommand answer = RemotingCommand.createResponseCommand(code, remark);
        answer.setOpaque(request.getOpaque());
        return answer;
    }
}
