package io.mqcontroller.server.agents;

import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.proto.controller.ClientFrame;
import io.mqcontroller.proto.frame.FrameException;
import io.mqcontroller.proto.frame.FrameFormat;
import io.mqcontroller.proto.frame.PayloadReader;
import io.mqcontroller.server.port.FrameParser;
import io.mqcontroller.wire.CloseReason;
import io.mqcontroller.wire.MalformedFrameException;
import io.netty.buffer.ByteBuf;
import java.util.function.BooleanSupplier;

/** Reads the protobuf frames of one agent or tool. */
final class AgentFrameParser implements FrameParser<ClientFrame> {
    /** Holds a response with truncated messages or diagnostics. */
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final PayloadReader payloads;
    private final int maxFrameBytes;
    private final BooleanSupplier expectsResponses;
    private boolean prefaceRead;

    /** @param expectsResponses whether a request was relayed on this connection, whose response may exceed {@code maxFrameBytes} */
    AgentFrameParser(int maxFrameBytes, BooleanSupplier expectsResponses) {
        this.maxFrameBytes = maxFrameBytes;
        this.expectsResponses = expectsResponses;
        payloads = new PayloadReader(FrameFormat.CLIENT_PREFACE, Math.max(maxFrameBytes, MAX_RESPONSE_BYTES));
    }

    @Override
    public ClientFrame read(ByteBuf input, boolean trusted) throws MalformedFrameException {
        int length = prefaceRead && input.readableBytes() >= Integer.BYTES ? input.getInt(input.readerIndex()) : 0;
        if (length > maxFrameBytes && !expectsResponses.getAsBoolean()) {
            throw new MalformedFrameException(
                    CloseReason.BAD_FRAME,
                    "a payload has 1 to " + maxFrameBytes + " bytes here, this one claims " + length);
        }
        try {
            ByteBuf payload = payloads.read(input);
            prefaceRead |= payload != null;
            return payload == null ? null : parse(payload);
        } catch (FrameException e) {
            throw new MalformedFrameException(CloseReason.BAD_FRAME, e.getMessage());
        }
    }

    private static ClientFrame parse(ByteBuf payload) throws MalformedFrameException {
        ClientFrame frame;
        try {
            frame = ClientFrame.parseFrom(payload.nioBuffer());
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedFrameException(
                    CloseReason.BAD_FRAME, "the payload of a frame cannot be read: " + e.getMessage());
        }
        if (frame.getRequestId() == 0) {
            throw new MalformedFrameException(CloseReason.BAD_FRAME, "a request has no number");
        }
        return frame;
    }
}
