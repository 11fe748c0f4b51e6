package io.mqcontroller.controller.history;

import io.mqcontroller.controller.history.HistoryEvent.Kind;
import io.mqcontroller.controller.history.HistoryEvent.Operation;
import io.mqcontroller.raft.core.Configuration;
import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.core.RaftStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Adds changes of the controllers' own cluster to the history: members that joined or were removed. Only committed
 * changes count, without the joint step between old and new voters; the first configuration is not a change. One
 * thread.
 */
public final class MembersWatch {
    private final Consumer<HistoryEvent> history;
    private Configuration known = Configuration.NONE;
    private long seenIndex = -1;

    public MembersWatch(Consumer<HistoryEvent> history) {
        this.history = history;
    }

    /** Compares the members with those of the last call; cheap if they did not change. */
    public void look(RaftStatus status) {
        Configuration now = status.configuration();
        if (status.configurationIndex() == seenIndex
                || status.commitIndex() < status.configurationIndex()
                || now.isJoint()
                || now.members().isEmpty()) {
            return;
        }
        seenIndex = status.configurationIndex();
        String changes = known.members().isEmpty() ? "" : String.join(", ", changes(known, now));
        known = now;
        if (!changes.isEmpty()) {
            history.accept(HistoryEvent.of(
                    Kind.MEMBERS_CHANGED,
                    seenIndex,
                    0,
                    status.term(),
                    Optional.empty(),
                    false,
                    Operation.of(changes + ": " + now)));
        }
    }

    private static List<String> changes(Configuration before, Configuration now) {
        List<String> changes = new ArrayList<>();
        added(before.learners(), now.learners()).forEach(id -> changes.add(id + " joined as a learner"));
        added(before.voters(), now.voters()).forEach(id -> changes.add(id + " became a voter"));
        added(before.removed(), now.removed()).forEach(id -> changes.add(id + " was removed"));
        return changes;
    }

    private static SortedSet<NodeId> added(SortedSet<NodeId> before, SortedSet<NodeId> now) {
        SortedSet<NodeId> added = new TreeSet<>(now);
        added.removeAll(before);
        return added;
    }
}
