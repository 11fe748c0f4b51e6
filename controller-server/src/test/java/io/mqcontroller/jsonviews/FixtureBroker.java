package io.mqcontroller.jsonviews;

import io.mqcontroller.wire.MalformedFrameException;
import io.mqcontroller.wire.remoting.Answer;
import io.mqcontroller.wire.remoting.FrameReader;
import io.mqcontroller.wire.remoting.FrameWriter;
import io.mqcontroller.wire.remoting.HeaderType;
import io.mqcontroller.wire.remoting.IncomingFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Serves {@code brokers.txt} in RocketMQ's protocol. Every request succeeds and changes nothing. */
final class FixtureBroker implements AutoCloseable {
    private static final int READ_BYTES = 8192;

    private final Fixture bodies;
    private final LoopbackServer server;
    private final String name;
    private final Placeholders placeholders;
    private volatile List<String> variants = List.of();

    FixtureBroker(Path inputs, String name, Placeholders placeholders) throws IOException {
        bodies = Fixture.read(inputs.resolve("brokers.txt"));
        this.name = name;
        this.placeholders = placeholders;
        server = new LoopbackServer(this::serve);
        placeholders.define("$" + name.toUpperCase(Locale.ROOT), server.address());
    }

    void select(List<String> selected) {
        variants = Stream.concat(selected.stream().map(variant -> name + "-" + variant), Stream.of(name))
                .toList();
    }

    private void serve(Socket socket) throws IOException, MalformedFrameException {
        FrameReader reader = new FrameReader();
        ByteBuf received = Unpooled.buffer();
        while (received.writeBytes(socket.getInputStream(), READ_BYTES) >= 0) {
            IncomingFrame request = reader.read(received, FrameReader.MAX_FRAME_BYTES);
            if (request != null) {
                ByteBuf response = FrameWriter.response(
                        UnpooledByteBufAllocator.DEFAULT, HeaderType.JSON, request.opaque(), answer(request.code()));
                socket.getOutputStream().write(ByteBufUtil.getBytes(response));
                response.release();
            }
        }
    }

    private Answer answer(int code) {
        String body = placeholders.expand(
                bodies.find(Integer.toString(code), variants).orElse(""));
        return Answer.success()
                .with("offset", body.matches("\\d+") ? body : "0")
                .with("nextBeginOffset", 0)
                .withBody(body.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
