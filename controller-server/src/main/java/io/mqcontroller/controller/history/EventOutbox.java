package io.mqcontroller.controller.history;

import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.replication.Consensus;
import io.mqcontroller.controller.replication.DecisionLog;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.liveness.LivenessRelay;
import io.mqcontroller.raft.core.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Brings the events that happen on this controller into the Raft log. It sends each to the leader once a second, until the event is in
 * its own history or too old. The history discards repetitions by their serial.
 */
public final class EventOutbox {
    private static final int MAX_WAITING = 256;
    private static final long RETRY_MS = 1_000;
    private static final long GIVE_UP_MS = 600_000;

    private final LoopClock clock;
    private final Consensus consensus;
    private final DecisionLog log;
    private final NoteWriter notes;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long lastSerial;

    private static final class Waiting {
        final Event event;
        final long untilMs;
        long dueMs;

        Waiting(Event event, long nowMs) {
            this.event = event;
            untilMs = nowMs + GIVE_UP_MS;
            dueMs = nowMs;
        }
    }

    public EventOutbox(LoopClock clock, Consensus consensus, DecisionLog log, NoteWriter notes) {
        this.clock = clock;
        this.consensus = consensus;
        this.log = log;
        this.notes = notes;
    }

    /** Adds an event of this controller. */
    public void add(Event event) {
        // Taken from the clock, so that the next process does not use it again.
        lastSerial = Math.max(lastSerial + 1, clock.wallMs() * 1_000);
        keep(event.toBuilder().setSerial(lastSerial));
    }

    /** Adds an event with a serial. One without a controller is seen by every member, and is written only by a leader itself. */
    void keep(Event.Builder event) {
        if (waiting.size() >= MAX_WAITING) {
            waiting.removeFirst();
        }
        waiting.addLast(new Waiting(event.setAtWallMs(clock.wallMs()).build(), clock.nowMs()));
    }

    /** Called in every turn, and the loop has several a second. */
    public void advance() {
        long nowMs = clock.nowMs();
        waiting.removeIf(one ->
                nowMs >= one.dueMs && (nowMs >= one.untilMs || notes.history().hasSerialOf(one.event)));
        for (Waiting one : waiting) {
            if (nowMs >= one.dueMs) {
                one.dueMs = nowMs + RETRY_MS;
                send(one.event);
            }
        }
    }

    private void send(Event event) {
        if (log.isLeading()) {
            notes.addSoon(event);
        } else if (!event.getController().isEmpty()) {
            byte[] relay = LivenessRelay.newBuilder().addEvents(event).build().toByteArray();
            log.leader().ifPresent(leader -> consensus.sendApplication(leader, Bytes.wrap(relay)));
        }
    }
}
