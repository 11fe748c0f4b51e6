package io.mqcontroller.agent.rocketmq.forwarding;

import io.netty.channel.ChannelHandlerContext;
import org.apache.rocketmq.remoting.InvokeCallback;
import org.apache.rocketmq.remoting.RemotingClient;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.netty.ResponseFuture;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Sends a client's request to another broker, and that one's answer to the client.
 *
 * @param unanswered runs when the other broker does not answer, or is not master
 */
record ForwardedRequest(ChannelHandlerContext ctx, RemotingCommand request, String master, Runnable unanswered)
        implements InvokeCallback {
    /** False: the request was not sent. */
    boolean send(RemotingClient client, long timeoutMs) throws InterruptedException {
        try {
            client.invokeAsync(master, SendRelay.copyOf(request), timeoutMs, this);
            return true;
        } catch (RemotingException notSent) {
            return false;
        }
    }

    @Override
    public void operationComplete(ResponseFuture future) {
        // Nothing to do: RocketMQ also calls one of the two methods below.
    }

    @Override
    public void operationSucceed(RemotingCommand response) {
        if (response.getCode() == ResponseCode.SERVICE_NOT_AVAILABLE) {
            unanswered.run();
        } else {
            SendRelay.answer(ctx, request, SendRelay.relayed(response, master));
        }
    }

    @Override
    public void operationFail(Throwable failure) {
        unanswered.run();
    }
}
