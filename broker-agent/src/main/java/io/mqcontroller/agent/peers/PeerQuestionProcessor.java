package io.mqcontroller.agent.peers;

import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** Passes a question of another replica's agent to this broker's agent, and the answer back. */
public final class PeerQuestionProcessor implements NettyRequestProcessor {
    private final Function<byte[], CompletionStage<byte[]>> agent;

    public PeerQuestionProcessor(Function<byte[], CompletionStage<byte[]>> agent) {
        this.agent = agent;
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        byte[] question = request.getBody() == null ? new byte[0] : request.getBody();
        agent.apply(question).whenComplete((answer, failure) -> ctx.writeAndFlush(response(request, answer, failure)));
        return null;
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }

    /** Makes the response of a processor that responds later. */
    public static RemotingCommand response(RemotingCommand request, byte[] answer, Throwable failure) {
        RemotingCommand response = failure == null
                ? RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null)
                : RemotingCommand.createResponseCommand(
                        ResponseCode.SYSTEM_ERROR, String.valueOf(failure.getMessage()));
        response.setBody(answer);
        response.setOpaque(request.getOpaque());
        response.markResponseType();
        return response;
    }
}
