package io.mqcontroller.server.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;

/** Writes server-sent events to a connection, in chunks. What the client does not read waits in memory, up to a limit. */
final class EventStreamWriter implements HttpStream.Outlet {
    static final String CONTENT_TYPE = "text/event-stream; charset=utf-8";

    /** The limit of unread bytes: more than a reconnecting client gets at once, and harmless if all clients stop reading. */
    private static final int MAX_WAITING_BYTES = 1 << 20;

    private final ChannelHandlerContext context;

    EventStreamWriter(ChannelHandlerContext context) {
        this.context = context;
        context.channel().config().setWriteBufferWaterMark(new WriteBufferWaterMark(0, MAX_WAITING_BYTES));
    }

    /** Writes the header of the response. On the event loop; events that were sent before wait in the queue of the loop. */
    void begin() {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        head.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, CONTENT_TYPE)
                .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED)
                // Keeps proxies from buffering events.
                .set("X-Accel-Buffering", "no")
                .set("X-Content-Type-Options", "nosniff")
                .set("Cross-Origin-Resource-Policy", "same-origin");
        context.writeAndFlush(head).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    @Override
    public boolean send(byte[] bytes) {
        if (!context.channel().isActive()) {
            return false;
        }
        if (!context.channel().isWritable()) {
            context.close();
            return false;
        }
        // Always by a task of the event loop, so that no event overtakes the header.
        context.executor()
                .execute(() -> context.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)))
                        .addListener(ChannelFutureListener.CLOSE_ON_FAILURE));
        return true;
    }

    @Override
    public void close() {
        context.close();
    }
}
