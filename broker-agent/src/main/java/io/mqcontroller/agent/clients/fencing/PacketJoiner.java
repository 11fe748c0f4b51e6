package io.mqcontroller.agent.clients.fencing;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import org.jspecify.annotations.NullMarked;

/**
 * Lets the kernel join a burst of responses into few packets, by enabling Nagle's algorithm during the burst. Each response keeps its own
 * system call, which the {@link AnswerWriter} needs: the kernel delivers what it has taken, even if this process freezes.
 */
@NullMarked
final class PacketJoiner extends ChannelOutboundHandlerAdapter {
    private int flushesOfBurst;
    private boolean written;

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        written = true;
        ctx.write(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        int number = written ? ++flushesOfBurst : 0;
        written = false;
        if (number == 2) {
            setNoDelay(ctx.channel(), false);
        }
        ctx.flush();
        if (number == 1) {
            // Runs after the responses that already wait for this thread.
            ctx.executor().execute(() -> endBurst(ctx.channel()));
        }
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        sendHeldBytes(ctx.channel());
        ctx.close(promise);
    }

    private void endBurst(Channel channel) {
        if (flushesOfBurst > 1) {
            sendHeldBytes(channel);
        }
        flushesOfBurst = 0;
    }

    /** A close that resets the connection would discard them. */
    static void sendHeldBytes(Channel channel) {
        setNoDelay(channel, true);
    }

    private static void setNoDelay(Channel channel, boolean noDelay) {
        try {
            channel.config().setOption(ChannelOption.TCP_NODELAY, noDelay);
        } catch (ChannelException closed) {
            // The writes report it.
        }
    }
}
