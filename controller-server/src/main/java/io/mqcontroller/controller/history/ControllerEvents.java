package io.mqcontroller.controller.history;

import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Makes the events of the controllers' own cluster: a new leader, other members, and members that go down or return. */
public final class ControllerEvents {
    /** A member is down after this many election timeouts without a response. */
    private static final int SILENT_TIMEOUTS = 3;

    private final LoopClock clock;
    private final NoteWriter notes;
    private final EventOutbox outbox;
    private final long downAfterMs;
    private final Map<NodeId, Follower> followers = new HashMap<>();
    private Configuration members = Configuration.NONE;
    private long membersIndex = -1;

    private static final class Follower {
        final TokenBucket limit = TokenBucket.forOneSubject();
        boolean down;

        /** Raft's own time of the last response, which only shows whether there was another. */
        long responseMark = Long.MIN_VALUE;

        long respondedAtMs;

        Follower(boolean down, long nowMs) {
            this.down = down;
            respondedAtMs = nowMs;
        }
    }

    public ControllerEvents(LoopClock clock, NoteWriter notes, EventOutbox outbox, long electionTimeoutMs) {
        this.clock = clock;
        this.notes = notes;
        this.outbox = outbox;
        downAfterMs = SILENT_TIMEOUTS * electionTimeoutMs;
    }

    public void onLeading(NodeId self) {
        followers.clear();
        notes.addSoon(EventCause.LEADER_ELECTED
                .event(EventKind.LEADER_CHANGED)
                .setLeader(self.value())
                .setAtWallMs(clock.wallMs())
                .build());
        if (isDownInHistory(self)) {
            notes.add(event(EventKind.CONTROLLER_UP, self, "is up"));
        }
    }

    /** Compares Raft's status with the last one; cheap if nothing has changed. */
    public void look(RaftStatus status, boolean leading) {
        lookAtMembers(status);
        if (leading) {
            status.followers().forEach(this::lookAt);
        }
    }

    private void lookAt(RaftStatus.FollowerStatus status) {
        long nowMs = clock.nowMs();
        Follower follower = followers.computeIfAbsent(status.id(), id -> new Follower(isDownInHistory(id), nowMs));
        boolean responded = status.lastHeardMs() != follower.responseMark;
        if (responded) {
            follower.responseMark = status.lastHeardMs();
            follower.respondedAtMs = nowMs;
        }
        long silentMs = nowMs - follower.respondedAtMs;
        if ((follower.down ? responded : silentMs >= downAfterMs) && follower.limit.tryTake(nowMs)) {
            follower.down = !follower.down;
            notes.add(
                    follower.down
                            ? event(EventKind.CONTROLLER_DOWN, status.id(), "is down")
                                    .setObserved(Observations.of(Observed.NO_RESPONSE, silentMs))
                            : event(EventKind.CONTROLLER_UP, status.id(), "is up"));
        }
    }

    private static Event.Builder event(EventKind kind, NodeId id, String what) {
        return EventCause.OBSERVED.event(kind).setController(id.value()).setWhat("controller " + id + " " + what);
    }

    private boolean isDownInHistory(NodeId id) {
        return notes.history()
                .newest(
                        Optional.empty(),
                        event -> event.getController().equals(id.value())
                                && (event.getKind() == EventKind.CONTROLLER_DOWN
                                        || event.getKind() == EventKind.CONTROLLER_UP))
                .filter(event -> event.getKind() == EventKind.CONTROLLER_DOWN)
                .isPresent();
    }

    /**
     * Only committed changes count, without the joint step between old and new voters. Followers watch too, because a leader that
     * removes itself cannot write the event.
     */
    private void lookAtMembers(RaftStatus status) {
        Configuration now = status.configuration();
        if (status.configurationIndex() == membersIndex
                || status.commitIndex() < status.configurationIndex()
                || now.isJoint()
                || now.members().isEmpty()) {
            return;
        }
        Configuration before = members.members().isEmpty() ? now : members;
        members = now;
        membersIndex = status.configurationIndex();
        Event.Builder event =
                EventCause.OPERATOR.event(EventKind.MEMBERS_CHANGED).setSerial(membersIndex);
        List<String> changes = new ArrayList<>();
        changes.addAll(added(event, "learners", before.learners(), now.learners(), " joined as a learner"));
        changes.addAll(added(event, "voters", before.voters(), now.voters(), " became a voter"));
        changes.addAll(added(event, "removed", before.removed(), now.removed(), " was removed"));
        if (!changes.isEmpty()) {
            outbox.keep(event.setWhat(String.join(", ", changes) + ": " + now));
        }
    }

    /** Sets a value of the event to the ids that are new, and returns a phrase for each. */
    private static List<String> added(
            Event.Builder event, String name, Set<NodeId> before, Set<NodeId> now, String phrase) {
        List<String> ids = now.stream()
                .filter(id -> !before.contains(id))
                .map(NodeId::value)
                .toList();
        event.putValues(name, String.join(",", ids));
        return ids.stream().map(id -> id + phrase).toList();
    }
}
