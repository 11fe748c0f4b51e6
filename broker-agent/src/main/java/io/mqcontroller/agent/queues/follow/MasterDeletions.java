package io.mqcontroller.agent.queues.follow;

import io.mqcontroller.agent.queues.QueueComparison;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.queues.StoreQueues;
import io.mqcontroller.agent.store.Deletion;
import io.mqcontroller.agent.store.Deletions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Holds a master's records of deletions until a slave's queues have followed them. Stored earlier, a record would contradict the queue
 * after a promotion. For one thread.
 */
@NullMarked
final class MasterDeletions {
    private final StoreQueues queues;
    private final Map<Deletion.Subject, Deletion> waiting = new LinkedHashMap<>();
    private long cursor;
    private long completeFrom = Long.MAX_VALUE;

    MasterDeletions(StoreQueues queues) {
        this.queues = queues;
    }

    long cursor() {
        return cursor;
    }

    /** As {@link Deletions#completeFrom}; beyond every position if the master keeps no records. */
    long completeFrom() {
        return completeFrom;
    }

    boolean areRecorded() {
        return completeFrom != Long.MAX_VALUE;
    }

    void onResponse(Optional<Deletions.Page> page) {
        cursor = page.map(Deletions.Page::cursor).orElse(0L);
        completeFrom = page.map(Deletions.Page::completeFrom).orElse(Long.MAX_VALUE);
        page.ifPresent(present -> present.records().forEach(deletion -> waiting.put(deletion.subject(), deletion)));
    }

    /** The latest deletion of a queue that either replica has recorded. */
    long deletedBefore(QueueId id) {
        Deletion theirs = waiting.get(id.subject());
        return Math.max(queues.deletedBefore(id), theirs == null ? Deletion.NONE : theirs.position());
    }

    /** Removes and returns the records that a slave can store when it has dispatched its log up to this position. */
    List<Deletion> takeFollowed(long dispatched) {
        List<Deletion> followed = new ArrayList<>();
        for (Deletion deletion : waiting.values()) {
            Deletion.Subject subject = deletion.subject();
            QueueId id = new QueueId(subject.topic(), subject.number());
            if (deletion.position() <= dispatched && !queues.state(id).beginsBefore(deletion.position())) {
                followed.add(new Deletion(subject, deletedBefore(id)));
            }
        }
        followed.forEach(deletion -> waiting.remove(deletion.subject()));
        return followed;
    }

    /** The records that are true once these queues equal the master's. */
    List<Deletion> afterRebuild(Map<QueueId, QueueState> batch, QueueComparison comparison, long logBegin) {
        return batch.entrySet().stream()
                .map(queue -> new Deletion(
                        queue.getKey().subject(), afterRebuild(queue.getKey(), queue.getValue(), comparison, logBegin)))
                .toList();
    }

    private long afterRebuild(QueueId id, QueueState master, QueueComparison comparison, long logBegin) {
        if (master.end() == 0) {
            return comparison.asOf();
        }
        long recorded = deletedBefore(id);
        // A state is not sent again when its messages expire.
        if (master.first() == 0 && !master.beginsBefore(comparison.commonBegin())) {
            return queues.state(id).beginsBefore(master.firstPosition())
                    ? master.firstPosition()
                    : Math.min(recorded, master.firstPosition());
        }
        // If the master's queue is older than the record, a failover has undone the deletion.
        boolean undone =
                recorded > comparison.commonBegin() && (master.beginsBefore(recorded) || recorded >= comparison.asOf());
        long valid = undone ? Deletion.NONE : recorded;
        // The rebuild omits what has expired on the master. After a promotion, that must not look like damage.
        return logBegin < comparison.commonBegin() ? Math.max(valid, comparison.commonBegin()) : valid;
    }
}
