package io.mqcontroller.agent.clients.fencing;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Encodes the answers to writes, checks their permit, and writes them into one socket.
 *
 * <p>A thread that is frozen between the check and the system call still answers when it wakes, so each answer is flushed before the next
 * one is checked. Under TLS, that flush only encrypts it.
 */
final class AnswerWriter extends ChannelOutboundHandlerAdapter {
    private static final int USUAL_ANSWER_BYTES = 384;

    private final WritesInProgress writes;

    AnswerWriter(WritesInProgress writes) {
        this.writes = writes;
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        if (!(message instanceof RemotingCommand answer && AnswerGate.hasTicket(answer))) {
            ctx.write(message, promise);
            return;
        }
        long ticket = AnswerGate.takeTicket(answer);
        // Outside the heap: Netty would copy it there itself, after the check.
        ByteBuf bytes = ctx.alloc().directBuffer(USUAL_ANSWER_BYTES);
        try {
            encode(answer, bytes);
            if (!writes.mayAcknowledge(ticket)) {
                encode(WriteAnswers.overtaken(answer), bytes.clear());
            }
        } catch (RuntimeException e) {
            bytes.release();
            throw e;
        }
        ctx.writeAndFlush(bytes, promise);
    }

    private static void encode(RemotingCommand answer, ByteBuf into) {
        answer.fastEncodeHeader(into);
        if (answer.getBody() != null) {
            into.writeBytes(answer.getBody());
        }
    }
}
