package io.mqcontroller.agent.log;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.zip.CRC32;

/** One intact record of a commit log, with the meaning that RocketMQ gives its topic and properties. Immutable. */
public final class LogRecord {
    /** Up to the record's own offset in the log. */
    public static final int HEADER_BYTES = 36;
    /** No larger message passes RocketMQ's default frame limit, with room to spare. */
    private static final int MAX_BYTES = 64 << 20;

    public static final String SCHEDULE_TOPIC = "SCHEDULE_TOPIC_XXXX";
    private static final String TIMER_TOPIC = "rmq_sys_wheel_timer";
    private static final Set<String> HALF_TOPICS =
            Set.of("RMQ_SYS_TRANS_HALF_TOPIC", "RMQ_SYS_ROCKSDB_TRANS_HALF_TOPIC");
    public static final String OUTCOME_TOPIC = "RMQ_SYS_TRANS_OP_HALF_TOPIC";
    private static final Set<String> INTERNAL_TOPICS = Set.of(
            OUTCOME_TOPIC,
            "RMQ_SYS_ROCKSDB_TRANS_OP_HALF_TOPIC",
            "TRANS_CHECK_MAX_TIME_TOPIC",
            "OFFSET_MOVED_EVENT",
            SCHEDULE_TOPIC);

    private static final int MAGIC = 0xdaa320a7;
    private static final int MAGIC_LONG_TOPIC = 0xdaa320ab;
    private static final int TRANSACTION_BITS = 0xc;
    private static final int TRANSACTION_COMMIT = 0x8;
    private static final int BORN_HOST_V6 = 0x10;
    private static final int STORE_HOST_V6 = 0x20;

    private final ByteBuffer bytes;
    private final int bodyCrc;
    private final int storedQueueId;
    private final int flag;
    private final long queueOffset;
    private final long offset;
    private final int systemFlag;
    private final long bornWallMs;
    private final ByteBuffer bornHost;
    private final long storedWallMs;
    private final int reconsumeTimes;
    private final ByteBuffer body;
    private final String storedTopic;
    private final Map<String, String> properties = new TreeMap<>();

    private LogRecord(ByteBuffer in) {
        bytes = in.asReadOnlyBuffer();
        boolean longTopic = in.position(Integer.BYTES).getInt() == MAGIC_LONG_TOPIC;
        bodyCrc = in.getInt();
        storedQueueId = in.getInt();
        flag = in.getInt();
        queueOffset = in.getLong();
        offset = in.getLong();
        systemFlag = in.getInt();
        bornWallMs = in.getLong();
        bornHost = take(in, hostBytes(BORN_HOST_V6));
        storedWallMs = in.getLong();
        take(in, hostBytes(STORE_HOST_V6));
        reconsumeTimes = in.getInt();
        take(in, Long.BYTES);
        body = take(in, in.getInt());
        storedTopic = text(take(in, longTopic ? in.getShort() : Byte.toUnsignedInt(in.get())));
        for (String pair : text(take(in, in.getShort())).split("\u0002", -1)) {
            int separator = pair.indexOf('\u0001');
            if (separator > 0) {
                properties.put(pair.substring(0, separator), pair.substring(separator + 1));
            }
        }
    }

    /** Empty unless the bytes are exactly one record whose body matches its checksum. The record keeps the array. */
    public static Optional<LogRecord> parse(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            LogRecord record = new LogRecord(in);
            CRC32 crc = new CRC32();
            crc.update(record.body());
            boolean intact = !in.hasRemaining()
                    && sizeAt(in, 0, record.offset) == bytes.length
                    && (crc.getValue() & Integer.MAX_VALUE) == record.bodyCrc;
            return intact ? Optional.of(record) : Optional.empty();
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** The size in the header at this index; 0 unless it is the header of a record that names this log offset as its own. */
    public static int sizeAt(ByteBuffer buffer, int index, long offset) {
        if (buffer.limit() - index < HEADER_BYTES || buffer.getLong(index + HEADER_BYTES - Long.BYTES) != offset) {
            return 0;
        }
        int size = buffer.getInt(index);
        int magic = buffer.getInt(index + Integer.BYTES);
        return (magic == MAGIC || magic == MAGIC_LONG_TOPIC) && size > HEADER_BYTES && size <= MAX_BYTES ? size : 0;
    }

    private int hostBytes(int v6Flag) {
        return ((systemFlag & v6Flag) == 0 ? 4 : 16) + Integer.BYTES;
    }

    private static ByteBuffer take(ByteBuffer in, int length) {
        ByteBuffer part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }

    public static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes).toString();
    }

    public MessageKind kind() {
        String topic = topic();
        if (topic.startsWith("rmq_sys_")
                || INTERNAL_TOPICS.contains(topic)
                || HALF_TOPICS.contains(topic)
                || isCopy()) {
            return MessageKind.INTERNAL;
        } else if (isHalf()) {
            return MessageKind.HALF;
        } else if (topic.startsWith("%RETRY%")) {
            return MessageKind.RETRY;
        } else if (topic.startsWith("%DLQ%")) {
            return MessageKind.DEAD_LETTER;
        } else if (storedTopic.equals(SCHEDULE_TOPIC)) {
            return MessageKind.DELAYED;
        } else if (storedTopic.equals(TIMER_TOPIC)) {
            return properties.containsKey("TIMER_DEL_UNIQKEY") ? MessageKind.RECALL : MessageKind.TIMED;
        }
        return (systemFlag & TRANSACTION_BITS) == TRANSACTION_COMMIT ? MessageKind.COMMITTED : MessageKind.NORMAL;
    }

    /** Whether the broker copied it from an earlier record: to check a transaction, to roll a timer, or to deliver it when due. */
    private boolean isCopy() {
        if (isHalf()) {
            return properties.containsKey("TRANSACTION_CHECK_TIMES")
                    || properties.containsKey("TRAN_PREPARED_QUEUE_OFFSET");
        }
        // An application can forward a consumed message with all its properties, but that message is born after the
        // delivery.
        boolean dequeued = number("TIMER_DEQUEUE_MS") > Math.max(0, bornWallMs);
        if (storedTopic.equals(TIMER_TOPIC)) {
            return dequeued && number("TIMER_ROLL_TIMES") > 0;
        }
        return storedTopic.equals(property("REAL_TOPIC")) && (dequeued || number("DELAY") > 0);
    }

    /** Also true for the broker's copies of a half message. */
    public boolean isHalf() {
        return HALF_TOPICS.contains(storedTopic);
    }

    private boolean isWaiting() {
        return isHalf() || storedTopic.equals(SCHEDULE_TOPIC) || storedTopic.equals(TIMER_TOPIC);
    }

    /** The topic in which consumers receive it. */
    public String topic() {
        return isWaiting() ? properties.getOrDefault("REAL_TOPIC", storedTopic) : storedTopic;
    }

    /** The queue in which consumers receive it. */
    public int queueId() {
        return isWaiting() ? (int) number("REAL_QID") : storedQueueId;
    }

    /** When consumers may receive it; 0: immediately. */
    public long dueWallMs(IntToLongFunction delayMsOfLevel) {
        if (storedTopic.equals(SCHEDULE_TOPIC)) {
            return storedWallMs + delayMsOfLevel.applyAsLong(storedQueueId + 1);
        }
        return storedTopic.equals(TIMER_TOPIC) ? number("TIMER_OUT_MS") : 0;
    }

    /** The producer's unique id, or else one that is derived from the record's place. */
    public String id() {
        String given = property("UNIQ_KEY");
        return given.isEmpty() ? "%016X%016X".formatted(storedWallMs, offset) : given;
    }

    /** Whether both are records of one send, whatever their queue. A producer can reuse an id, so that alone proves nothing. */
    public boolean isSameSendAs(LogRecord other) {
        return bornWallMs == other.bornWallMs
                && reconsumeTimes == other.reconsumeTimes
                && id().equals(other.id())
                && topic().equals(other.topic())
                && property("KEYS").equals(other.property("KEYS"))
                && property("TAGS").equals(other.property("TAGS"))
                && body.equals(other.body);
    }

    /** Empty if it is absent. */
    public String property(String name) {
        return properties.getOrDefault(name, "");
    }

    private long number(String name) {
        try {
            return Long.parseLong(properties.getOrDefault(name, "0"));
        } catch (NumberFormatException notANumber) {
            return 0;
        }
    }

    public Map<String, String> properties() {
        return Collections.unmodifiableMap(properties);
    }

    public ByteBuffer bytes() {
        return bytes.duplicate();
    }

    public int size() {
        return bytes.limit();
    }

    public long offset() {
        return offset;
    }

    public long end() {
        return offset + size();
    }

    public String storedTopic() {
        return storedTopic;
    }

    public long bornWallMs() {
        return bornWallMs;
    }

    /** Without the bits that describe the layout of this record. */
    public int systemFlag() {
        return systemFlag & ~(BORN_HOST_V6 | STORE_HOST_V6);
    }

    public ByteBuffer body() {
        return body.asReadOnlyBuffer();
    }

    public long queueOffset() {
        return queueOffset;
    }

    public long storedWallMs() {
        return storedWallMs;
    }

    /** The address and port of the producer's connection. */
    public ByteBuffer bornHost() {
        return bornHost.asReadOnlyBuffer();
    }

    public int flag() {
        return flag;
    }

    public int reconsumeTimes() {
        return reconsumeTimes;
    }
}
