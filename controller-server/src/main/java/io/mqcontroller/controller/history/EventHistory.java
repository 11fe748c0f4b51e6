package io.mqcontroller.controller.history;

import io.mqcontroller.controller.state.ClusterMetadata;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.EventsReply;
import io.mqcontroller.proto.controller.EventsRequest;
import io.mqcontroller.proto.controller.GroupName;
import io.mqcontroller.proto.controller.SavedHistory;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the newest events. What it keeps depends only on what it was given, so controllers that have applied the same entries have
 * the same history. Changes of SyncStateSets and of conditions can be frequent, so together they displace other events from only half of
 * the capacity. Any thread.
 */
public final class EventHistory {
    private static final int DEFAULT_LIMIT = 500;
    private static final Set<EventKind> CONDITIONS = EnumSet.range(EventKind.REPLICA_DOWN, EventKind.MESSAGES_DELETED);

    private final int capacity;
    private final Deque<Slot> setChanges = new ArrayDeque<>();
    private final Deque<Slot> conditions = new ArrayDeque<>();
    private final Deque<Slot> others = new ArrayDeque<>();
    private final Map<Optional<GroupKey>, Deque<Slot>> byGroup = new HashMap<>();
    private long nextNumber;
    private long coveredIndex;

    public EventHistory(int capacity) {
        this.capacity = capacity;
    }

    /**
     * Holds the events that were added or amended after a cursor, the oldest first.
     *
     * @param index the cursor for the next call; it is a Raft index, and so valid on every controller
     */
    public record Changes(List<Event> events, long index) {}

    private static final class Slot {
        final long number;
        final Optional<GroupKey> group;
        Event event;

        Slot(long number, Event event) {
            this.number = number;
            this.event = event;
            group = groupOf(event);
        }
    }

    private static Optional<GroupKey> groupOf(Event event) {
        return event.hasGroup() ? Optional.of(EventFields.keyOf(event.getGroup())) : Optional.empty();
    }

    /** Takes in the events and amendments of one Raft entry, unless a restored history already covers it. */
    synchronized void apply(long index, List<Event> events, List<Event> amendments) {
        if (index > coveredIndex) {
            events.forEach(this::add);
            amendments.forEach(amendment -> amend(index, amendment));
            coveredIndex = index;
        }
    }

    /** Adds an event as it is, unless it has a serial that the history already holds. */
    public synchronized void add(Event event) {
        if (hasSerialOf(event)) {
            return;
        }
        Slot slot = new Slot(nextNumber++, event);
        queueOf(event.getKind()).addLast(slot);
        byGroup.computeIfAbsent(slot.group, _ -> new ArrayDeque<>(2)).addLast(slot);
        coveredIndex = Math.max(coveredIndex, event.getIndex());
        int frequent = setChanges.size() + conditions.size();
        if (frequent + others.size() > capacity) {
            Deque<Slot> longest = setChanges.size() >= conditions.size() ? setChanges : conditions;
            forget((frequent > others.size() ? longest : others).removeFirst());
        }
    }

    private Deque<Slot> queueOf(EventKind kind) {
        return kind == EventKind.SYNC_STATE_SET_CHANGED ? setChanges : CONDITIONS.contains(kind) ? conditions : others;
    }

    private void forget(Slot slot) {
        Deque<Slot> slots = Objects.requireNonNull(byGroup.get(slot.group));
        slots.remove(slot);
        if (slots.isEmpty()) {
            byGroup.remove(slot.group);
        }
    }

    private void amend(long index, Event amendment) {
        newestSlot(
                        groupOf(amendment),
                        event -> event.getIndex() == amendment.getIndex()
                                && event.getOrdinal() == amendment.getOrdinal())
                .ifPresent(slot -> slot.event = EventFields.amended(slot.event, amendment)
                        .setAmendedIndex(index)
                        .build());
    }

    synchronized boolean hasSerialOf(Event sent) {
        return sent.getSerial() != 0
                && newest(
                                groupOf(sent),
                                event -> event.getSerial() == sent.getSerial()
                                        && event.getKind() == sent.getKind()
                                        && event.getController().equals(sent.getController()))
                        .isPresent();
    }

    /** @param group empty for the events without a group */
    synchronized Optional<Event> newest(Optional<GroupKey> group, Predicate<Event> wanted) {
        return newestSlot(group, wanted).map(slot -> slot.event);
    }

    private Optional<Slot> newestSlot(Optional<GroupKey> group, Predicate<Event> wanted) {
        Deque<Slot> slots = byGroup.get(group);
        if (slots != null) {
            for (Slot slot : slots.reversed()) {
                if (wanted.test(slot.event)) {
                    return Optional.of(slot);
                }
            }
        }
        return Optional.empty();
    }

    /** The events of one group, the oldest first. */
    synchronized List<Event> of(GroupKey group) {
        Deque<Slot> slots = byGroup.get(Optional.of(group));
        return slots == null
                ? List.of()
                : slots.stream().map(slot -> slot.event).toList();
    }

    /** All events, the oldest first. */
    public synchronized List<Event> all() {
        return matching(_ -> true);
    }

    private List<Event> matching(Predicate<Event> wanted) {
        return Stream.of(setChanges, conditions, others)
                .flatMap(Deque::stream)
                .filter(slot -> wanted.test(slot.event))
                .sorted(Comparator.comparingLong(slot -> slot.number))
                .map(slot -> slot.event)
                .toList();
    }

    /** @param index -1 for all events */
    public synchronized Changes changedAfter(long index) {
        return new Changes(
                index >= coveredIndex
                        ? List.of()
                        : matching(event -> Math.max(event.getIndex(), event.getAmendedIndex()) > index),
                coveredIndex);
    }

    /** Answers a request. A group also gets the drains of its machines that were too large for an event in each group. */
    public synchronized EventsReply reply(EventsRequest request, ClusterMetadata metadata) {
        return EventsReply.newBuilder()
                .addAllEvents(select(request, metadata))
                .setIndex(coveredIndex)
                .build();
    }

    /** The events of {@link #reply}. */
    public synchronized List<Event> select(EventsRequest request, ClusterMetadata metadata) {
        Set<String> machines = metadata.groupsNamed(request.getBrokerName()).stream()
                .filter(group -> isNamed(EventFields.nameOf(group.key()), request))
                .flatMap(group -> group.replicas().values().stream())
                .map(Replica::host)
                .collect(Collectors.toSet());
        List<Event> wanted =
                matching(event -> (request.getAfterIndex() == 0 || event.getIndex() > request.getAfterIndex())
                        && (isNamed(event.getGroup(), request)
                                || (machines.contains(event.getMachine()) && !CONDITIONS.contains(event.getKind()))));
        int limit = request.getLimit() <= 0 ? DEFAULT_LIMIT : request.getLimit();
        return wanted.subList(Math.max(0, wanted.size() - limit), wanted.size());
    }

    private static boolean isNamed(GroupName group, EventsRequest request) {
        return (request.getCluster().isEmpty() || request.getCluster().equals(group.getCluster()))
                && (request.getBrokerName().isEmpty() || request.getBrokerName().equals(group.getBrokerName()));
    }

    /** The history for a snapshot; empty if it has no events. */
    public synchronized Optional<SavedHistory> save() {
        return byGroup.isEmpty()
                ? Optional.empty()
                : Optional.of(SavedHistory.newBuilder()
                        .addAllEvents(all())
                        .setIndex(coveredIndex)
                        .build());
    }

    /** Replaces all events, unless they are newer, as after a rollback. The Raft entries that are covered add nothing afterwards. */
    public synchronized void restore(SavedHistory saved) {
        if (saved.getIndex() < coveredIndex) {
            return;
        }
        Stream.of(setChanges, conditions, others).forEach(Deque::clear);
        byGroup.clear();
        saved.getEventsList().forEach(this::add);
        coveredIndex = saved.getIndex();
    }
}
