package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.queues.QueueChanges;
import io.mqcontroller.agent.queues.QueueComparison;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Keeps a slave's copy of its master's states, and compares only the queues that have changed on either side. For one thread. */
final class KnownStates {
    private final Function<QueueId, QueueComparison.Own> own;
    private final Map<QueueId, QueueState> states = new HashMap<>();
    /** The queues that are not known to equal the master's up to their ends. */
    private Set<QueueId> open = new HashSet<>();

    private QueueChanges.Cursor cursor = QueueChanges.Cursor.NONE;

    KnownStates(Function<QueueId, QueueComparison.Own> own) {
        this.own = own;
    }

    QueueChanges.Cursor cursor() {
        return cursor;
    }

    void onMasterChanges(QueueChanges.Page page) {
        if (page.cursor().history() != cursor.history()) {
            open.addAll(states.keySet());
            states.clear();
        }
        page.states().forEach((id, state) -> states.compute(id, (any, old) -> state.end() == 0 ? null : state));
        open.addAll(page.states().keySet());
        cursor = page.cursor();
    }

    void onOwnChange(QueueId id) {
        open.add(id);
    }

    /** Returns the master's state of each queue that differs. */
    Map<QueueId, QueueState> different(QueueComparison comparison) {
        Map<QueueId, QueueState> different = new HashMap<>();
        for (QueueId id : List.copyOf(open)) {
            if (difference(id, comparison).isPresent()) {
                different.put(id, stateOf(id));
            }
        }
        // A set never shrinks, and each iteration would pass the buckets of the first comparison.
        open = new HashSet<>(open);
        return different;
    }

    Optional<String> difference(QueueId id, QueueComparison comparison) {
        QueueState state = stateOf(id);
        if (state.equals(QueueState.UNKNOWN)) {
            open.remove(id);
            return Optional.empty();
        }
        QueueComparison.Own queue = own.apply(id);
        Optional<String> difference = comparison.difference(state, queue);
        if (difference.isEmpty() && queue.end() == state.end()) {
            open.remove(id);
        }
        return difference.map(text -> id + " " + text);
    }

    QueueState stateOf(QueueId id) {
        return states.getOrDefault(id, QueueState.ABSENT);
    }
}
