package io.mqcontroller.controller.history;

import io.mqcontroller.controller.history.HistoryEvent.Kind;
import io.mqcontroller.controller.state.GroupKey;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Keeps the newest events that this controller has seen, with the time of day. Changes of SyncStateSets can be frequent, so they
 * displace other events from only half of the capacity. Any thread.
 */
public final class EventHistory implements HistorySink {
    private static final Comparator<HistoryEvent> LOG_ORDER = Comparator.comparingLong(HistoryEvent::term)
            .thenComparingLong(HistoryEvent::index)
            .thenComparingInt(HistoryEvent::ordinal);

    private final int capacity;
    private final LongSupplier wallMs;
    private final Deque<Slot> setChanges = new ArrayDeque<>();
    private final Deque<Slot> others = new ArrayDeque<>();
    private Optional<HistoryEvent> lastRestoredRecord = Optional.empty();
    private long lastRestoredTerm = -1;
    private long lastRestoredMembersIndex = -1;
    private long count;
    private long amendments;
    private long setChangeCount;
    private volatile Runnable listener = () -> {};

    /** @param wallMs clock for the time of day, for display only */
    public EventHistory(int capacity, LongSupplier wallMs) {
        this.capacity = capacity;
        this.wallMs = wallMs;
    }

    /** @param atWallMs when this controller saw the event; 0 if that is not known */
    public record Seen(HistoryEvent event, long atWallMs) {}

    /**
     * @param events the oldest first
     * @param count of all events since the start
     */
    public record Newest(List<Seen> events, long count) {
        public Newest {
            events = List.copyOf(events);
        }
    }

    private static final class Slot {
        final long number;
        Seen seen;

        Slot(long number, Seen seen) {
            this.number = number;
            this.seen = seen;
        }
    }

    /** Takes in the events from before a restart. Call it before the Raft log is replayed, which then does not repeat them. */
    public synchronized void restore(List<Seen> saved) {
        for (Seen seen : saved) {
            keep(seen);
            HistoryEvent event = seen.event();
            if (event.kind().isOfRecord()) {
                lastRestoredRecord = Optional.of(event);
            } else if (event.kind() == Kind.LEADER_CHANGED) {
                lastRestoredTerm = event.term();
            } else if (event.kind() == Kind.MEMBERS_CHANGED) {
                lastRestoredMembersIndex = event.index();
            }
        }
    }

    @Override
    public void add(HistoryEvent event) {
        synchronized (this) {
            if (wasRestored(event)) {
                return;
            }
            keep(new Seen(event, event.replayed() ? 0 : wallMs.getAsLong()));
        }
        listener.run();
    }

    private boolean wasRestored(HistoryEvent event) {
        return switch (event.kind()) {
            case LEADER_CHANGED -> event.term() == lastRestoredTerm;
            case MEMBERS_CHANGED -> event.index() <= lastRestoredMembersIndex;
            default ->
                event.kind().isOfRecord()
                        && lastRestoredRecord.isPresent()
                        && LOG_ORDER.compare(event, lastRestoredRecord.get()) <= 0;
        };
    }

    private void keep(Seen seen) {
        boolean setChange = seen.event().kind() == Kind.SYNC_STATE_SET_CHANGED;
        setChangeCount += setChange ? 1 : 0;
        (setChange ? setChanges : others).addLast(new Slot(count++, seen));
        if (setChanges.size() + others.size() > capacity) {
            (setChanges.size() > others.size() ? setChanges : others).removeFirst();
        }
    }

    @Override
    public void writesResumed(GroupKey group, int masterEpoch, long pausedMs) {
        if (amend(group, masterEpoch, decided -> decided.withWritesPaused(pausedMs))) {
            listener.run();
        }
    }

    @Override
    public void sendsFailed(GroupKey group, int masterEpoch, long sends) {
        if (amend(group, masterEpoch, decided -> decided.withFailedSends(sends))) {
            listener.run();
        }
    }

    private synchronized boolean amend(GroupKey group, int masterEpoch, UnaryOperator<HistoryEvent.Decided> amendment) {
        for (Iterator<Slot> newestFirst = others.descendingIterator(); newestFirst.hasNext(); ) {
            Slot slot = newestFirst.next();
            HistoryEvent event = slot.seen.event();
            if (event.kind() == Kind.MASTER_CHANGED
                    && event.after().masterEpoch() == masterEpoch
                    && group.equals(event.group().orElse(null))) {
                slot.seen = new Seen(event.amended(amendment), slot.seen.atWallMs());
                amendments++;
                return true;
            }
        }
        return false;
    }

    /** How often an event was completed after it was added. */
    public synchronized long amendments() {
        return amendments;
    }

    /** Counts the changes of the history: new events about SyncStateSets, and all others. */
    public record Revision(long setChanges, long others) {}

    public synchronized Revision revision() {
        return new Revision(setChangeCount, count - setChangeCount + amendments);
    }

    /** All events, the oldest first. */
    public List<Seen> all() {
        return after(0, capacity).events();
    }

    /**
     * The events after the first {@code seen} ones.
     *
     * @param limit of events; if there are more, the newest are returned
     */
    public synchronized Newest after(long seen, int limit) {
        List<Seen> newer = Stream.concat(setChanges.stream(), others.stream())
                .filter(slot -> slot.number >= seen)
                .sorted(Comparator.comparingLong(slot -> slot.number))
                .map(slot -> slot.seen)
                .toList();
        return new Newest(newer.subList(Math.max(0, newer.size() - limit), newer.size()), count);
    }

    /** Has {@code action} run after each change, on the thread that makes it: it must return at once, and not throw. */
    public void whenAdded(Runnable action) {
        listener = action;
    }
}
