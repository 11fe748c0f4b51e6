package io.mqcontroller.agent.truncated.resend;

import io.mqcontroller.agent.runtime.AgentRequest;
import io.mqcontroller.agent.truncated.ResendTarget;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** Serves the requests of a {@link ResendClient}. Needs the write permit around it, and a single thread, so that batches never overlap. */
public record ResendProcessor(ResendTarget target) implements NettyRequestProcessor {
    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request)
            throws InterruptedException {
        try {
            ResendProtocol.Batch batch = ResendProtocol.decodeBatch(request.getBody());
            RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
            response.setBody(ResendProtocol.encode(
                    request.getCode() == AgentRequest.RESEND_STORE.code()
                            ? target.store(batch.masterOffset(), batch.records())
                            : target.check(batch.masterOffset(), batch.records())));
            return response;
        } catch (IOException e) {
            return RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_ERROR, e.getMessage());
        }
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
