package io.mqcontroller.agent.rocketmq.positions;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.rocketmq.common.message.MessageClientIDSetter;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers which messages were rolled just before the timer's read time. A new master rolls the others of those slots itself, because
 * its predecessor may have had later slots for them. A forgotten roll only repeats a message. For any thread.
 */
@NullMarked
final class RecentRolls {
    private static final int MAX_REMEMBERED = 100_000;

    /** With the store time of the copy, oldest first. */
    private final Map<Roll, Long> seen = new LinkedHashMap<>();

    private record Roll(String uniqueKey, long dueMs, int times) {
        static Roll of(TimerRequest message, int more) {
            Map<String, String> properties = message.getMsg().getProperties();
            String times = properties.getOrDefault(TimerMessageStore.TIMER_ROLL_TIMES, "");
            return new Roll(
                    Objects.requireNonNullElse(MessageClientIDSetter.getUniqID(message.getMsg()), ""),
                    message.getDelayTime(),
                    more + (times.matches("\\d{1,9}") ? Integer.parseInt(times) : 0));
        }
    }

    synchronized void onScheduled(TimerRequest message, long forgetBeforeMs) {
        Roll roll = Roll.of(message, 0);
        if (roll.times() == 0 || roll.uniqueKey().isEmpty()) {
            return;
        }
        seen.put(roll, message.getMsg().getStoreTimestamp());
        Iterator<Long> storedMs = seen.values().iterator();
        while (storedMs.hasNext() && (storedMs.next() < forgetBeforeMs || seen.size() > MAX_REMEMBERED)) {
            storedMs.remove();
        }
    }

    synchronized boolean hasCopyOf(TimerRequest message) {
        return seen.containsKey(Roll.of(message, 1));
    }
}
