package io.mqcontroller.agent.log;

import java.nio.ByteBuffer;
import org.apache.rocketmq.common.message.MessageDecoder;

/** The first fields of a message in a commit log, or of the empty rest of a file. The log may end within them. */
public final class MessageHeader {
    /** Size and magic code: with less nothing is known. */
    public static final int MIN_BYTES = 2 * Integer.BYTES;

    private static final int OFFSET_POSITION = MessageDecoder.MESSAGE_PHYSIC_OFFSET_POSITION;

    /** Up to the message's own offset in the log. */
    public static final int BYTES = OFFSET_POSITION + Long.BYTES;

    private final ByteBuffer bytes;

    /** @param bytes have the header at their position */
    public MessageHeader(ByteBuffer bytes) {
        this.bytes = bytes.slice();
    }

    /** Of the whole message, or of the rest of the file. */
    public int size() {
        return bytes.getInt(0);
    }

    /** Of a complete header. */
    public int bodyChecksum() {
        return bytes.getInt(MIN_BYTES);
    }

    public boolean isComplete() {
        return bytes.limit() >= BYTES;
    }

    public boolean isRestOfFile() {
        return hasMagicCode(MessageDecoder.BLANK_MAGIC_CODE);
    }

    public boolean isMessage() {
        return hasMagicCode(MessageDecoder.MESSAGE_MAGIC_CODE) || hasMagicCode(MessageDecoder.MESSAGE_MAGIC_CODE_V2);
    }

    /** A body may hold what looks like a header, but hardly one that names its own place. */
    public boolean isMessageAt(long offset) {
        return isComplete() && isMessage() && bytes.getLong(OFFSET_POSITION) == offset;
    }

    /** For a search, which tries each byte and runs too rarely to be compiled. Both magic codes begin with the same byte. */
    static boolean isMessageAt(byte[] log, int index, long offset) {
        return log[index + MessageDecoder.MESSAGE_MAGIC_CODE_POSITION]
                        == (byte) (MessageDecoder.MESSAGE_MAGIC_CODE >>> 24)
                && new MessageHeader(ByteBuffer.wrap(log, index, BYTES)).isMessageAt(offset);
    }

    private boolean hasMagicCode(int code) {
        return bytes.limit() >= MIN_BYTES && bytes.getInt(MessageDecoder.MESSAGE_MAGIC_CODE_POSITION) == code;
    }
}
