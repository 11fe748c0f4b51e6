package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.compat.DroppedFiles;
import io.mqcontroller.agent.log.LogEraser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.timer.Slot;
import org.apache.rocketmq.store.timer.TimerLog;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;
import org.apache.rocketmq.store.timer.TimerWheel;

/**
 * Reads and truncates the timer log and the timer wheel. The log has an entry for each scheduled message, in the order of the
 * {@link TimerQueue}. The entries that are due together form a chain, whose newest link is in a slot of the wheel.
 */
final class TimerFiles {
    private static final int BLOCK_ENTRIES = 1_024;
    private static final int ENTRY_WORDS = TimerLog.UNIT_SIZE / Integer.BYTES;

    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    private final TimerMessageStore timer;
    private final TimerLog log;
    private final MappedFileQueue files;
    private final TimerWheel wheel;

    /**
     * An entry of the timer log.
     *
     * @param previous the position of the entry before it in its chain; negative if it is the first
     * @param logPosition where its message is in the commit log
     */
    record Entry(
            long timerLogPosition,
            long previous,
            int flags,
            long dueMs,
            long logPosition,
            int messageBytes,
            int topicHash) {
        boolean rolls() {
            return (flags & TimerMessageStore.MAGIC_ROLL) != 0;
        }

        boolean recalls() {
            return (flags & TimerMessageStore.MAGIC_DELETE) != 0;
        }
    }

    TimerFiles(TimerMessageStore timer) {
        this.timer = timer;
        log = timer.getTimerLog();
        files = log.getMappedFileQueue();
        wheel = timer.getTimerWheel();
    }

    static String topicOf(TimerRequest message) {
        return message.getMsg().getProperties().getOrDefault(MessageConst.PROPERTY_REAL_TOPIC, "");
    }

    static boolean recalls(TimerRequest message) {
        return message.getMsg().getProperty(TimerMessageStore.TIMER_DELETE_UNIQUE_KEY) != null;
    }

    /** Whether RocketMQ can make the copy that this slot needs. A client may have set the timer's properties itself. */
    static boolean canBeStoredAgain(TimerRequest message, long slotMs) {
        Map<String, String> properties = message.getMsg().getProperties();
        return !topicOf(message).isEmpty()
                && NUMBER.matcher(properties.getOrDefault(MessageConst.PROPERTY_REAL_QUEUE_ID, ""))
                        .matches()
                && (slotMs == message.getDelayTime()
                        || NUMBER.matcher(properties.getOrDefault(TimerMessageStore.TIMER_ROLL_TIMES, "0"))
                                .matches());
    }

    static int flagsOf(TimerRequest message, long slotMs) {
        return TimerMessageStore.MAGIC_DEFAULT
                | (slotMs == message.getDelayTime() ? 0 : TimerMessageStore.MAGIC_ROLL)
                | (recalls(message) ? TimerMessageStore.MAGIC_DELETE : 0);
    }

    long begin() {
        MappedFile first = files.getFirstMappedFile();
        return first == null ? 0 : first.getFileFromOffset();
    }

    long end() {
        return files.getMaxOffset();
    }

    /** How far back the wheel has slots. */
    long spanMs() {
        return (long) wheel.slotsTotal * wheel.precisionMs;
    }

    /** No earlier slot is needed. It follows the master's read time, so that a slave's wrong clock skips nothing. */
    long horizonMs() {
        return timer.getTimerCheckpoint().getLastReadTimeMs() - spanMs();
    }

    /** The size of the message that was scheduled last. */
    int lastMessageBytes() {
        return before(end()).map(Entry::messageBytes).orElse(0);
    }

    /** Whether the beginning of this slot's chain has expired. */
    boolean lacksEntriesOf(long slotMs) {
        long oldest = wheel.getSlot(slotMs).firstPos;
        return oldest >= 0 && oldest < begin();
    }

    /** Some entries from this position on, or from after the padding there; none at the end of the log, and where it is corrupt. */
    List<Entry> from(long timerLogPosition) {
        long inFile = timerLogPosition % files.getMappedFileSize();
        return inFile > log.getOffsetForLastUnit()
                ? from(timerLogPosition - inFile + files.getMappedFileSize())
                : read(
                        timerLogPosition,
                        Math.min(BLOCK_ENTRIES, 1 + (log.getOffsetForLastUnit() - inFile) / TimerLog.UNIT_SIZE));
    }

    private Optional<Entry> before(long timerLogPosition) {
        return read(
                timerLogPosition % files.getMappedFileSize() == 0
                        ? timerLogPosition - files.getMappedFileSize() + log.getOffsetForLastUnit()
                        : timerLogPosition - TimerLog.UNIT_SIZE);
    }

    private Optional<Entry> read(long timerLogPosition) {
        return read(timerLogPosition, 1).stream().findFirst();
    }

    /** Copies the entries as one block, because each access to a mapped file is slow until the JIT compiler has optimized it. */
    private List<Entry> read(long timerLogPosition, long maxCount) {
        long count = Math.min(maxCount, (end() - timerLogPosition) / TimerLog.UNIT_SIZE);
        SelectMappedBufferResult mapped =
                timerLogPosition >= begin() && count > 0 ? log.getTimerMessage(timerLogPosition) : null;
        if (mapped == null) {
            return List.of();
        }
        int[] words = new int[(int) count * ENTRY_WORDS];
        try {
            mapped.getByteBuffer().asIntBuffer().get(words);
        } finally {
            mapped.release();
        }
        List<Entry> entries = new ArrayList<>();
        for (int at = 0; at < words.length && words[at] == TimerLog.UNIT_SIZE; at += ENTRY_WORDS) {
            entries.add(new Entry(
                    timerLogPosition + (long) at * Integer.BYTES,
                    longAt(words, at + 1),
                    words[at + 3],
                    longAt(words, at + 4) + words[at + 6],
                    longAt(words, at + 7),
                    words[at + 9],
                    words[at + 10]));
        }
        return entries;
    }

    private static long longAt(int[] words, int index) {
        return (long) words[index] << Integer.SIZE | Integer.toUnsignedLong(words[index + 1]);
    }

    /** RocketMQ treats a slot as empty if it holds the time of another turn of the wheel. */
    void clearSlot(long timeMs) {
        wheel.putSlot((long) wheel.getSlotIndex(timeMs) * wheel.precisionMs, -1, -1, 0, 0);
    }

    /** Appends an entry as RocketMQ does, but for a given slot. Only the thread that schedules may call this. */
    Entry schedule(TimerRequest message, long baseMs, long slotMs) {
        int flags = flagsOf(message, slotMs);
        int topicHash = timer.hashTopicForMetrics(topicOf(message));
        long previous = wheel.getSlot(slotMs).lastPos;
        long timerLogPosition = log.append(ByteBuffer.allocate(TimerLog.UNIT_SIZE)
                .putInt(TimerLog.UNIT_SIZE)
                .putLong(previous)
                .putInt(flags)
                .putLong(baseMs)
                .putInt(Math.toIntExact(slotMs - baseMs))
                .putLong(message.getOffsetPy())
                .putInt(message.getSizePy())
                .putInt(topicHash)
                .array());
        if (timerLogPosition < 0) {
            throw new IllegalStateException("the timer log cannot be written; store.log has the cause");
        }
        Entry entry = new Entry(
                timerLogPosition, previous, flags, slotMs, message.getOffsetPy(), message.getSizePy(), topicHash);
        put(linked(wheel.getSlot(slotMs), entry));
        timer.addMetric(message.getMsg(), weightOf(entry));
        return entry;
    }

    /** Newest first. */
    List<Entry> entriesAt(long slotMs) {
        List<Entry> entries = new ArrayList<>();
        long newest = wheel.getSlot(slotMs).lastPos;
        for (Optional<Entry> entry = newest < 0 ? Optional.empty() : read(newest);
                entry.isPresent();
                entry = previousOf(entry.get())) {
            entries.add(entry.get());
        }
        return entries;
    }

    private Optional<Entry> previousOf(Entry entry) {
        return entry.previous() < entry.timerLogPosition() ? read(entry.previous()) : Optional.empty();
    }

    /** The slot with this entry as its newest. */
    Slot linked(Slot slot, Entry entry) {
        long oldest = slot.firstPos < 0 ? entry.timerLogPosition() : slot.firstPos;
        return new Slot(entry.dueMs(), oldest, entry.timerLogPosition(), slot.num + weightOf(entry), slot.magic);
    }

    void put(Slot slot) {
        wheel.putSlot(slot.timeMs, slot.firstPos, slot.lastPos, slot.num, slot.magic);
    }

    private void unlink(Entry entry) {
        Slot slot = wheel.getSlot(entry.dueMs());
        if (slot.firstPos == entry.timerLogPosition()) {
            clearSlot(entry.dueMs());
        } else if (slot.lastPos == entry.timerLogPosition()) {
            wheel.putSlot(entry.dueMs(), slot.firstPos, entry.previous(), slot.num - weightOf(entry), slot.magic);
        }
    }

    int weightOf(Entry entry) {
        return timer.needDelete(entry.flags()) ? -1 : 1;
    }

    /** Removes the entries of the messages that follow this log position. */
    void unscheduleAfter(long logPosition) {
        long end = end();
        for (Optional<Entry> last = before(end);
                last.isPresent() && last.get().logPosition() > logPosition;
                last = before(end)) {
            unlink(last.get());
            end = last.get().timerLogPosition();
        }
        if (end < end()) {
            truncate(end);
        }
    }

    /** The wheel must not lead to any entry from this position on. */
    void truncate(long end) {
        try {
            DroppedFiles dropped = DroppedFiles.watch(List.of(files));
            files.truncateDirtyFiles(end);
            files.setFlushedWhere(Math.min(files.getFlushedWhere(), end));
            dropped.delete();
            LogEraser.eraseBehindEntries(files);
        } catch (IOException e) {
            throw new UncheckedIOException("the timer log could not be truncated at " + end + "; check the disk", e);
        }
    }
}
