package io.mqcontroller.proto.frame;

import com.google.protobuf.MessageLite;
import java.io.DataInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/** Defines a frame, and reads and writes one on a blocking stream. It needs no Netty, because a broker brings its own. */
@NullMarked
public final class FrameFormat {
    /** Begins a connection between controllers: "MQC" and version 1. */
    public static final int PEER_PREFACE = 0x4D51_4301;

    /** Begins a connection from an agent or a tool: "MQA" and version 1. */
    public static final int CLIENT_PREFACE = 0x4D51_4101;

    public static final int MAX_PAYLOAD_BYTES = 16 << 20;

    /** A connection that has not yet shown that it speaks the protocol gets little memory. */
    public static final int MAX_FIRST_PAYLOAD_BYTES = 64 << 10;

    static final int HEAD_BYTES = 8;

    private FrameFormat() {}

    public static byte[] preface(int preface) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(preface).array();
    }

    public static byte[] frame(MessageLite message) {
        byte[] payload = message.toByteArray();
        return ByteBuffer.allocate(HEAD_BYTES + payload.length)
                .putInt(payload.length)
                .putInt(checksumOf(ByteBuffer.wrap(payload)))
                .put(payload)
                .array();
    }

    public static void readPreface(DataInput in, int expected) throws IOException {
        checkPreface(in.readInt(), expected);
    }

    /** Returns the payload of the next frame. */
    public static byte[] read(DataInput in, int maxPayloadBytes) throws IOException {
        int length = in.readInt();
        checkLength(length, maxPayloadBytes);
        int checksum = in.readInt();
        byte[] payload = new byte[length];
        in.readFully(payload);
        checkPayload(ByteBuffer.wrap(payload), checksum);
        return payload;
    }

    static void checkPreface(int found, int expected) throws FrameException {
        if (found != expected) {
            throw new FrameException(String.format(
                    "the peer is not an mqcontroller: a connection begins with %08x, this one began with %08x",
                    expected, found));
        }
    }

    static void checkLength(int length, int limit) throws FrameException {
        if (length < 1 || length > limit) {
            throw new FrameException("a payload has 1 to " + limit + " bytes here, this one claims " + length);
        }
    }

    static void checkPayload(ByteBuffer payload, int expected) throws FrameException {
        int length = payload.remaining();
        int found = checksumOf(payload);
        if (found != expected) {
            throw new FrameException(String.format(
                    "a frame of %d bytes has checksum %08x, its head says %08x", length, found, expected));
        }
    }

    static int checksumOf(ByteBuffer payload) {
        CRC32C crc = new CRC32C();
        crc.update(payload);
        return (int) crc.getValue();
    }
}
