package io.mqcontroller.agent.clients.fencing;

import io.mqcontroller.agent.compat.Feature;
import io.mqcontroller.agent.compat.OrdinarySends;
import io.mqcontroller.agent.compat.RequestFields;
import io.mqcontroller.agent.runtime.WritePermit;
import io.netty.channel.ChannelHandlerContext;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.SendMessageProcessor;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lets the dispatcher check the write permit again when RocketMQ's processor of sends responds, which it does on any thread. */
@NullMarked
public final class PermittedSendProcessor extends SendMessageProcessor {
    /** Carries the ticket from the request to its response. A client's own value is overwritten. */
    private static final String TICKET_FIELD = "_mqcWriteTicket";

    private final Listener listener;
    private final boolean exportsMetrics;
    private final @Nullable OrdinarySends ordinary;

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
        exportsMetrics = broker.getBrokerConfig().getMetricsExporterType().isEnable();
        ordinary = Feature.SHORTCUTS.isProven() ? new OrdinarySends(broker, this, exportsMetrics) : null;
    }

    /** To be called right before the send is processed. Its signature is invalid afterwards. */
    public static void attachTicket(RemotingCommand send, long ticket) {
        send.addExtField(TICKET_FIELD, Long.toString(ticket));
    }

    @Override
    public @Nullable RemotingCommand processRequest(ChannelHandlerContext ctx, RemotingCommand request)
            throws RemotingCommandException {
        boolean stored =
                ordinary != null && ordinary.maybeStore(ctx, request, response -> doResponse(ctx, request, response));
        return stored ? null : super.processRequest(ctx, request);
    }

    @Override
    protected void doResponse(ChannelHandlerContext ctx, RemotingCommand request, RemotingCommand response) {
        String field = RequestFields.get(request, TICKET_FIELD);
        long ticket = field.isEmpty() ? WritePermit.REFUSED : Long.parseLong(field);
        RemotingCommand guarded = listener.onStored(ctx, ticket, request, response);
        if (exportsMetrics) {
            super.doResponse(ctx, request, guarded);
        } else {
            WriteAnswers.send(ctx, request, guarded);
        }
    }
}
