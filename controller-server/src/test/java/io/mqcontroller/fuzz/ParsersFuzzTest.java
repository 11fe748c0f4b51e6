package io.mqcontroller.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.frame.FrameException;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.frame.PayloadReader;
import io.mqcontroller.raft.transport.HostPort;
import io.mqcontroller.shared.config.ConfigFile;
import io.mqcontroller.wire.MalformedFrameException;
import io.mqcontroller.wire.remoting.FrameReader;
import io.mqcontroller.wire.remoting.IncomingFrame;
import io.mqcontroller.wire.remoting.RequestSignature;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Optional;

/**
 * Parsers of what strangers send: bytes are understood or refused by the parser's own exception, and nothing else happens.
 * Usually runs over the inputs that were kept; {@code JAZZER_FUZZ=1} with one of the tests looks for new ones.
 */
class ParsersFuzzTest {
    @FuzzTest(maxDuration = "30m")
    void framesOfRocketMq(byte[] received) {
        ByteBuf in = Unpooled.wrappedBuffer(received);
        FrameReader reader = new FrameReader();
        try {
            for (IncomingFrame frame = reader.read(in, FrameReader.MAX_FRAME_BYTES);
                    frame != null;
                    frame = reader.read(in, FrameReader.MAX_FRAME_BYTES)) {
                RequestSignature.isRight(frame, "secret");
            }
        } catch (MalformedFrameException refused) {
            // As it should be.
        }
    }

    @FuzzTest(maxDuration = "30m")
    void framesOfAgents(byte[] received) {
        ByteBuf in = Unpooled.wrappedBuffer(received);
        PayloadReader reader = new PayloadReader(FrameFormat.CLIENT_PREFACE, FrameFormat.MAX_FIRST_PAYLOAD_BYTES);
        try {
            for (ByteBuf payload = reader.read(in); payload != null; payload = reader.read(in)) {
                ClientFrame frame = ClientFrame.parseFrom(payload.nioBuffer());
                assertEquals(frame, ClientFrame.parseFrom(frame.toByteString()));
            }
        } catch (FrameException | InvalidProtocolBufferException refused) {
            // As it should be.
        }
    }

    @FuzzTest(maxDuration = "30m")
    void configurationFiles(byte[] file) {
        try {
            ConfigFile.parse(file).values().values().forEach(ConfigFile::addresses);
        } catch (IllegalArgumentException refused) {
            // As it should be.
        }
    }

    /** What is understood is written so that it is understood again. */
    @FuzzTest(maxDuration = "30m")
    void addresses(FuzzedDataProvider data) {
        String text = data.consumeRemainingAsString();
        Optional<HostPort> read = HostPort.read(text);
        read.ifPresent(address -> assertEquals(address, HostPort.parse(address.toString())));
    }
}
