package io.mqcontroller.server.port;

import io.mqcontroller.proto.frame.Admitted;
import io.mqcontroller.proto.log.LogLimiter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the bytes that connections of unauthenticated clients hold together. Over the limit the oldest connections are closed, so a
 * flood displaces itself, and a client that authenticates promptly gets through. Any thread.
 */
public final class ConnectionBudget {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionBudget.class);

    /** The objects of a channel and its pipeline, about. */
    static final int BYTES_PER_CONNECTION = 2 << 10;

    private static final long MAX_BYTES = 32L << 20;

    private final long limitBytes;
    private final LogLimiter log = new LogLimiter(1, 10_000);
    /** The oldest first. */
    private final Map<Channel, Long> charged = new LinkedHashMap<>();

    private long totalBytes;

    /** A budget of an eighth of the heap, and at most 32 MiB. */
    public ConnectionBudget() {
        this(Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / 8));
    }

    ConnectionBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Charges a new connection for everything that it sends and is sent, until it is {@link Admitted}. */
    void chargeUntilAdmitted(Channel channel) {
        charge(channel, BYTES_PER_CONNECTION);
        channel.pipeline().addFirst(new ChannelDuplexHandler() {
            @Override
            public void channelRead(ChannelHandlerContext ctx, Object message) {
                charge(channel, sizeOf(message));
                ctx.fireChannelRead(message);
            }

            @Override
            public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
                charge(channel, sizeOf(message));
                ctx.write(message, promise);
            }

            @Override
            public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
                ctx.fireUserEventTriggered(event);
                if (event == Admitted.EVENT) {
                    ctx.pipeline().remove(this);
                }
            }

            @Override
            public void handlerRemoved(ChannelHandlerContext ctx) {
                refund(channel, Long.MAX_VALUE);
            }
        });
    }

    /** Charges a connection for the responses that its client has not read yet. However long they are, three of them fit. */
    public void chargeUnsent(Channel channel) {
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
                long bytes = Math.min(sizeOf(message), limitBytes / 4);
                charge(channel, bytes);
                ctx.write(message, promise.unvoid()).addListener(sent -> refund(channel, bytes));
            }
        });
    }

    private static long sizeOf(Object message) {
        return message instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
    }

    private void charge(Channel channel, long bytes) {
        for (Channel displaced : add(channel, bytes)) {
            displaced.close();
            if (log.admits()) {
                LOG.warn(
                        "event=connection_displaced remote={} limit_bytes={} skipped={} cause=\"unauthenticated or slow clients"
                                + " hold too much memory, so the oldest connection is closed\"",
                        displaced.remoteAddress(),
                        limitBytes,
                        log.takeSkipped());
            }
        }
    }

    /** Returns the connections to close. The last one stays: its protocol limits what a single connection holds. */
    private synchronized List<Channel> add(Channel channel, long bytes) {
        charged.merge(channel, bytes, Long::sum);
        totalBytes += bytes;
        List<Channel> displaced = new ArrayList<>();
        Iterator<Map.Entry<Channel, Long>> oldest = charged.entrySet().iterator();
        while (totalBytes > limitBytes && charged.size() > 1) {
            Map.Entry<Channel, Long> entry = oldest.next();
            totalBytes -= entry.getValue();
            displaced.add(entry.getKey());
            oldest.remove();
        }
        return displaced;
    }

    private synchronized void refund(Channel channel, long bytes) {
        long held = charged.getOrDefault(channel, 0L);
        totalBytes -= Math.min(held, bytes);
        if (held > bytes) {
            charged.put(channel, held - bytes);
        } else {
            charged.remove(channel);
        }
    }
}
