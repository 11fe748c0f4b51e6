package io.mqcontroller.agent.queues;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Numbers the changes of a master's queues, so that each slave is sent only the states that it lacks. For one thread. */
public final class QueueChanges {
    private final LongSupplier newHistory;
    private final int maxDeleted;
    private final Map<QueueId, Long> numbers = new HashMap<>();
    private final NavigableMap<Long, Map.Entry<QueueId, QueueState>> changes = new TreeMap<>();
    private long history;
    private long lastNumber;
    private int deleted;

    /** The last change that a slave has. Numbers of different histories are unrelated. */
    public record Cursor(long history, long number) {
        public static final Cursor NONE = new Cursor(0, 0);
    }

    /** @param complete whether no later change exists */
    public record Page(Cursor cursor, boolean complete, Map<QueueId, QueueState> states) {}

    /** @param maxDeleted how many deleted queues are remembered before a new history begins, in which slaves get all states again */
    public QueueChanges(LongSupplier newHistory, int maxDeleted) {
        this.newHistory = newHistory;
        this.maxDeleted = maxDeleted;
        history = newHistory.getAsLong();
    }

    public void put(QueueId queue, QueueState state) {
        Long before = numbers.put(queue, ++lastNumber);
        if (before != null && changes.remove(before).getValue().end() == 0) {
            deleted--;
        }
        changes.put(lastNumber, Map.entry(queue, state));
        if (state.end() == 0 && ++deleted > maxDeleted) {
            changes.values().removeIf(change -> change.getValue().end() == 0);
            numbers.values().removeIf(number -> !changes.containsKey(number));
            deleted = 0;
            history = newHistory.getAsLong();
        }
    }

    public Page since(Cursor known, int maxStates) {
        long number = known.history() == history ? known.number() : 0;
        Map<QueueId, QueueState> states = new HashMap<>();
        for (var change : changes.tailMap(number, false).entrySet()) {
            if (states.size() == maxStates) {
                return new Page(new Cursor(history, number), false, states);
            }
            states.put(change.getValue().getKey(), change.getValue().getValue());
            number = change.getKey();
        }
        return new Page(new Cursor(history, number), true, states);
    }
}
