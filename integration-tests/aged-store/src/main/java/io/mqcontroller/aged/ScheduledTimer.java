package io.mqcontroller.aged;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Writes the log, the wheel and the checkpoint of a timer that has scheduled all its messages, and delivered those that were due. */
@NullMarked
public final class ScheduledTimer implements Closeable {

    private static final int FILE_BYTES = 100 << 20;
    private static final int ENTRY_BYTES = 52;
    private static final int END_OF_FILE_BYTES = 16;
    private static final int END_OF_FILE_MAGIC = -875_286_124;
    private static final int ORDINARY_ENTRY = 1;

    /** Two weeks of seconds. A slot has its second, its first and last entry, and their count. */
    private static final int SLOTS = 14 * 86_400;

    private static final int SLOT_BYTES = 32;

    private final Path store;
    private final long nowMs;
    private final FileSeries log;
    private final ByteBuffer wheel = ByteBuffer.allocate(SLOTS * SLOT_BYTES);
    private long scheduled;

    public ScheduledTimer(Path store, long nowMs) throws IOException {
        this.store = store;
        this.nowMs = nowMs;
        log = new FileSeries(store.resolve("timerlog"), FILE_BYTES, 0);
    }

    /** @param dueMs a whole second, less than two days after {@code storedMs} */
    public void schedule(long storedMs, long dueMs, long logOffset, int messageBytes, String topic) throws IOException {
        int remaining = log.remainingInFile();
        if (remaining < ENTRY_BYTES + END_OF_FILE_BYTES) {
            log.append(remaining).putInt(remaining).putLong(0).putInt(END_OF_FILE_MAGIC);
        }
        long offset = log.offset();
        int slot = (int) (dueMs / 1_000 % SLOTS) * SLOT_BYTES;
        int count = wheel.getInt(slot + 24);
        ByteBuffer entry = log.append(ENTRY_BYTES);
        entry.putInt(ENTRY_BYTES)
                .putLong(count == 0 ? -1 : wheel.getLong(slot + 16))
                .putInt(ORDINARY_ENTRY);
        entry.putLong(storedMs).putInt((int) (dueMs - storedMs));
        entry.putLong(logOffset).putInt(messageBytes).putInt(topic.hashCode());
        if (count == 0) {
            wheel.putLong(slot, dueMs / 1_000).putLong(slot + 8, offset);
        }
        wheel.putLong(slot + 16, offset).putInt(slot + 24, count + 1);
        scheduled++;
    }

    @Override
    public void close() throws IOException {
        log.close();
        Files.write(store.resolve("timerwheel"), wheel.array());
        FileSeries.writeLongs(
                store.resolve("config/timercheck"), nowMs / 1_000 * 1_000, log.offset(), scheduled, scheduled);
    }
}
