package io.mqcontroller.agent.clients.fencing;

import io.netty.channel.ChannelHandlerContext;
import java.util.function.Function;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.apache.rocketmq.store.hook.PutMessageHook;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets a recall, a reply or a commit succeed only if the store has confirmed its message. RocketMQ reports success for them after a timeout
 * of the disk or of a slave, and for a reply even if the store has rejected it.
 *
 * <p>It must precede every hook that can reject a client's message. It calls the store again, which is the only way to see the outcome.
 */
@NullMarked
public final class ConfirmedWrites implements PutMessageHook {
    /** RocketMQ passes its hooks nothing but the message. */
    private static final ScopedValue<Outcome> OUTCOME = ScopedValue.newInstance();

    private final Function<MessageExtBrokerInner, PutMessageResult> store;

    /** Holds what the store has said to one request, whose thread waits for it. */
    private static final class Outcome {
        boolean storing;
        PutMessageStatus status = PutMessageStatus.PUT_OK;
    }

    /** @param store runs this hook, and waits for the disk and the slaves */
    public ConfirmedWrites(Function<MessageExtBrokerInner, PutMessageResult> store) {
        this.store = store;
    }

    /** Calls a processor that stores its message on the calling thread. */
    public static @Nullable RemotingCommand serve(
            ChannelHandlerContext ctx, RemotingCommand request, NettyRequestProcessor stock) throws Exception {
        if (request.isOnewayRPC()) {
            return stock.processRequest(ctx, request);
        }
        Outcome outcome = new Outcome();
        RemotingCommand response = ScopedValue.where(OUTCOME, outcome).call(() -> stock.processRequest(ctx, request));
        return response != null
                        && response.getCode() == ResponseCode.SUCCESS
                        && outcome.status != PutMessageStatus.PUT_OK
                ? WriteAnswers.unknown(request, "the store reports " + outcome.status + "; send it again")
                : response;
    }

    @Override
    public String hookName() {
        return "confirmed writes";
    }

    @Override
    public @Nullable PutMessageResult executeBeforePutMessage(MessageExt any) {
        if (!OUTCOME.isBound() || OUTCOME.get().storing || !(any instanceof MessageExtBrokerInner message)) {
            return null;
        }
        Outcome outcome = OUTCOME.get();
        outcome.storing = true;
        try {
            PutMessageResult result = store.apply(message);
            if (result.getPutMessageStatus() != PutMessageStatus.PUT_OK) {
                outcome.status = result.getPutMessageStatus();
            }
            return result;
        } finally {
            outcome.storing = false;
        }
    }
}
