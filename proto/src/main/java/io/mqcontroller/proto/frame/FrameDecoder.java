package io.mqcontroller.proto.frame;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.List;

/**
 * Cuts a connection into frames; hands on each payload as a {@link ByteBuf} that the next handler releases.
 *
 * <p>A length is checked before anything is kept for it: a frame beyond the limit ends the connection when its head has
 * come. Anything that is not a frame raises one {@link FrameException} in the pipeline and closes the connection; what comes
 * after it is thrown away.
 */
public final class FrameDecoder extends ByteToMessageDecoder implements InputBuffer {
    private final PayloadReader payloads;
    private boolean failed;
    private long framesRead;

    /** @param expectedPreface that the connection must begin with, in either direction */
    public FrameDecoder(int expectedPreface) {
        this(expectedPreface, FrameFormat.MAX_PAYLOAD_BYTES);
    }

    /**
     * Takes only frames up to a length of the caller's choice.
     *
     * @param expectedPreface that the connection must begin with, in either direction
     * @param maxPayloadBytes of a frame after the first; at most {@link FrameFormat#MAX_PAYLOAD_BYTES}
     */
    public FrameDecoder(int expectedPreface, int maxPayloadBytes) {
        payloads = new PayloadReader(expectedPreface, maxPayloadBytes);
    }

    /** A decoder that takes only frames up to {@link FrameFormat#MAX_FIRST_PAYLOAD_BYTES} until the connection is {@link Admitted}. */
    public static FrameDecoder limitedUntilAdmitted(int expectedPreface) {
        return new FrameDecoder(expectedPreface, FrameFormat.MAX_FIRST_PAYLOAD_BYTES);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) throws Exception {
        if (event == Admitted.EVENT) {
            payloads.allowLongestFrames();
        }
        super.userEventTriggered(ctx, event);
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        if (failed) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            ByteBuf payload = payloads.read(in);
            if (payload != null) {
                framesRead++;
                out.add(payload.retain());
            }
        } catch (FrameException broken) {
            failed = true;
            in.skipBytes(in.readableBytes());
            ctx.fireExceptionCaught(broken);
            ctx.close();
        }
    }

    @Override
    public int heldBytes() {
        return internalBuffer().capacity();
    }

    @Override
    public long framesRead() {
        return framesRead;
    }
}
