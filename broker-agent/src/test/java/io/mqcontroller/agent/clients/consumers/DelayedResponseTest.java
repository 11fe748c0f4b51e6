package io.mqcontroller.agent.clients.consumers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that no success reaches the client before its confirmation, however RocketMQ responds. */
@NullMarked
class DelayedResponseTest {
    private final EmbeddedChannel client = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private final CompletableFuture<Void> confirmation = new CompletableFuture<>();

    private record Responding(int code, boolean writesItself) implements NettyRequestProcessor {
        @Override
        public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
            if (!writesItself) {
                return response(code);
            }
            ctx.channel().writeAndFlush(response(code));
            return null;
        }

        @Override
        public boolean rejectRequest() {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSuccessWaits(boolean writesItself) throws Exception {
        process(new Responding(ResponseCode.SUCCESS, writesItself));
        assertEquals(List.of(), codes());
        confirmation.complete(null);
        assertEquals(List.of(ResponseCode.SUCCESS), codes());
    }

    @Test
    void anUnconfirmedSuccessIsReplaced() throws Exception {
        process(new Responding(ResponseCode.SUCCESS, true));
        confirmation.completeExceptionally(new TimeoutException());
        assertEquals(List.of(ResponseCode.SERVICE_NOT_AVAILABLE), codes());
    }

    @Test
    void anEmptyPollDoesNotWait() throws Exception {
        process(new Responding(ResponseCode.POLLING_TIMEOUT, true));
        assertEquals(List.of(ResponseCode.POLLING_TIMEOUT), codes());
    }

    private void process(NettyRequestProcessor processor) throws Exception {
        new DelayedResponse(
                        client.pipeline().firstContext(),
                        RemotingCommand.createRequestCommand(RequestCode.POP_MESSAGE, null),
                        body -> confirmation,
                        () -> response(ResponseCode.SERVICE_NOT_AVAILABLE))
                .process(processor);
    }

    private List<Integer> codes() {
        return client.outboundMessages().stream()
                .map(sent -> ((RemotingCommand) sent).getCode())
                .toList();
    }

    private static RemotingCommand response(int code) {
        return RemotingCommand.createResponseCommand(code, null);
    }
}
