package io.mqcontroller.agent.rocketmq.fencing;

import io.mqcontroller.agent.spi.WritePermit;
import io.netty.channel.ChannelHandlerContext;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/** Puts the write permit around one of Apache's processors that write and answer from the same call. */
public record PermittedProcessor(
        NettyRequestProcessor processor, WritesInProgress writes, AnswerGate gate, WriteHolder sends)
        implements NettyRequestProcessor {
    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) throws Exception {
        long ticket = writes.begin(request.getCode());
        try {
            if (ticket == WritePermit.REFUSED) {
                return sends.take(ctx, request) ? null : WriteAnswers.refused(request);
            }
            RemotingCommand response = processor.processRequest(ctx, request);
            return response == null ? null : gate.guard(ctx, ticket, request, response);
        } finally {
            writes.end();
        }
    }

    @Override
    public boolean rejectRequest() {
        return processor.rejectRequest();
    }
}
