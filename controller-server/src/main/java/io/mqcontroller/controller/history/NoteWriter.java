package io.mqcontroller.controller.history;

import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.Notes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Writes the events that have no record, and amendments, into the Raft log. They travel with the next batch of records. If none comes,
 * they get an entry of their own, which no decision and no reply waits for. Only the leader writes, and what it has not committed when it
 * stops leading is lost.
 */
public final class NoteWriter {
    /** An observation waits this long for a batch, so that its own entry does not share the disk with the failover that it is about. */
    private static final long DELAY_MS = 1_000;

    /** An operator may look for the event of a request immediately. */
    private static final long SHORT_DELAY_MS = 100;

    /** More notes than this would make a batch of records noticeably larger. */
    private static final int MAX_WITH_RECORDS = 64;

    private static final int MAX_EVENTS = 1_024;

    private final LoopClock clock;
    private final DecisionLog log;
    private final EventHistory history;
    private final List<Event> events = new ArrayList<>();

    /** Only events in the history are amended, which bounds these. */
    private final Map<Position, Event> amendments = new LinkedHashMap<>();

    private long dueMs = Long.MAX_VALUE;

    private record Position(long index, int ordinal) {}

    public NoteWriter(LoopClock clock, DecisionLog log, EventHistory history) {
        this.clock = clock;
        this.log = log;
        this.history = history;
    }

    EventHistory history() {
        return history;
    }

    /** Adds an event that happens now. */
    void add(Event.Builder event) {
        add(event.setAtWallMs(clock.wallMs()).build(), DELAY_MS);
    }

    /** Adds an event that has its time already. A member that lags behind keeps sending one that has long been written. */
    public void addSoon(Event event) {
        if (!history.hasSerialOf(event)) {
            add(event, SHORT_DELAY_MS);
        }
    }

    private void add(Event event, long delayMs) {
        if (log.isLeading() && events.size() < MAX_EVENTS) {
            events.add(event);
            dueMs = Math.min(dueMs, clock.nowMs() + delayMs);
        }
    }

    /** Amends the election under this masterEpoch, if its event is still in the history. */
    void amendElection(GroupKey group, int masterEpoch, UnaryOperator<Event.Builder> change) {
        history.newest(
                        Optional.of(group),
                        event -> event.getKind() == EventKind.MASTER_CHANGED && event.getMasterEpoch() == masterEpoch)
                .ifPresent(election -> amend(election, change));
    }

    void amend(Event event, UnaryOperator<Event.Builder> change) {
        amendments.merge(
                new Position(event.getIndex(), event.getOrdinal()),
                change.apply(EventFields.amendmentOf(event)).build(),
                (earlier, later) -> EventFields.amended(earlier, later).build());
        dueMs = Math.min(dueMs, clock.nowMs() + DELAY_MS);
    }

    /** The notes for a batch of records that is proposed now. */
    public Notes.Builder forBatch() {
        return events.size() + amendments.size() <= MAX_WITH_RECORDS
                ? takeAll()
                : Notes.newBuilder().setWallMs(clock.wallMs());
    }

    private Notes.Builder takeAll() {
        Notes.Builder notes = Notes.newBuilder().setWallMs(clock.wallMs());
        if (dueMs != Long.MAX_VALUE) {
            notes.addAllEvents(events).addAllAmendments(amendments.values());
            clear();
        }
        return notes;
    }

    public long dueMs() {
        return dueMs;
    }

    /** Proposes the notes that have found no batch in time. Called after the batches of a turn. */
    public void advance() {
        if (clock.nowMs() >= dueMs) {
            log.proposeNotes(takeAll().build());
        }
    }

    public void clear() {
        events.clear();
        amendments.clear();
        dueMs = Long.MAX_VALUE;
    }
}
