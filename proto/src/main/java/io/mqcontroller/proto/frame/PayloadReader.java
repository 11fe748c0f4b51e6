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
     * @param maxPayloadBytes of a frame after the first; at most {@link FrameFormat#MAX_PAYLOAD_BYTES}
     */
    public PayloadReader(int expectedPreface, int maxPayloadBytes) {
        this.expectedPreface = expectedPreface;
        this.maxPayloadBytes = Math.min(maxPayloadBytes, FrameFormat.MAX_PAYLOAD_BYTES);
    }

    void allowLongestFrames() {
        maxPayloadBytes = FrameFormat.MAX_PAYLOAD_BYTES;
    }

    /**
     * Reads the next payload, if its frame is there in full.
     *
     * @return null while bytes are missing; else a slice of {@code in}, which is not retained
     * @throws FrameException if this is not a frame
     */
    public ByteBuf read(ByteBuf in) throws FrameException {
        if (!prefaceRead && !readPreface(in) || in.readableBytes() < FrameFormat.HEAD_BYTES) {
            return null;
        }
        int length = in.getInt(in.readerIndex());
        FrameFormat.checkLength(length, firstFrameRead ? maxPayloadBytes : FrameFormat.MAX_FIRST_PAYLOAD_BYTES);
        if (in.readableBytes() < FrameFormat.HEAD_BYTES + length) {
            return null;
        }
        int expected = in.getInt(in.readerIndex() + Integer.BYTES);
        FrameFormat.checkPayload(in.nioBuffer(in.readerIndex() + FrameFormat.HEAD_BYTES, length), expected);
        in.skipBytes(FrameFormat.HEAD_BYTES);
        firstFrameRead = true;
        return in.readSlice(length);
    }

    private boolean readPreface(ByteBuf in) throws FrameException {
        if (in.readableBytes() < Integer.BYTES) {
            return false;
        }
        FrameFormat.checkPreface(in.readInt(), expectedPreface);
        prefaceRead = true;
        return true;
    }
}
