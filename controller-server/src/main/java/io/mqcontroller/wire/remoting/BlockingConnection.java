package io.mqcontroller.wire.remoting;

import io.mqcontroller.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import javax.net.SocketFactory;
import org.jspecify.annotations.NullMarked;

/** Sends requests to a broker or name server, one at a time. Not thread safe. */
@NullMarked
public final class BlockingConnection implements AutoCloseable {
    /** A table of all topics can exceed the limit of requests. */
    private static final int MAX_RESPONSE_BYTES = 64 << 20;

    private static final int READ_BYTES = 8192;

    private final Socket socket;
    private final FrameReader reader = new FrameReader();
    private final ByteBuf received = Unpooled.buffer();
    private int opaque;

    public record Response(int code, HeaderTexts header, byte[] body) {}

    /** @param timeoutMs for the connection, and again for each part of a response */
    public BlockingConnection(String host, int port, SocketFactory sockets, int timeoutMs) throws IOException {
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new UnknownHostException("unknown host " + host);
        }
        socket = sockets.createSocket();
        try {
            socket.connect(address, timeoutMs);
            socket.setSoTimeout(timeoutMs);
            socket.setTcpNoDelay(true);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    public Response call(Answer request) throws IOException {
        ByteBuf frame = FrameWriter.write(
                UnpooledByteBufAllocator.DEFAULT, HeaderType.JSON, request, ++opaque, FrameWriter.REQUEST);
        try {
            socket.getOutputStream().write(ByteBufUtil.getBytes(frame));
            return readResponse();
        } catch (MalformedFrameException e) {
            throw new IOException("the server at that address is not a broker or name server: " + e.getMessage(), e);
        } finally {
            frame.release();
        }
    }

    private Response readResponse() throws IOException, MalformedFrameException {
        while (true) {
            IncomingFrame frame = reader.read(received.discardReadBytes(), MAX_RESPONSE_BYTES);
            if (frame != null && frame.isResponse() && frame.opaque() == opaque) {
                return new Response(frame.code(), HeaderTexts.of(frame), ByteBufUtil.getBytes(frame.body()));
            } else if (frame == null && received.writeBytes(socket.getInputStream(), READ_BYTES) < 0) {
                throw new IOException("the connection was closed without a response");
            }
        }
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // No request is pending, so nothing is lost.
        }
    }
}
