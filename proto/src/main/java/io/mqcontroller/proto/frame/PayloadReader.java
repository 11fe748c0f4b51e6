package io.mqcontroller.proto.frame;

import io.netty.buffer.ByteBuf;

/**
 * Reads the payloads of frames out of the received bytes of one connection. A length is checked before anything is kept for it,
 * and a payload only counts when its checksum is right. After a {@link FrameException} the connection can't be read any further.
 */
public final class PayloadReader {
    private final int expectedPreface;
    private int maxPayloadBytes;
    private boolean prefaceRead;
    private boolean firstFrameRead;

    /**
     * @param expectedPreface that the connection must begin with, in either direction
     * @param maxPayloadBytes of a frame after the first; at most {@link FrameDecoder#MAX_PAYLOAD_BYTES}
     */
    public PayloadReader(int expectedPreface, int maxPayloadBytes) {
        this.expectedPreface = expectedPreface;
        this.maxPayloadBytes = Math.min(maxPayloadBytes, FrameDecoder.MAX_PAYLOAD_BYTES);
    }

    void allowLongestFrames() {
        maxPayloadBytes = FrameDecoder.MAX_PAYLOAD_BYTES;
    }

    /**
     * Reads the next payload, if its frame is there in full.
     *
     * @return null while bytes are missing; else a slice of {@code in}, which is not retained
     * @throws FrameException if this is not a frame
     */
    public ByteBuf read(ByteBuf in) {
        if (!prefaceRead && !readPreface(in) || in.readableBytes() < FrameDecoder.HEAD_BYTES) {
            return null;
        }
        int length = in.getInt(in.readerIndex());
        int limit = firstFrameRead ? maxPayloadBytes : FrameDecoder.MAX_FIRST_PAYLOAD_BYTES;
        if (length < 1 || length > limit) {
            throw new FrameException("a payload has 1 to " + limit + " bytes here, this one claims " + length);
        }
        if (in.readableBytes() < FrameDecoder.HEAD_BYTES + length) {
            return null;
        }
        int expected = in.getInt(in.readerIndex() + Integer.BYTES);
        int found = FrameDecoder.checksumOf(in, in.readerIndex() + FrameDecoder.HEAD_BYTES, length);
        if (expected != found) {
            throw new FrameException(String.format(
                    "a frame of %d bytes has checksum %08x, its head says %08x", length, found, expected));
        }
        in.skipBytes(FrameDecoder.HEAD_BYTES);
        firstFrameRead = true;
        return in.readSlice(length);
    }

    private boolean readPreface(ByteBuf in) {
        if (in.readableBytes() < Integer.BYTES) {
            return false;
        }
        int preface = in.readInt();
        if (preface != expectedPreface) {
            throw new FrameException(
                    String.format("a connection begins with %08x, this one began with %08x", expectedPreface, preface));
        }
        prefaceRead = true;
        return true;
    }
}
