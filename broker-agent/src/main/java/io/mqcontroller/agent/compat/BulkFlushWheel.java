package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.store.timer.Slot;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerWheel;
import org.jspecify.annotations.NullMarked;

/**
 * Flushes only the changed blocks of the timer wheel. RocketMQ compares its 38 MB with the file byte by byte, once a second. That takes a
 * quarter of a core in an idle broker without the optimizing compiler.
 */
@NullMarked
public final class BulkFlushWheel extends TimerWheel {
    private static final int BLOCK_BYTES = 4_096;
    /** A slot begins with its time and two positions. */
    private static final int COUNT_OFFSET = 3 * Long.BYTES;

    private final ByteBuffer slots = (ByteBuffer) HiddenAccess.get(Hidden.WHEEL_SLOTS, this);
    private final MappedByteBuffer file = (MappedByteBuffer) HiddenAccess.get(Hidden.WHEEL_FILE, this);

    /** The number of each block's last change, by the block's position. A change during a flush thus stays for the next. */
    private final Map<Integer, Long> changedBlocks = new ConcurrentHashMap<>();

    private final AtomicLong changes = new AtomicLong();

    /** No slot is for a later tick, once {@link #searched} is set. */
    private final AtomicLong lastTick = new AtomicLong();

    private volatile boolean searched;

    BulkFlushWheel(String path, int slotsTotal, int precisionMs) throws IOException {
        super(path, slotsTotal, precisionMs);
    }

    /** Replaces the wheel of a timer that is not loaded yet. A wheel from a snapshot has no file to flush, and stays. */
    public static void replaceIn(TimerMessageStore timer) {
        TimerWheel stock = timer.getTimerWheel();
        if (HiddenAccess.get(Hidden.WHEEL_FILE, stock) == null) {
            return;
        }
        String path = TimerMessageStore.getTimerWheelPath(
                timer.getMessageStore().getMessageStoreConfig().getStorePathRootDir());
        stock.shutdown(false);
        try {
            HiddenAccess.set(Hidden.TIMER_WHEEL, timer, new BulkFlushWheel(path, stock.slotsTotal, stock.precisionMs));
        } catch (IOException e) {
            throw new UncheckedIOException(path + " cannot be opened; check the disk", e);
        }
    }

    /** Each broker logs this count every 10 s. RocketMQ reads the whole wheel for it, however little is scheduled. */
    @Override
    public long getAllNum(long timeStartMs) {
        if (!searched) {
            long last = 0;
            for (int at = 0; at < slots.capacity(); at += Slot.SIZE) {
                last = Math.max(last, slots.getLong(at));
            }
            lastTick.accumulateAndGet(last, Math::max);
            searched = true;
        }
        long count = 0;
        long firstTick = timeStartMs / precisionMs;
        int at = getSlotIndex(timeStartMs) * Slot.SIZE;
        long ticks = Math.min(slotsTotal * 2L, lastTick.get() - firstTick + 1);
        for (long i = 0; i < ticks; i++) {
            if (slots.getLong(at) == firstTick + i) {
                count += slots.getInt(at + COUNT_OFFSET);
            }
            at = at + Slot.SIZE == slots.capacity() ? 0 : at + Slot.SIZE;
        }
        return count;
    }

    /** Whether this slot names a time. Reading all slots through {@link #getRawSlot} would delay each start by seconds. */
    public boolean hasTime(int index) {
        return slots.getLong(index * Slot.SIZE) > 0;
    }

    @Override
    public void putSlot(long timeMs, long firstPos, long lastPos) {
        super.putSlot(timeMs, firstPos, lastPos);
        onChanged(timeMs);
    }

    @Override
    public void putSlot(long timeMs, long firstPos, long lastPos, int num, int magic) {
        super.putSlot(timeMs, firstPos, lastPos, num, magic);
        onChanged(timeMs);
    }

    @Override
    public void reviseSlot(long timeMs, long firstPos, long lastPos, boolean force) {
        super.reviseSlot(timeMs, firstPos, lastPos, force);
        onChanged(timeMs);
    }

    private void onChanged(long timeMs) {
        lastTick.accumulateAndGet(timeMs / precisionMs, Math::max);
        int at = getSlotIndex(timeMs) * Slot.SIZE;
        changedBlocks.put(at - at % BLOCK_BYTES, changes.incrementAndGet());
    }

    @Override
    public void flush() {
        Map<Integer, Long> flushed = new HashMap<>(changedBlocks);
        for (int from : flushed.keySet()) {
            file.put(from, slots, from, Math.min(BLOCK_BYTES, slots.capacity() - from));
        }
        file.force();
        // Last, because the kernel may drop pages whose sync has failed.
        flushed.forEach(changedBlocks::remove);
    }
}
