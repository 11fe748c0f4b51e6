package io.mqcontroller.agent.rocketmq.forwarding;

import io.netty.channel.ChannelHandlerContext;
import java.util.Optional;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Keeps a consumer whose offset query went unanswered from starting at the end of the queue; see {@link HeldOffsetQueries}. */
public record StartingPointProcessor(NettyRequestProcessor processor, HeldOffsetQueries queries)
        implements NettyRequestProcessor {
    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
        Optional<RemotingCommand> rejection = queries.rejection(request);
        return rejection.isPresent() ? rejection.get() : processor.processRequest(ctx, request);
    }

    @Override
    public boolean rejectRequest() {
        return processor.rejectRequest();
    }
}
