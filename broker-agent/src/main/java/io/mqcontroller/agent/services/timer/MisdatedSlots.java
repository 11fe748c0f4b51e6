package io.mqcontroller.agent.services.timer;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;
import org.jspecify.annotations.NullMarked;

/**
 * Tracks the slots with messages whose due time a broker has computed from a clock that was ahead of the present one. It measures their
 * delays on the monotonic clock, which is right whichever of the two clocks was wrong. For any thread.
 */
@NullMarked
final class MisdatedSlots {
    /** A smaller difference only makes a message that much later. */
    static final long TOLERANCE_MS = 5_000;

    private final long precisionMs;
    private final TreeMap<Long, Slot> slots = new TreeMap<>();

    /**
     * @param storedUntilMs the other clock's latest reading; the slot's messages that were stored by then are due at the deadline
     * @param deadlineMs on the monotonic clock
     */
    record Slot(long timeMs, long storedUntilMs, long deadlineMs) {
        /** Whether this message of the slot has waited as long as its sender asked. */
        boolean releases(TimerRequest message, long wallMs) {
            long storedMs = message.getMsg().getStoreTimestamp();
            return storedMs > wallMs && storedMs <= storedUntilMs && isRelative(message);
        }
    }

    MisdatedSlots(long precisionMs) {
        this.precisionMs = precisionMs;
    }

    /** A client's own time of delivery is not the broker's to correct, and a rolled copy is younger than its due time. */
    private static boolean isRelative(TimerRequest message) {
        Map<String, String> properties = message.getMsg().getProperties();
        return !properties.containsKey(TimerMessageStore.TIMER_ROLL_TIMES)
                && (properties.containsKey(MessageConst.PROPERTY_TIMER_DELAY_SEC)
                        || properties.containsKey(MessageConst.PROPERTY_TIMER_DELAY_MS)
                        || TimerFiles.topicOf(message).startsWith(PopAckConstants.REVIVE_TOPIC));
    }

    void onMessage(TimerRequest message, long wallMs, long monotonicMs) {
        long storedMs = message.getMsg().getStoreTimestamp();
        if (storedMs > wallMs + TOLERANCE_MS && isRelative(message)) {
            add(message.getDelayTime(), storedMs, monotonicMs);
        }
    }

    /** @param reachedMs what the other clock has shown before this moment of the monotonic clock */
    synchronized void add(long slotMs, long reachedMs, long monotonicMs) {
        // The timer's read time lags its clock by up to a slot.
        Slot slot = new Slot(slotMs, reachedMs + 2 * precisionMs, monotonicMs + slotMs + precisionMs - reachedMs);
        slots.merge(
                slotMs,
                slot,
                (old, added) -> new Slot(
                        slotMs,
                        Math.max(old.storedUntilMs(), added.storedUntilMs()),
                        Math.max(old.deadlineMs(), added.deadlineMs())));
    }

    /** The wheel delivers these. */
    synchronized void forgetBefore(long readMs) {
        slots.headMap(readMs).clear();
    }

    /** The slots that are due. They stay until they are {@linkplain #forget forgotten}, or the present clock has caught up. */
    synchronized List<Slot> due(long wallMs, long monotonicMs) {
        slots.values().removeIf(slot -> slot.storedUntilMs() <= wallMs);
        return slots.values().stream()
                .filter(slot -> slot.deadlineMs() <= monotonicMs)
                .toList();
    }

    synchronized void forget(Slot slot) {
        slots.remove(slot.timeMs(), slot);
    }
}
