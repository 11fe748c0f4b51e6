package io.mqcontroller.aged;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/** Writes the log, the wheel and the checkpoint of a timer that has scheduled all its messages, and delivered those that were due. */
@NullMarked
final class ScheduledTimer implements Closeable {
    private static final int ENTRY_BYTES = 52;
    private static final int END_OF_FILE_BYTES = 16;
    private static final int END_OF_FILE_MAGIC = -875_286_124;
    private static final int ORDINARY_ENTRY = 1;

    /** Two weeks at the default precision. A slot has its time, its first and last entry, and their count. */
    private static final int SLOTS = 14 * 86_400;

    private static final int SLOT_BYTES = 32;

    private final StoreLayout layout;
    private final long nowMs;
    private final FileSeries log;
    private final ByteBuffer wheel;
    private long queueOffset;

    ScheduledTimer(StoreLayout layout, long nowMs, long queueOffset) throws IOException {
        this.layout = layout;
        this.nowMs = nowMs;
        this.queueOffset = queueOffset;
        log = new FileSeries(layout.root().resolve("timerlog"), layout.timerFileBytes(), 0);
        wheel = SparseFile.map(layout.root().resolve("timerwheel"), (long) SLOTS * SLOT_BYTES);
    }

    /** @param dueMs a whole second, less than two days after {@code storedMs} */
    void schedule(long storedMs, long dueMs, long logOffset, int messageBytes, String topic) throws IOException {
        int remaining = log.remainingInFile();
        if (remaining < ENTRY_BYTES + END_OF_FILE_BYTES) {
            log.append(remaining).putInt(remaining).putLong(0).putInt(END_OF_FILE_MAGIC);
        }
        long offset = log.offset();
        long tick = dueMs / layout.timerPrecisionMs();
        int slot = (int) (tick % SLOTS) * SLOT_BYTES;
        int count = wheel.getLong(slot) == tick ? wheel.getInt(slot + 24) : 0;
        ByteBuffer entry = log.append(ENTRY_BYTES);
        entry.putInt(ENTRY_BYTES)
                .putLong(count == 0 ? -1 : wheel.getLong(slot + 16))
                .putInt(ORDINARY_ENTRY);
        entry.putLong(storedMs).putInt((int) (dueMs - storedMs));
        entry.putLong(logOffset).putInt(messageBytes).putInt(topic.hashCode());
        if (count == 0) {
            wheel.putLong(slot, tick).putLong(slot + 8, offset);
        }
        wheel.putLong(slot + 16, offset).putInt(slot + 24, count + 1);
        queueOffset++;
    }

    @Override
    public void close() throws IOException {
        log.close();
        SparseFile.unmap(wheel);
        FileSeries.writeLongs(
                layout.root().resolve("config/timercheck"),
                nowMs / 1_000 * 1_000,
                log.offset(),
                queueOffset,
                queueOffset);
    }
}
