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
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Writes server-sent events to a connection, in chunks, for as long as the client may read them. What the client does not read waits in
 * memory, up to a limit.
 */
final class EventStreamWriter implements HttpStream.Outlet {
    static final String CONTENT_TYPE = "text/event-stream; charset=utf-8";

    /** The limit of unread bytes: more than a reconnecting client gets at once, and harmless if all clients stop reading. */
    private static final int MAX_WAITING_BYTES = 1 << 20;

    private final ChannelHandlerContext context;
    private final BooleanSupplier permitted;
    private List<byte[]> pending = new ArrayList<>();

    /** @param permitted is asked on the event loop before each batch of events; false closes the connection */
    EventStreamWriter(ChannelHandlerContext context, BooleanSupplier permitted) {
        this.context = context;
        this.permitted = permitted;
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
        if (addAsFirst(bytes)) {
            context.executor().execute(this::writePending);
        }
        return true;
    }

    private synchronized boolean addAsFirst(byte[] event) {
        pending.add(event);
        return pending.size() == 1;
    }

    private synchronized List<byte[]> takePending() {
        List<byte[]> batch = pending;
        pending = new ArrayList<>();
        return batch;
    }

    /** One check covers a batch, because it may verify a certificate on a thread that also serves heartbeats. */
    private void writePending() {
        List<byte[]> batch = takePending();
        if (!permitted.getAsBoolean()) {
            context.close();
            return;
        }
        for (byte[] event : batch) {
            context.write(new DefaultHttpContent(Unpooled.wrappedBuffer(event)))
                    .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        }
        context.flush();
    }

    @Override
    public void close() {
        context.close();
    }
}
