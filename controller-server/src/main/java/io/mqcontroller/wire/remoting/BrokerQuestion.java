package io.mqcontroller.wire.remoting;

import io.mqcontroller.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;

/** Asks a running broker of any release for its configuration or state, as {@code mqadmin} does. Read-only. */
public enum BrokerQuestion {
    /** Asks for the configuration, as properties. */
    CONFIGURATION(26),
    /**
     * Asks for the state: begin and end of its log, free disk space, and much more, as a JSON object with an object {@code
     * table} of texts.
     */
    RUNTIME_INFO(28);

    private final int requestCode;

    BrokerQuestion(int requestCode) {
        this.requestCode = requestCode;
    }

    /**
     * Blocks until the answer is there.
     *
     * @param timeoutMs for the connection, and again for each piece of the answer
     * @throws IOException also if the broker refuses, or if what answers is none
     */
    public byte[] ask(String host, int port, int timeoutMs) throws IOException {
        InetSocketAddress address = new InetSocketAddress(host, port);
        if (address.isUnresolved()) {
            throw new UnknownHostException("unknown host " + host);
        }
        try (Socket socket = new Socket()) {
            socket.connect(address, timeoutMs);
            socket.setSoTimeout(timeoutMs);
            ByteBuf request = FrameWriter.write(
                    UnpooledByteBufAllocator.DEFAULT,
                    HeaderType.JSON,
                    Answer.of(requestCode, ""),
                    requestCode,
                    FrameWriter.REQUEST);
            socket.getOutputStream().write(ByteBufUtil.getBytes(request));
            return answer(socket.getInputStream());
        } catch (MalformedFrameException e) {
            throw new IOException("the server at that address is not a broker: " + e.getMessage(), e);
        }
    }

    private byte[] answer(InputStream in) throws IOException, MalformedFrameException {
        FrameReader reader = new FrameReader();
        ByteBuf received = Unpooled.buffer();
        byte[] piece = new byte[8192];
        while (true) {
            int length = in.read(piece);
            if (length < 0) {
                throw new IOException("the connection was closed without a response");
            }
            received.writeBytes(piece, 0, length);
            IncomingFrame frame = reader.read(received, FrameReader.MAX_FRAME_BYTES);
            if (frame != null && frame.isResponse() && frame.opaque() == requestCode) {
                if (frame.code() != ResponseCode.SUCCESS) {
                    throw new IOException("the broker rejected the request with code " + frame.code());
                }
                return ByteBufUtil.getBytes(frame.body());
            }
        }
    }
}
