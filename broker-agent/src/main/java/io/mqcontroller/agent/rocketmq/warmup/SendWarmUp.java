package io.mqcontroller.agent.rocketmq.warmup;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.SendMessageRequestHeader;
import org.apache.rocketmq.remoting.protocol.header.SendMessageResponseHeader;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the parts of a send that need no store, until the JIT compiler has compiled them, and initializes the classes of the other parts.
 * RocketMQ's processors themselves are left out, because they would count the requests in the broker's metrics.
 */
@NullMarked
final class SendWarmUp {

    /** By name, as in {@link JsonWarmUp}. The first two inspect the machine, which takes longer than loading all others. */
    private static final List<String> CLASSES = List.of(
            "common.message.MessageClientIDSetter",
            "store.StoreUtil",
            "broker.filter.ExpressionMessageFilter",
            "broker.longpolling.ManyPullRequest",
            "broker.mqtrace.SendMessageContext",
            "broker.util.HookUtils",
            "common.message.MessageAccessor",
            "common.utils.MessageUtils",
            "remoting.protocol.statictopic.TopicQueueMappingContext",
            "store.AppendMessageResult",
            "store.GetMessageStatus");

    private static final int SENDS = 500;

    /** The short names of a send's header. */
    private static final Map<String, String> FIELDS = Map.of(
            "a",
            "group",
            "b",
            "topic",
            "c",
            "TBW102",
            "d",
            "4",
            "e",
            "0",
            "f",
            "0",
            "g",
            "1",
            "h",
            "0",
            "i",
            "WAIT\1true\2");

    private SendWarmUp() {}

    static void run() throws ClassNotFoundException, RemotingCommandException {
        for (String name : CLASSES) {
            Class.forName("org.apache.rocketmq." + name);
        }
        for (int i = 0; i < SENDS; i++) {
            roundTrip();
        }
    }

    /** Returns the response as a client would receive it. */
    static RemotingCommand roundTrip() throws RemotingCommandException {
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.SEND_MESSAGE_V2, null);
        FIELDS.forEach(request::addExtField);
        SendMessageRequestHeader header = SendMessageRequestHeader.parseRequestHeader(transmitted(request));
        SendMessageResponseHeader result = new SendMessageResponseHeader();
        result.setMsgId(MessageDecoder.messageProperties2String(
                MessageDecoder.string2messageProperties(header.getProperties())));
        result.setQueueId(header.getQueueId());
        result.setQueueOffset(0L);
        RemotingCommand response = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
        response.writeCustomHeader(result);
        return transmitted(response);
    }

    private static RemotingCommand transmitted(RemotingCommand command) throws RemotingCommandException {
        ByteBuffer frame = command.encode();
        return RemotingCommand.decode(frame.position(Integer.BYTES).slice());
    }
}
