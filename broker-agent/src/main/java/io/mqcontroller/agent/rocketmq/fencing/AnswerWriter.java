package io.mqcontroller.agent.rocketmq.fencing;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.concurrent.PromiseNotifier;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/**
 * Encodes the answers to writes, checks their permit, and writes them into one socket, on that socket's thread.
 *
 * <p>A thread that is frozen between the check and the system call still answers when it wakes. Answers therefore share a system call
 * only with all-ack, where the next master has their messages too.
 */
final class AnswerWriter extends ChannelOutboundHandlerAdapter {
    private static final int MAX_BATCH = 64;
    private static final int USUAL_ANSWER_BYTES = 384;

    private final WritesInProgress writes;
    private final BooleanSupplier allAck;
    private final List<Ticketed> batch = new ArrayList<>();

    private record Ticketed(long ticket, RemotingCommand answer, ChannelPromise promise) {}

    AnswerWriter(WritesInProgress writes, BooleanSupplier allAck) {
        this.writes = writes;
        this.allAck = allAck;
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        if (!(message instanceof RemotingCommand answer && AnswerGate.hasTicket(answer))) {
            ctx.write(message, promise);
            return;
        }
        long ticket = AnswerGate.takeTicket(answer);
        if (!batch.isEmpty() && batch.get(0).ticket() != ticket) {
            send(ctx);
        }
        batch.add(new Ticketed(ticket, answer, promise));
        if (batch.size() >= MAX_BATCH || answer.getCode() != ResponseCode.SUCCESS || !allAck.getAsBoolean()) {
            send(ctx);
        } else if (batch.size() == 1) {
            // Runs after the answers that are queued for this thread already; it waits for no others.
            ctx.executor().execute(() -> send(ctx));
        }
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        send(ctx);
        ctx.close(promise);
    }

    private void send(ChannelHandlerContext ctx) {
        if (batch.isEmpty()) {
            return;
        }
        List<Ticketed> answers = List.copyOf(batch);
        batch.clear();
        ChannelPromise written = ctx.newPromise();
        answers.forEach(each -> written.addListener(new PromiseNotifier<>(each.promise())));
        // Outside the heap: Netty would copy it there itself, after the check.
        ByteBuf bytes = ctx.alloc().directBuffer(answers.size() * USUAL_ANSWER_BYTES);
        try {
            answers.forEach(each -> encode(each.answer(), bytes));
            if (!writes.mayAcknowledge(answers.get(0).ticket())) {
                bytes.clear();
                answers.forEach(each -> encode(WriteAnswers.overtaken(each.answer()), bytes));
            }
        } catch (RuntimeException e) {
            bytes.release();
            written.setFailure(e);
            return;
        }
        ctx.writeAndFlush(bytes, written);
    }

    private static void encode(RemotingCommand answer, ByteBuf into) {
        answer.fastEncodeHeader(into);
        if (answer.getBody() != null) {
            into.writeBytes(answer.getBody());
        }
    }
}
