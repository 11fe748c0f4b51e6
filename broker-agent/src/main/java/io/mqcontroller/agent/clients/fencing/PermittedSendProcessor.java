package io.mqcontroller.agent.clients.fencing;

import io.mqcontroller.agent.compat.RequestFields;
import io.mqcontroller.agent.runtime.WritePermit;
import io.netty.channel.ChannelHandlerContext;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.SendMessageProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;

/** Lets the dispatcher check the write permit again when RocketMQ's processor of sends responds, which it does on any thread. */
@NullMarked
public final class PermittedSendProcessor extends SendMessageProcessor {
    /** Carries the ticket from the request to its response. A client's own value is overwritten. */
    private static final String TICKET_FIELD = "_mqcWriteTicket";

    private final Listener listener;

    /** Gets a send when the store has confirmed it or given up, also if it is one-way. */
    @FunctionalInterface
    public interface Listener {
        /** Returns the response to write. */
        RemotingCommand onStored(
                ChannelHandlerContext ctx, long ticket, RemotingCommand request, RemotingCommand response);
    }

    public PermittedSendProcessor(BrokerController broker, Listener listener) {
        super(broker);
        this.listener = listener;
        registerSendMessageHook(broker.getSendMessageHookList());
        registerConsumeMessageHook(broker.getConsumeMessageHookList());
    }

    /** To be called right before the send is processed. Its signature is invalid afterwards. */
    public static void attachTicket(RemotingCommand send, long ticket) {
        send.addExtField(TICKET_FIELD, Long.toString(ticket));
    }

    @Override
    protected void doResponse(ChannelHandlerContext ctx, RemotingCommand request, RemotingCommand response) {
        String field = RequestFields.get(request, TICKET_FIELD);
        long ticket = field.isEmpty() ? WritePermit.REFUSED : Long.parseLong(field);
        super.doResponse(ctx, request, listener.onStored(ctx, ticket, request, response));
    }
}
