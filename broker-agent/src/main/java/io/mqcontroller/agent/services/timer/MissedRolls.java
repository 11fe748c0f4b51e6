package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.services.timer.TimerFiles.Entry;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.rocketmq.common.message.MessageClientIDSetter;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rolls whose slots the master has passed, until their copies appear or their messages are due. The master may have a later
 * slot, because it scheduled late or with another window. A new master makes up for these rolls. Any thread may read; one thread at a
 * time checks slots.
 */
@NullMarked
final class MissedRolls {
    /** A forgotten copy only repeats a message. */
    private static final int MAX_COPIES = 100_000;

    /** A truncation waits for one check. */
    private static final int SLOTS_PER_CHECK = 10_000;

    private static final int ROLLS_PER_CHECK = 256;

    private final TimerQueue queue;
    private final TimerFiles files;
    private final TimerSlots slots;

    /** By the copy that each one awaits. */
    private final Map<Roll, Entry> missed = new LinkedHashMap<>();

    /** Oldest first. */
    private final Map<Roll, Copy> copies = new LinkedHashMap<>();

    private volatile long checkedUntilMs;
    private long prunedAtMs;

    /** @param content tells messages apart that share a key, as a recall does, or that have none */
    private record Roll(String uniqueKey, int content, long dueMs, int times) {
        static Roll of(TimerRequest request, int more) {
            MessageExt message = request.getMsg();
            String times = message.getProperties().getOrDefault(TimerMessageStore.TIMER_ROLL_TIMES, "");
            return new Roll(
                    Objects.requireNonNullElse(MessageClientIDSetter.getUniqID(message), ""),
                    Objects.hash(
                            message.getBornTimestamp(),
                            message.getBodyCRC(),
                            TimerFiles.topicOf(request),
                            TimerFiles.recalls(request)),
                    request.getDelayTime(),
                    more + (times.matches("\\d{1,9}") ? Integer.parseInt(times) : 0));
        }
    }

    /** @param original is missed again if the copy is truncated; null if its slot was not checked */
    private record Copy(long logPosition, @Nullable Entry original) {}

    MissedRolls(TimerQueue queue, TimerFiles files, TimerSlots slots) {
        this.queue = queue;
        this.files = files;
        this.slots = slots;
    }

    long checkedUntilMs() {
        return checkedUntilMs;
    }

    void continueAt(long timeMs) {
        checkedUntilMs = timeMs;
    }

    /** Checks some slots before this time, and returns whether none is left. */
    boolean checkUntil(long timeMs) {
        long untilMs = slots.floor(timeMs);
        if (files.begin() == files.end()) {
            checkedUntilMs = Math.max(checkedUntilMs, untilMs);
        }
        long slotMs = Math.max(checkedUntilMs, Math.min(untilMs, slots.floor(files.horizonMs())));
        int rolls = 0;
        for (int i = 0; slotMs < untilMs && i < SLOTS_PER_CHECK && rolls < ROLLS_PER_CHECK; i++) {
            for (Entry entry :
                    files.entriesAt(slotMs).stream().filter(Entry::rolls).toList()) {
                queue.readAt(entry.logPosition(), entry.messageBytes()).ifPresent(message -> onPassed(entry, message));
                rolls++;
            }
            slotMs += slots.precisionMs();
        }
        checkedUntilMs = slotMs;
        return slotMs >= untilMs;
    }

    void onEntry(Entry entry, TimerRequest message) {
        if (entry.rolls() && entry.dueMs() < checkedUntilMs && message.getDelayTime() >= checkedUntilMs) {
            onPassed(entry, message);
        }
    }

    private synchronized void onPassed(Entry entry, TimerRequest message) {
        Roll roll = Roll.of(message, 1);
        if (copies.computeIfPresent(roll, (same, copy) -> new Copy(copy.logPosition(), entry)) == null) {
            missed.put(roll, entry);
        }
    }

    /** To be called for each message of the timer's queue. */
    synchronized void onMessage(TimerRequest message) {
        if (message.getMsg().getProperty(TimerMessageStore.TIMER_ROLL_TIMES) == null) {
            return;
        }
        copies.computeIfAbsent(Roll.of(message, 0), roll -> new Copy(message.getOffsetPy(), missed.remove(roll)));
        if (copies.size() > MAX_COPIES) {
            copies.remove(copies.keySet().iterator().next());
        }
    }

    /**
     * The master has delivered or rolled all that was due before its read time. That time moves back if a new master lags.
     *
     * @param readMs as far as this log has those deliveries
     * @param passedMs as far as the master has come
     */
    synchronized void onReadTime(long readMs, long passedMs) {
        checkedUntilMs = Math.min(checkedUntilMs, passedMs);
        if (readMs != prunedAtMs) {
            prunedAtMs = readMs;
            // The latest deliveries may still be truncated.
            missed.entrySet().removeIf(roll -> roll.getKey().dueMs() < readMs - slots.slackMs());
        }
    }

    /** Forgets the messages that follow this log position. */
    synchronized void forgetAfter(long logPosition) {
        copies.forEach((roll, copy) -> {
            if (copy.logPosition() > logPosition && copy.original() != null) {
                missed.put(roll, copy.original());
            }
        });
        copies.values().removeIf(copy -> copy.logPosition() > logPosition);
        missed.values().removeIf(entry -> entry.logPosition() > logPosition);
    }

    /** The rolls that a master must make up for if it begins to read at this time. */
    synchronized List<Entry> at(long readMs) {
        return missed.entrySet().stream()
                .filter(roll ->
                        roll.getValue().dueMs() < readMs && roll.getKey().dueMs() >= readMs)
                .map(Map.Entry::getValue)
                .toList();
    }

    synchronized boolean lacksCopyOf(TimerRequest message) {
        return missed.containsKey(Roll.of(message, 1));
    }

    /** The first in the timer log, of those with a slot before this time. */
    synchronized Optional<Entry> firstBefore(long timeMs) {
        return missed.values().stream()
                .filter(entry -> entry.dueMs() < timeMs)
                .min(Comparator.comparingLong(Entry::timerLogPosition));
    }
}
