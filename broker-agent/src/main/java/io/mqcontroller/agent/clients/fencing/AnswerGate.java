package io.mqcontroller.agent.clients.fencing;

import io.mqcontroller.agent.runtime.WakeUpBatch;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.NoSuchElementException;
import org.apache.rocketmq.remoting.netty.NettyEncoder;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.RemotingCodeDistributionHandler;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Checks the write permit a last time at the moment in which an answer goes into the socket. An answer changes threads after it was
 * decided on, and a process that is frozen in between would send it when it wakes, long after there is another master.
 *
 * <p>The ticket travels as a field of the answer to the {@link AnswerWriter}, on the thread that encrypts, or else on the socket's. Two things
 * wait behind the gate: under TLS all bytes, because the last check precedes the encryption, and answers that a client does not read.
 */
public final class AnswerGate {
    private static final String TICKET_FIELD = "_mqcAnswerTicket";
    private static final AttributeKey<Boolean> INSTALLED = AttributeKey.valueOf("mqagent-answer-gate");

    private final WritesInProgress writes;

    public AnswerGate(WritesInProgress writes) {
        this.writes = writes;
    }

    /**
     * The answer to a write with this ticket: the given answer, with what is needed to check the permit again, or an
     * answer that promises nothing.
     */
    public RemotingCommand guard(
            ChannelHandlerContext ctx, long ticket, RemotingCommand request, RemotingCommand response) {
        if (!WriteAnswers.promises(response.getCode())) {
            return response;
        }
        if (!writes.mayAcknowledge(ticket)) {
            return WriteAnswers.overtaken(request);
        }
        if (!request.isOnewayRPC() && isInstalled(ctx.channel())) {
            response.addExtField(TICKET_FIELD, Long.toString(ticket));
        }
        return response;
    }

    static boolean hasTicket(RemotingCommand answer) {
        return answer.getExtFields() != null && answer.getExtFields().containsKey(TICKET_FIELD);
    }

    static long takeTicket(RemotingCommand answer) {
        return Long.parseLong(answer.getExtFields().remove(TICKET_FIELD));
    }

    /** Puts the gate's handlers into the channel if they are not there yet. False: the channel is closed. */
    private boolean isInstalled(Channel channel) {
        if (channel.attr(INSTALLED).get() == null) {
            synchronized (channel) {
                if (channel.attr(INSTALLED).get() == null) {
                    channel.attr(INSTALLED).set(install(channel.pipeline()));
                }
            }
        }
        return channel.attr(INSTALLED).get();
    }

    @SuppressWarnings("deprecation") // The way in which RocketMQ gives its handlers executors of their own.
    private boolean install(ChannelPipeline pipeline) {
        ChannelHandlerContext encoder = pipeline.context(NettyEncoder.class);
        if (encoder == null) {
            return false;
        }
        try {
            boolean encrypted = pipeline.get(NettyRemotingServer.TLS_HANDLER_NAME) != null;
            pipeline.addBefore(
                    encrypted ? encoder.executor() : null,
                    encoder.name(),
                    "mqagent-answer-writer",
                    new AnswerWriter(writes));
            // A response must pass that handler before it takes the bypass.
            CallsInFlight.of(pipeline.channel());
            pipeline.addBefore(
                    ImmediateEventExecutor.INSTANCE,
                    CallsInFlight.NAME,
                    "mqagent-codec-bypass",
                    new CodecBypass(encoder));
            // Encrypted responses have had their last check, so they may share a system call.
            pipeline.addFirst(
                    "mqagent-joiner",
                    encrypted
                            ? new FlushConsolidationHandler(
                                    FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true)
                            : new PacketJoiner());
            return true;
        } catch (NoSuchElementException closed) {
            return false;
        }
    }

    /** Passes answers with a ticket from the calling thread to the {@link AnswerWriter}'s, which is woken once for a burst of them. */
    private static final class CodecBypass extends ChannelOutboundHandlerAdapter {
        private final ChannelHandlerContext encoder;
        private final Runnable flush;
        /** Counts responses for RocketMQ's traffic log, on any thread; null if the channel has none. */
        private final RemotingCodeDistributionHandler counter;

        CodecBypass(ChannelHandlerContext encoder) {
            this.encoder = encoder;
            flush = encoder::flush;
            counter = encoder.pipeline().get(RemotingCodeDistributionHandler.class);
        }

        @Override
        public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) throws Exception {
            if (!(message instanceof RemotingCommand answer && hasTicket(answer))) {
                ctx.writeAndFlush(message, promise);
                return;
            }
            if (counter == null) {
                encoder.write(message, promise);
            } else {
                counter.write(encoder, message, promise);
            }
            WakeUpBatch.runOrDefer(flush);
        }

        /** Each write has been flushed along its own route. */
        @Override
        public void flush(ChannelHandlerContext ctx) {}
    }
}
