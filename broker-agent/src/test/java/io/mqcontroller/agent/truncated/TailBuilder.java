package io.mqcontroller.agent.truncated;

import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.log.TailOrigin;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.apache.rocketmq.common.message.MessageDecoder;

/** Writes records in the layout of RocketMQ's commit log, and saves them as a truncated tail. */
public final class TailBuilder {
    public static final long FROM = 1_000;
    static final String ID = "20260102-030405-from-" + FROM;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final long wallMs;
    private long count;

    /** @param wallMs when all records were born, and the first was stored */
    public TailBuilder(long wallMs) {
        this.wallMs = wallMs;
    }

    public LogRecord add(String topic, String body, String... properties) {
        return add(topic, 0, 0, body.getBytes(StandardCharsets.UTF_8), properties);
    }

    /** @param properties as {@code name=value} */
    public LogRecord add(String topic, int queue, int systemFlag, byte[] body, String... properties) {
        byte[] name = topic.getBytes(StandardCharsets.UTF_8);
        byte[] pairs = String.join("\u0002", properties).replace('=', '\u0001').getBytes(StandardCharsets.UTF_8);
        CRC32 crc = new CRC32();
        crc.update(body);
        ByteBuffer out = ByteBuffer.allocate(91 + body.length + name.length + pairs.length);
        out.putInt(out.capacity())
                .putInt(MessageDecoder.MESSAGE_MAGIC_CODE)
                .putInt((int) crc.getValue() & Integer.MAX_VALUE);
        out.putInt(queue).putInt(7).putLong(count).putLong(end()).putInt(systemFlag);
        out.putLong(wallMs)
                .putLong(1)
                .putLong(wallMs + count++)
                .putLong(1)
                .putInt(0)
                .putLong(0);
        out.putInt(body.length)
                .put(body)
                .put((byte) name.length)
                .put(name)
                .putShort((short) pairs.length)
                .put(pairs);
        bytes.writeBytes(out.array());
        return LogRecord.parse(out.array()).orElseThrow();
    }

    long end() {
        return FROM + bytes.size();
    }

    /** Returns the file of the records. */
    Path save(Path directory, long acknowledgedUntil) throws IOException {
        new TailOrigin(FROM, end(), 3, 4, acknowledgedUntil).writeTo(Files.createDirectories(directory));
        return Files.write(directory.resolve("%020d".formatted(FROM)), bytes.toByteArray());
    }
}
