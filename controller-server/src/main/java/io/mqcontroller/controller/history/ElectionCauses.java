package io.mqcontroller.controller.history;

import io.mqcontroller.controller.decide.EligibilityReport;
import io.mqcontroller.controller.liveness.LoopClock;
import io.mqcontroller.controller.liveness.ReplicaKey;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.ElectionReason;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.controller.state.LivenessView;
import io.mqcontroller.controller.state.MetadataRecord;
import io.mqcontroller.controller.state.Observed;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.ReplicaReport;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.Observation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notes what only the leader knows of an election: what it has observed, on which inputs it decided, what may be lost, and how long each
 * step took. Soft state of the leader.
 */
public final class ElectionCauses {
    /** Inputs are several times as large as the record. They would delay a failover of thousands of groups. */
    private static final int MAX_WITH_INPUTS = 100;

    private record Need(long sinceMs, OptionalLong detectionMs) {}

    private record Election(GroupKey group, int masterEpoch) {}

    private final LoopClock clock;
    private final Observations observations;
    private final NoteWriter notes;
    private final FailedSends failedSends;
    private final Map<GroupKey, Need> open = new HashMap<>();

    /** Since when each election that is being replicated has been needed. */
    private final Map<Election, Long> uncommitted = new HashMap<>();

    /** The author of each group's last switchover, until its next election; "" if the leader has ordered it itself. */
    private final Map<GroupKey, String> orderedBy = new HashMap<>();

    public ElectionCauses(LoopClock clock, Observations observations, NoteWriter notes) {
        this.clock = clock;
        this.observations = observations;
        this.notes = notes;
        failedSends = new FailedSends(notes);
    }

    public FailedSends failedSends() {
        return failedSends;
    }

    /** The group needs another master, whether one is found or not. */
    public void needed(BrokerGroup group, LivenessView live, long nowMs) {
        open.computeIfAbsent(group.key(), _ -> new Need(nowMs, detectionMs(group, live)));
    }

    /** The time of the master's failure is known, so the detection counts from it instead of from the last heartbeat. */
    public void masterFailed(BrokerGroup group, long failedAtMs, long nowMs) {
        Need before = open.get(group.key());
        long sinceMs = before == null ? nowMs : before.sinceMs();
        open.put(group.key(), new Need(sinceMs, OptionalLong.of(Math.max(0, sinceMs - failedAtMs))));
    }

    private static OptionalLong detectionMs(BrokerGroup group, LivenessView live) {
        return group.master().map(live::of).filter(master -> !master.alive() && master.silentMs() >= 0).stream()
                .mapToLong(ReplicaReport::silentMs)
                .findFirst();
    }

    /** The group needs no other master any more. */
    public void notNeeded(GroupKey group) {
        open.remove(group);
    }

    /** @param by "" if no operator has asked for the switchover */
    public void switchoverOrdered(GroupKey group, String by) {
        orderedBy.put(group, by);
    }

    /**
     * Returns the note for the record of an election. One without a winner leaves the need.
     *
     * @param heir the replica to which the old master has handed its whole log for a switchover
     * @param successor the same for its own stop
     */
    public Event decided(
            BrokerGroup group,
            LivenessView live,
            MetadataRecord.MasterChanged change,
            Optional<BrokerId> heir,
            Optional<BrokerId> successor) {
        Event.Builder note = Event.newBuilder();
        if (uncommitted.size() < MAX_WITH_INPUTS) {
            note.addAllInputs(EligibilityReport.inputs(
                    group,
                    live,
                    id -> observations.whyDown(new ReplicaKey(group.key(), id)).map(Observation::getCode)));
        }
        Need need = change.master().isPresent() ? open.remove(group.key()) : open.get(group.key());
        if (need != null) {
            uncommitted.put(new Election(group.key(), change.masterEpoch()), need.sinceMs());
            need.detectionMs().ifPresent(note::setDetectionMs);
            note.setDurationMs(clock.nowMs() - need.sinceMs());
        }
        observations.whyReplaced(group, change.reason()).ifPresent(note::setObserved);
        String by = orderedBy.remove(group.key());
        change.master().filter(_ -> group.everElected()).ifPresent(winner -> {
            boolean switchedOver = heir.equals(change.master());
            boolean handedOver = switchedOver || successor.equals(change.master());
            note.setLoss(FailoverLosses.foresee(group, live, winner, change.unclean(), handedOver));
            if (switchedOver && change.reason() == ElectionReason.OPERATOR) {
                explainSwitchover(note, group, live, winner, by);
            }
        });
        return note.build();
    }

    /** @param by null if an earlier leader has ordered it */
    private void explainSwitchover(
            Event.Builder note, BrokerGroup group, LivenessView live, BrokerId winner, @Nullable String by) {
        Replica master = group.masterReplica().orElseThrow();
        if (by != null && !by.isEmpty()) {
            note.setAskedBy(by);
        } else if (master.drained()) {
            note.setObserved(Observations.of(Observed.DRAINED)).setAskedBy(authorOfDrain(group.key(), master));
        } else if (by != null
                && !note.hasObserved()
                && live.of(winner).priority() < live.of(master.id()).priority()) {
            note.setObserved(Observations.of(Observed.PREFERRED));
        }
    }

    private String authorOfDrain(GroupKey group, Replica replica) {
        Predicate<Event> drain = event -> event.getKind() == EventKind.REPLICA_DRAINED
                && (event.getBrokerId() == replica.id().value()
                        || event.getMachine().equals(replica.host()));
        return Stream.of(Optional.of(group), Optional.<GroupKey>empty())
                .flatMap(scope -> notes.history().newest(scope, drain).stream())
                .max(Comparator.comparingLong(Event::getIndex))
                .map(Event::getAskedBy)
                .orElse("");
    }

    /** An election of this leader is committed, and its event is in the history. Only now is its whole duration known. */
    public void committed(MetadataRecord.MasterChanged change) {
        Long sinceMs = uncommitted.remove(new Election(change.group(), change.masterEpoch()));
        if (sinceMs != null) {
            notes.amendElection(
                    change.group(), change.masterEpoch(), event -> event.setDurationMs(clock.nowMs() - sinceMs));
        }
        failedSends.onElection(change.group(), change.masterEpoch(), clock.nowMs());
    }

    /** Adds the pause in writes to the event of the group's newest election. */
    public void writesResumed(BrokerGroup group, long pausedMs) {
        notes.amendElection(group.key(), group.masterEpoch(), event -> event.setWritesPausedMs(pausedMs));
    }

    /** Forgets everything, when this member stops leading. */
    public void clear() {
        open.clear();
        uncommitted.clear();
        orderedBy.clear();
    }
}
