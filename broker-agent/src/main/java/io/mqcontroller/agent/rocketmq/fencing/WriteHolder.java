package io.mqcontroller.agent.rocketmq.fencing;

import io.netty.channel.ChannelHandlerContext;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Takes over a write for which this broker has no permit, so that the client does not see it rejected. */
@FunctionalInterface
public interface WriteHolder {
    /** Returns whether the holder will answer the request. Called from any thread; does not block. */
    boolean take(ChannelHandlerContext ctx, RemotingCommand request);
}
