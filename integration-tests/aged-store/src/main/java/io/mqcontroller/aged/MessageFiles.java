package io.mqcontroller.aged;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/** Writes messages into a commit log, its queues and its index, in RocketMQ's formats. */
@NullMarked
final class MessageFiles implements Closeable {
    private static final int MESSAGE_MAGIC = 0xDAA320A7;
    private static final int END_OF_FILE_MAGIC = 0xCBD43194;
    private static final int END_OF_FILE_BYTES = 8;
    private static final int FIXED_MESSAGE_BYTES = 91;
    private static final long LOOPBACK_HOST = 0x7F000001_00000001L;

    private final StoreLayout layout;
    private final FileSeries log;
    private final KeyIndex index;
    private final long firstOffset;
    private final Map<Queue, ByteArrayOutputStream> queues = new HashMap<>();
    private int count;

    record Queue(String topic, int id) {}

    /**
     * @param body is padded with blanks to give the message at least {@code bytes}
     * @param tagsCode what its queue entry has in that field
     */
    record Message(Queue queue, long storedMs, Map<String, String> properties, String body, int bytes, long tagsCode) {}

    /** @param firstOffset of each queue's first message in the log */
    MessageFiles(StoreLayout layout, long logBegin, long firstOffset) throws IOException {
        this.layout = layout;
        this.firstOffset = firstOffset;
        log = new FileSeries(layout.log(), layout.logFileBytes(), logBegin);
        index = new KeyIndex(layout);
    }

    long logEnd() {
        return log.offset();
    }

    long end(Queue queue) {
        return firstOffset + (queues.containsKey(queue) ? queues.get(queue).size() / StoreLayout.ENTRY_BYTES : 0);
    }

    /** Fills the queue's first file, up to its first message in the log, with entries of messages before this position. */
    void addExpired(Queue queue, long before, int messageBytes) throws IOException {
        try (FileSeries entries = filesOf(queue, firstOffset - firstOffset % layout.entriesPerQueueFile())) {
            for (long age = firstOffset % layout.entriesPerQueueFile(); age > 0; age--) {
                entries.append(StoreLayout.ENTRY_BYTES)
                        .putLong(before - age * messageBytes)
                        .putInt(messageBytes);
            }
        }
    }

    AgedStore.Entry append(Message message) throws IOException {
        String topic = message.queue().topic();
        String id = "0".repeat(24) + HexFormat.of().withUpperCase().toHexDigits(count++);
        StringBuilder text = new StringBuilder("UNIQ_KEY\1" + id + "\2");
        new TreeMap<>(message.properties()).forEach((key, value) -> text.append(key + "\1" + value + "\2"));
        byte[] properties = text.toString().getBytes(US_ASCII);
        int around = FIXED_MESSAGE_BYTES + topic.length() + properties.length;
        int size = Math.max(message.bytes(), around + Math.max(1, message.body().length()));
        byte[] body =
                (message.body() + " ".repeat(size - around - message.body().length())).getBytes(US_ASCII);

        int remaining = log.remainingInFile();
        if (remaining < size + END_OF_FILE_BYTES) {
            log.append(remaining).putInt(remaining).putInt(END_OF_FILE_MAGIC);
        }
        AgedStore.Entry entry =
                new AgedStore.Entry(topic, message.queue().id(), end(message.queue()), log.offset(), size);
        ByteBuffer bytes = log.append(size);
        bytes.putInt(size).putInt(MESSAGE_MAGIC).putInt(crc(body));
        bytes.putInt(entry.queue())
                .putInt(0)
                .putLong(entry.offset())
                .putLong(entry.position())
                .putInt(0);
        bytes.putLong(message.storedMs())
                .putLong(LOOPBACK_HOST)
                .putLong(message.storedMs())
                .putLong(LOOPBACK_HOST);
        bytes.putInt(0).putLong(0).putInt(body.length).put(body);
        bytes.put((byte) topic.length()).put(topic.getBytes(US_ASCII));
        bytes.putShort((short) properties.length).put(properties);

        queues.computeIfAbsent(message.queue(), first -> new ByteArrayOutputStream())
                .write(ByteBuffer.allocate(StoreLayout.ENTRY_BYTES)
                        .putLong(entry.position())
                        .putInt(size)
                        .putLong(message.tagsCode())
                        .array());
        index.add(topic, id, entry.position(), message.storedMs());
        return entry;
    }

    static int crc(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return (int) (crc.getValue() & Integer.MAX_VALUE);
    }

    private FileSeries filesOf(Queue queue, long offset) throws IOException {
        return new FileSeries(
                layout.root().resolve("consumequeue/" + queue.topic() + "/" + queue.id()),
                layout.entriesPerQueueFile() * StoreLayout.ENTRY_BYTES,
                offset * StoreLayout.ENTRY_BYTES);
    }

    @Override
    public void close() throws IOException {
        log.close();
        index.close();
        for (Map.Entry<Queue, ByteArrayOutputStream> queue : queues.entrySet()) {
            byte[] entries = queue.getValue().toByteArray();
            try (FileSeries files = filesOf(queue.getKey(), firstOffset)) {
                for (int at = 0; at < entries.length; at += StoreLayout.ENTRY_BYTES) {
                    files.append(StoreLayout.ENTRY_BYTES).put(entries, at, StoreLayout.ENTRY_BYTES);
                }
            }
        }
    }
}
