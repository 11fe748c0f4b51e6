package io.mqcontroller.agent.clients.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Objects;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Calls a processor that ignores what the store says, as RocketMQ's does for a reply. */
@NullMarked
class ConfirmedWritesTest implements NettyRequestProcessor {
    private final ConfirmedWrites hook = new ConfirmedWrites(this::put);
    private PutMessageStatus status = PutMessageStatus.PUT_OK;
    private int appends;

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PUT_OK")
    void aWriteThatTheStoreHasNotConfirmedFails(PutMessageStatus unconfirmed) throws Exception {
        status = unconfirmed;

        RemotingCommand response = reply();

        assertEquals(ResponseCode.SYSTEM_ERROR, response.getCode());
        assertTrue(response.getRemark().contains(unconfirmed.name()), response.getRemark());
    }

    @Test
    void aConfirmedWriteSucceedsAndIsAppendedOnce() throws Exception {
        assertEquals(ResponseCode.SUCCESS, reply().getCode());
        assertEquals(1, appends);
    }

    @Test
    void otherWritesPass() {
        assertNull(hook.executeBeforePutMessage(new MessageExtBrokerInner()));
    }

    private RemotingCommand reply() throws Exception {
        return Objects.requireNonNull(ConfirmedWrites.serve(
                new EmbeddedChannel(new ChannelInboundHandlerAdapter())
                        .pipeline()
                        .firstContext(),
                RemotingCommand.createRequestCommand(RequestCode.SEND_REPLY_MESSAGE, null),
                this));
    }

    private PutMessageResult put(MessageExtBrokerInner message) {
        return Objects.requireNonNullElseGet(hook.executeBeforePutMessage(message), () -> {
            appends++;
            return new PutMessageResult(status, null);
        });
    }

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request) {
        put(new MessageExtBrokerInner());
        return RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
    }

    @Override
    public boolean rejectRequest() {
        return false;
    }
}
