package io.mqcontroller.agent.rocketmq.forwarding;

import io.netty.channel.ChannelHandlerContext;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/**
 * Turns consumers away from a former master that has not become a slave. RocketMQ would put those that have read on at its successor
 * back to the end of its own log.
 *
 * @param processor RocketMQ's own
 */
public record ReadRequestProcessor(NettyRequestProcessor processor, BooleanSupplier replaced)
        implements NettyRequestProcessor {
    static final int[] CODES = {RequestCode.PULL_MESSAGE, RequestCode.LITE_PULL_MESSAGE, RequestCode.POP_MESSAGE};

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
        return processor.processRequest(ctx, request);
    }

    @Override
    public boolean rejectRequest() {
        return processor.rejectRequest() || replaced.getAsBoolean();
    }
}
