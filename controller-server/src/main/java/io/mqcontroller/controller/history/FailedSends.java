package io.mqcontroller.controller.history;

import io.mqcontroller.controller.state.GroupKey;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Adds the sends that the brokers saw fail around an election to its event. Soft state of the leader. */
public final class FailedSends {
    /** Earlier failures belong to the election unless a longer gap separates them from it. */
    private static final long GAP_MS = 10_000;

    /** Clients may use the old route for 30 s, and then wait for their last send. */
    private static final long AFTER_ELECTION_MS = 35_000;

    private final NoteWriter notes;

    /** Both in the order of their times, so that the expired ones come first. */
    private final Map<GroupKey, Count> beforeElection = new LinkedHashMap<>();

    private final Map<GroupKey, Count> afterElection = new LinkedHashMap<>();

    private record Count(int masterEpoch, long untilMs, long sends) {}

    FailedSends(NoteWriter notes) {
        this.notes = notes;
    }

    /** Takes in the failures that one heartbeat has added. */
    public void onFailed(GroupKey group, long sends, long nowMs) {
        if (sends <= 0) {
            return;
        }
        expire(nowMs);
        Count election = afterElection.get(group);
        if (election != null) {
            publish(group, new Count(election.masterEpoch(), election.untilMs(), election.sends() + sends));
        } else {
            beforeElection.put(group, new Count(0, nowMs + GAP_MS, takeEarlier(group) + sends));
        }
    }

    /** The election's event must be in the history. */
    void onElection(GroupKey group, int masterEpoch, long nowMs) {
        expire(nowMs);
        afterElection.remove(group);
        publish(group, new Count(masterEpoch, nowMs + AFTER_ELECTION_MS, takeEarlier(group)));
    }

    private long takeEarlier(GroupKey group) {
        Count earlier = beforeElection.remove(group);
        return earlier == null ? 0 : earlier.sends();
    }

    private void publish(GroupKey group, Count count) {
        afterElection.put(group, count);
        if (count.sends() > 0) {
            notes.amendElection(group, count.masterEpoch(), event -> event.setFailedSends(count.sends()));
        }
    }

    private void expire(long nowMs) {
        for (Map<GroupKey, Count> counts : List.of(beforeElection, afterElection)) {
            Iterator<Count> oldest = counts.values().iterator();
            while (oldest.hasNext() && oldest.next().untilMs() < nowMs) {
                oldest.remove();
            }
        }
    }
}
