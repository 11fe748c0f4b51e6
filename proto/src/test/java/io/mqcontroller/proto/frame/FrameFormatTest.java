package io.mqcontroller.proto.frame;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.ClientFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class FrameFormatTest {
    private static final ClientFrame HELLO =
            ClientFrame.newBuilder().setRequestId(7).build();
    private static final int LIMIT = 4 << 20;

    @Test
    void aStreamAndAChannelWriteTheSameBytes() {
        ByteBuf frame = FrameWriter.frame(ByteBufAllocator.DEFAULT, HELLO);
        assertArrayEquals(ByteBufUtil.getBytes(frame), FrameFormat.frame(HELLO));
        frame.release();
    }

    @Test
    void whatIsWrittenIsRead() throws IOException {
        byte[] bytes = FrameFormat.frame(HELLO);
        assertArrayEquals(HELLO.toByteArray(), FrameFormat.read(stream(bytes), LIMIT));
    }

    @Test
    void anyFlippedBitIsFound() throws IOException {
        byte[] bytes = FrameFormat.frame(HELLO);
        for (int bit = 0; bit < (bytes.length - 8) * 8; bit++) {
            byte[] flipped = bytes.clone();
            flipped[8 + bit / 8] ^= (byte) (1 << (bit % 8));
            IOException refused = assertThrows(IOException.class, () -> FrameFormat.read(stream(flipped), LIMIT));
            assertTrue(refused.getMessage().contains("checksum"), refused.getMessage());
        }
    }

    @Test
    void lengthsThatNoFrameHasAreRefusedBeforeAnythingIsKept() {
        for (int length : new int[] {0, -1, LIMIT + 1, Integer.MAX_VALUE}) {
            byte[] head =
                    java.nio.ByteBuffer.allocate(8).putInt(length).putInt(0).array();
            IOException refused = assertThrows(IOException.class, () -> FrameFormat.read(stream(head), LIMIT));
            assertTrue(refused.getMessage().endsWith("claims " + length), refused.getMessage());
        }
    }

    @Test
    void anotherProtocolIsRefused() {
        assertThrows(
                IOException.class,
                () -> FrameFormat.readPreface(
                        stream("HTTP/1.1".getBytes(StandardCharsets.US_ASCII)), FrameFormat.CLIENT_PREFACE));
    }

    private static DataInputStream stream(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }
}
