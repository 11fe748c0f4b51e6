package io.mqcontroller.agent.log;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageVersion;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.jspecify.annotations.NullMarked;

/** Checks the bytes of one stored message for parts that never reached the disk, and so read as zeros. */
@NullMarked
public final class MessageBytes {
    /** The shortest header: the size, the body's checksum, the offsets, and when and where the message was born and stored. */
    static final int IDENTITY_BYTES = 88;

    private static final int SECTOR_BYTES = 512;
    private static final int CHECKSUM_POSITION = 8;
    private static final int SYS_FLAG_POSITION = 36;
    private static final int STORE_TIME_POSITION = 56;
    private static final int IPV6_EXTRA_BYTES = 12;
    private static final int RESERVED_BYTES = 20;
    private static final String PROPERTY_END = "\2";

    private final ByteBuffer bytes;

    /** @param message one that RocketMQ can parse */
    public MessageBytes(byte[] message) {
        bytes = ByteBuffer.wrap(message);
    }

    /** Needs only the header. */
    long storedWallMs() {
        return bytes.getLong(STORE_TIME_POSITION + extraBytes(MessageSysFlag.BORNHOST_V6_FLAG));
    }

    /**
     * No checksum covers the properties, and a producer may put zeros into them. So zeros count only if they fill whole sectors
     * exactly, or end the log: RocketMQ's encoder ends properties with a separator.
     */
    public boolean isTorn(long offset, boolean endsLog) {
        if (!new MessageHeader(bytes).isMessageAt(offset)
                || UtilAll.crc32(bytes.array(), bodyBegin(), bodyEnd() - bodyBegin())
                        != bytes.getInt(CHECKSUM_POSITION)) {
            return true;
        }
        int from = propertiesBegin();
        while (from < bytes.limit()) {
            int to = from;
            while (to < bytes.limit() && bytes.get(to) == 0) {
                to++;
            }
            boolean fillsSectors = (offset + from) % SECTOR_BYTES == 0 && (offset + to) % SECTOR_BYTES == 0;
            if (to > from && (fillsSectors || (endsLog && to == bytes.limit() && !endsInReservedBytes()))) {
                return true;
            }
            from = to + 1;
        }
        return false;
    }

    /**
     * RocketMQ 5.2.0 and 5.3.0 end each message of a light message queue with room for a checksum, and leave it unwritten by default.
     * Replication and upgrades bring such messages to every release.
     */
    private boolean endsInReservedBytes() {
        int length = Math.max(0, bytes.limit() - RESERVED_BYTES - propertiesBegin());
        String properties = new String(bytes.array(), propertiesBegin(), length, StandardCharsets.ISO_8859_1);
        return properties.endsWith(PROPERTY_END) && properties.contains(MessageConst.PROPERTY_INNER_MULTI_QUEUE_OFFSET);
    }

    /** Of two copies of a message, a torn one has more. */
    public long zerosAfterBody() {
        return IntStream.range(bodyEnd(), bytes.limit())
                .filter(at -> bytes.get(at) == 0)
                .count();
    }

    private int bodyBegin() {
        return IDENTITY_BYTES
                + extraBytes(MessageSysFlag.BORNHOST_V6_FLAG)
                + extraBytes(MessageSysFlag.STOREHOSTADDRESS_V6_FLAG);
    }

    private int bodyEnd() {
        return bodyBegin() + Math.max(0, bytes.getInt(bodyBegin() - Integer.BYTES));
    }

    private int propertiesBegin() {
        MessageVersion version =
                MessageVersion.valueOfMagicCode(bytes.getInt(MessageDecoder.MESSAGE_MAGIC_CODE_POSITION));
        return bodyEnd() + version.getTopicLengthSize() + version.getTopicLength(bytes, bodyEnd()) + Short.BYTES;
    }

    private int extraBytes(int ipv6Flag) {
        return (bytes.getInt(SYS_FLAG_POSITION) & ipv6Flag) == 0 ? 0 : IPV6_EXTRA_BYTES;
    }
}
