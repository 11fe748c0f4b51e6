package io.mqcontroller.server.port;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.proto.frame.Admitted;
import io.mqcontroller.proto.frame.InputBuffer;
import io.mqcontroller.shared.log.LogLimiter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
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
 * Bounds the bytes that a class of connections holds together. Over the limit, the connections that have held theirs longest are closed. So
 * a flood displaces itself, and a client that authenticates, sends and reads promptly gets through. Any thread.
 */
public final class ConnectionBudget {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionBudget.class);

    /** The objects of a channel and its pipeline, about. */
    static final int BYTES_PER_CONNECTION = 2 << 10;

    /** This much unfinished input is free, so that a heartbeat which arrives in two packets never costs a broker its connection. */
    static final int FREE_INPUT_BYTES = 1 << 10;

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

    /** From the time when a connection is {@link Admitted}, charges it for its {@link InputBuffer}s and its unsent responses. */
    void chargeOnceAdmitted(Channel channel) {
        channel.pipeline().addFirst(new AdmittedConnection());
    }

    private final class AdmittedConnection extends ChannelInboundHandlerAdapter {
        private List<InputBuffer> buffers = List.of();
        private long chargedBytes;
        private long framesRead;

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event == Admitted.EVENT && buffers.isEmpty()) {
                buffers = ctx.pipeline().toMap().values().stream()
                        .filter(InputBuffer.class::isInstance)
                        .map(InputBuffer.class::cast)
                        .toList();
                chargeUnsent(ctx.channel());
            }
            ctx.fireUserEventTriggered(event);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext ctx) {
            ctx.fireChannelReadComplete();
            long held = 0;
            long frames = 0;
            for (InputBuffer buffer : buffers) {
                held += buffer.heldBytes();
                frames += buffer.framesRead();
            }
            // A busy connection always holds part of a frame. Only the age of that frame counts.
            if (frames != framesRead) {
                framesRead = frames;
                chargeInput(ctx.channel(), 0);
            }
            chargeInput(ctx.channel(), held > FREE_INPUT_BYTES ? held : 0);
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext ctx) {
            chargeInput(ctx.channel(), 0);
        }

        private void chargeInput(Channel channel, long bytes) {
            long added = bytes - chargedBytes;
            chargedBytes = bytes;
            if (added > 0) {
                charge(channel, added);
            } else if (added < 0) {
                refund(channel, -added);
            }
        }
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
                LOG.atWarn()
                        .addKeyValue("remote", displaced.remoteAddress())
                        .addKeyValue("limit_bytes", limitBytes)
                        .addKeyValue("skipped", log.takeSkipped())
                        .addKeyValue(
                                "cause",
                                quoted("unauthenticated or slow clients hold too much memory, so the oldest connection"
                                        + " is closed"))
                        .log("event=connection_displaced");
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
