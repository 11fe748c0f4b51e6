package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.compat.BulkFlushWheel;
import io.mqcontroller.agent.compat.Feature;
import io.mqcontroller.agent.services.timer.TimerFiles.Entry;
import java.util.function.IntPredicate;
import org.apache.rocketmq.store.timer.Slot;
import org.apache.rocketmq.store.timer.TimerWheel;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Builds a timer wheel on the heap, because each access to RocketMQ's wheel goes through several thread-locals. */
@NullMarked
final class WheelDraft {

    private static final Slot EMPTY = new Slot(-1, -1, -1);

    private final TimerFiles files;
    private final TimerWheel wheel;
    private final long logBegin;
    private final @Nullable Slot[] slots;

    WheelDraft(TimerFiles files, TimerWheel wheel) {
        this.files = files;
        this.wheel = wheel;
        logBegin = files.begin();
        slots = new Slot[2 * wheel.slotsTotal];
    }

    /** Whether the entry leads to all entries that are in its slot so far. */
    boolean continuesChain(Entry entry) {
        long newest = slotOf(entry).lastPos;
        return newest < 0 ? entry.previous() < logBegin : entry.previous() == newest;
    }

    void link(Entry entry) {
        slots[wheel.getSlotIndex(entry.dueMs())] = files.linked(slotOf(entry), entry);
    }

    private Slot slotOf(Entry entry) {
        Slot slot = slots[wheel.getSlotIndex(entry.dueMs())];
        return slot != null && slot.timeMs / wheel.precisionMs == entry.dueMs() / wheel.precisionMs ? slot : EMPTY;
    }

    void replaceWheel() {
        IntPredicate hasTime = Feature.BULK_WHEEL_FLUSH.isAvailable() && wheel instanceof BulkFlushWheel bulk
                ? bulk::hasTime
                : index -> wheel.getRawSlot((long) index * wheel.precisionMs).timeMs > 0;
        for (int index = 0; index < slots.length; index++) {
            Slot slot = slots[index];
            if (slot != null) {
                files.put(slot);
            } else if (hasTime.test(index)) {
                files.clearSlot((long) index * wheel.precisionMs);
            }
        }
    }
}
