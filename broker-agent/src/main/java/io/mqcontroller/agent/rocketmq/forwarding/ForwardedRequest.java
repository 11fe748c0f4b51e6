package io.mqcontroller.agent.rocketmq.forwarding;

import io.netty.channel.ChannelHandlerContext;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Sends a client's request to another broker, and that one's answer to the client.
 *
 * @param unanswered runs when the other broker does not answer, or is not master
 */
record ForwardedRequest(ChannelHandlerContext ctx, RemotingCommand request, String master, Runnable unanswered) {
    void send(Forwarder forwarder, long timeoutMs) {
        forwarder.forward(ctx, request, master, timeoutMs).whenComplete((response, failure) -> {
            if (failure != null || response.getCode() == ResponseCode.SERVICE_NOT_AVAILABLE) {
                unanswered.run();
            } else {
                SendRelay.answer(ctx, request, SendRelay.relayed(response, master));
            }
        });
    }
}
