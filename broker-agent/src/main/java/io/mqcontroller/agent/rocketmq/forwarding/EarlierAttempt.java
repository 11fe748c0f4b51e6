package io.mqcontroller.agent.rocketmq.forwarding;

import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/**
 * Describes an attempt of a send that may be stored, although its client got no acknowledgement.
 *
 * @param before was read before the attempt began
 * @param sameRequest whether a forwarder repeats the attempt. Otherwise the client has sent the message again.
 */
@NullMarked
record EarlierAttempt(LogTip before, long bornWallMs, int queueId, boolean sameRequest) {
    static EarlierAttempt of(RemotingCommand send, LogTip before, boolean sameRequest) {
        return new EarlierAttempt(
                before, SendField.BORN.numberIn(send), (int) SendField.QUEUE.numberIn(send), sameRequest);
    }
}
