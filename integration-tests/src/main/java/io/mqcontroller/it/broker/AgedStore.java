package io.mqcontroller.it.broker;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.mqcontroller.aged.FileSeries;
import io.mqcontroller.aged.ScheduledTimer;
import io.mqcontroller.it.process.ManagedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the store of a broker that has run for weeks, in RocketMQ's formats. Sending as much would take a large part of an hour.
 *
 * <p>Of ten messages, eight are in the queues, one is a pending timed message, and one is the delivered timed message that a pop leaves.
 * Each topic has a consumer group that has read everything. The store has no index.
 *
 * @param messageBytes a power of two, from 256 to 65,536
 * @param expiredEntries how many entries of expired messages fill the current file of each queue
 * @param nowMs the time of the store's last write
 */
@NullMarked
public record AgedStore(int queues, int messages, int messageBytes, int expiredEntries, long nowMs) {

    /** RocketMQ's default for {@code mappedFileSizeCommitLog}. */
    public static final int LOG_FILE_BYTES = 1 << 30;

    public static final int QUEUES_PER_TOPIC = 10;

    private static final long LOG_BEGIN = 1L << 40;

    private static final int MESSAGE_MAGIC = 0xDAA320A7;
    private static final int END_OF_FILE_MAGIC = 0xCBD43194;
    private static final int FIXED_MESSAGE_BYTES = 91;
    private static final long LOOPBACK_HOST = 0x7F000001_00000001L;

    private static final int QUEUE_FILE_BYTES = 6_000_000;
    private static final int ENTRY_BYTES = 20;

    /** The first offset of a queue file. */
    private static final long QUEUE_BEGIN = 3_000_000;

    private static final String TIMER_TOPIC = "rmq_sys_wheel_timer";
    private static final String REVIVE_TOPIC = "rmq_sys_REVIVE_LOG_" + Broker.CLUSTER;
    private static final long SPAN_MS = TimeUnit.HOURS.toMillis(12);

    public AgedStore {
        if (queues < 1 || queues % QUEUES_PER_TOPIC != 0 || messages < 1 || messages % (10L * queues) != 0) {
            throw new IllegalArgumentException(
                    "the queues must be a multiple of ten, and the messages a multiple of ten times the queues");
        }
    }

    public static String topic(int number) {
        return "aged-" + number;
    }

    /** The offset of the next message of each queue. */
    public long queueEnd() {
        return QUEUE_BEGIN + expiredEntries + entriesPerQueue();
    }

    /**
     * Writes the stores of replicas that have not started yet.
     *
     * @param epoch under which the log was written; RocketMQ's controller begins with 1 whatever the log holds, so it needs 0
     */
    public void writeTo(List<Broker> replicas, int epoch) {
        Path first = replicas.get(0).store();
        write(first, epoch);
        for (Broker replica : replicas) {
            replica.configure("mappedFileSizeCommitLog", Integer.toString(LOG_FILE_BYTES));
            if (!replica.store().equals(first)) {
                copy(first, replica.store());
            }
        }
    }

    /** Java would fill the holes of sparse files. */
    private static void copy(Path from, Path to) {
        ManagedProcess cp = ManagedProcess.start(
                "cp", to.getParent(), List.of("cp", "-aT", from.toString(), to.toString()), Map.of());
        if (cp.awaitExit(600) != 0) {
            throw new IllegalStateException("the aged store could not be copied: " + cp.tail(5));
        }
    }

    private void write(Path store, int epoch) {
        try {
            writeLog(store);
            for (int queue = 0; queue < queues; queue++) {
                writeQueue(store, queue);
            }
            writeTimer(store);
            writeMetadata(store.resolve("config"));
            long end = logOffset(messages);
            FileSeries.writeLongs(store.resolve("checkpoint"), nowMs, nowMs, nowMs, 0, end, end);
            String epochs = epoch + "-0\n";
            Files.writeString(
                    store.resolve("epochFileCheckpoint"), "1\n" + crc(epochs.getBytes(US_ASCII)) + "\n" + epochs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void writeLog(Path store) throws IOException {
        try (FileSeries log = new FileSeries(store.resolve("commitlog"), LOG_FILE_BYTES, LOG_BEGIN)) {
            for (int number = 0; number < messages; number++) {
                if (log.offset() < logOffset(number)) {
                    log.append(messageBytes).putInt(messageBytes).putInt(END_OF_FILE_MAGIC);
                }
                int inTen = number % 10;
                if (inTen < 8) {
                    int queued = number / 10 * 8 + inTen;
                    int queue = queued % queues;
                    long offset = QUEUE_BEGIN + expiredEntries + queued / queues;
                    append(log, number, topic(queue / QUEUES_PER_TOPIC), queue % QUEUES_PER_TOPIC, offset, "");
                } else {
                    String timed = "TIMER_OUT_MS\1" + dueMs(number) + "\2REAL_TOPIC\1" + realTopic(number)
                            + "\2REAL_QID\1" + "0\2";
                    append(log, number, TIMER_TOPIC, 0, number / 10 * 2L + inTen - 8, timed);
                }
            }
        }
    }

    private void append(FileSeries log, int number, String topic, int queueId, long queueOffset, String moreProperties)
            throws IOException {
        byte[] properties = ("UNIQ_KEY\1" + "0".repeat(24) + HexFormat.of().toHexDigits(number) + "\2" + moreProperties)
                .getBytes(US_ASCII);
        byte[] body = new byte[messageBytes - FIXED_MESSAGE_BYTES - topic.length() - properties.length];
        ByteBuffer message = log.append(messageBytes);
        message.putInt(messageBytes).putInt(MESSAGE_MAGIC).putInt(crc(body));
        message.putInt(queueId)
                .putInt(0)
                .putLong(queueOffset)
                .putLong(logOffset(number))
                .putInt(0);
        message.putLong(storedMs(number))
                .putLong(LOOPBACK_HOST)
                .putLong(storedMs(number))
                .putLong(LOOPBACK_HOST);
        message.putInt(0).putLong(0).putInt(body.length).put(body);
        message.put((byte) topic.length()).put(topic.getBytes(US_ASCII));
        message.putShort((short) properties.length).put(properties);
    }

    private void writeQueue(Path store, int queue) throws IOException {
        try (FileSeries entries =
                queueFiles(store, topic(queue / QUEUES_PER_TOPIC), queue % QUEUES_PER_TOPIC, QUEUE_BEGIN)) {
            for (long age = expiredEntries; age > 0; age--) {
                appendEntry(entries, LOG_BEGIN - (age * queues - queue) * messageBytes);
            }
            for (int i = 0; i < entriesPerQueue(); i++) {
                int queued = i * queues + queue;
                appendEntry(entries, logOffset(queued / 8 * 10 + queued % 8));
            }
        }
    }

    private void writeTimer(Path store) throws IOException {
        try (FileSeries queue = queueFiles(store, TIMER_TOPIC, 0, 0);
                ScheduledTimer timer = new ScheduledTimer(store, nowMs)) {
            for (int number = 0; number < messages; number++) {
                if (number % 10 >= 8) {
                    appendEntry(queue, logOffset(number));
                    timer.schedule(storedMs(number), dueMs(number), logOffset(number), messageBytes, realTopic(number));
                }
            }
        }
    }

    private void writeMetadata(Path config) throws IOException {
        String offsets = IntStream.range(0, QUEUES_PER_TOPIC)
                .mapToObj(queue -> "\"" + queue + "\":" + queueEnd())
                .collect(Collectors.joining(","));
        writeTable(
                config.resolve("topics.json"),
                "topicConfigTable",
                topic -> "\"%1$s\":{\"topicName\":\"%1$s\",\"readQueueNums\":%2$d,\"writeQueueNums\":%2$d,\"perm\":6}"
                        .formatted(topic(topic), QUEUES_PER_TOPIC));
        writeTable(
                config.resolve("subscriptionGroup.json"),
                "subscriptionGroupTable",
                topic -> "\"%1$s-readers\":{\"groupName\":\"%1$s-readers\"}".formatted(topic(topic)));
        writeTable(config.resolve("consumerOffset.json"), "offsetTable", topic -> "\"%1$s@%1$s-readers\":{%2$s}"
                .formatted(topic(topic), offsets));
    }

    private void writeTable(Path file, String name, IntFunction<String> entryOfTopic) throws IOException {
        Files.writeString(
                file,
                IntStream.range(0, queues / QUEUES_PER_TOPIC)
                        .mapToObj(entryOfTopic)
                        .collect(Collectors.joining(",", "{\"" + name + "\":{", "}}")));
    }

    private static FileSeries queueFiles(Path store, String topic, int queueId, long firstOffset) throws IOException {
        return new FileSeries(
                store.resolve("consumequeue/" + topic + "/" + queueId), QUEUE_FILE_BYTES, firstOffset * ENTRY_BYTES);
    }

    private void appendEntry(FileSeries queue, long logOffset) throws IOException {
        queue.append(ENTRY_BYTES).putLong(logOffset).putInt(messageBytes);
    }

    private int entriesPerQueue() {
        return messages / 10 * 8 / queues;
    }

    /** A file ends with a mark, for which a last message would leave no space. */
    private long logOffset(int number) {
        return LOG_BEGIN + ((long) number + number / (LOG_FILE_BYTES / messageBytes - 1)) * messageBytes;
    }

    /** The last pop was five minutes ago. */
    private long storedMs(int number) {
        return nowMs - TimeUnit.MINUTES.toMillis(5) - SPAN_MS + SPAN_MS * number / messages;
    }

    private long dueMs(int number) {
        long delayMs = isPop(number) ? TimeUnit.MINUTES.toMillis(1) : TimeUnit.DAYS.toMillis(1);
        return (storedMs(number) + delayMs) / 1_000 * 1_000;
    }

    private static String realTopic(int number) {
        return isPop(number) ? REVIVE_TOPIC : topic(0);
    }

    private static boolean isPop(int number) {
        return number % 10 == 9;
    }

    private static int crc(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return (int) (crc.getValue() & Integer.MAX_VALUE);
    }
}
