package io.mqcontroller.agent.rocketmq.queues;

import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;

/**
 * Completes the damaged queues of a starting store from their last intact entry, as a power cut usually takes only their ends. A
 * {@link QueueRebuild} would read the commit log from their first message on. The queues must be checked again afterwards.
 * Needs a paused dispatcher.
 */
@NullMarked
record QueueTailRepair(DefaultMessageStore store, StoreQueues queues) {
    /** A queue with a longer corrupt end is rebuilt. */
    private static final int MAX_CORRUPT_ENTRIES = 10_000;

    void run(Set<QueueId> damaged, QueueCheckpoint checkpoint) throws IOException {
        Map<QueueId, Long> missingFrom = new HashMap<>();
        for (QueueId id : damaged) {
            QueueState expected = checkpoint.states().getOrDefault(id, QueueState.ABSENT);
            Optional<QueueEntry> last = lastIntact(id, expected);
            if (last.isPresent()) {
                long end = last.get().nextOffset();
                queues.keep(id, end);
                long next = last.get().position() + last.get().size();
                missingFrom.put(id, end == expected.end() ? Math.max(next, checkpoint.asOf()) : next);
            }
        }
        if (!missingFrom.isEmpty()) {
            append(missingFrom);
        }
    }

    /** Ignores the entries after the checkpoint, among which there may be a gap. */
    private Optional<QueueEntry> lastIntact(QueueId id, QueueState expected) {
        if (!queues.isSimpleInFiles(id) || queues.lacksFile(id)) {
            return Optional.empty();
        }
        long end = Math.min(StoreQueues.end(queues.find(id)), expected.end());
        long lowest = Math.max(expected.first(), end - MAX_CORRUPT_ENTRIES);
        for (long offset = end - 1; offset >= lowest; offset--) {
            Optional<QueueEntry> entry = intactAt(id, offset);
            if (entry.isPresent()) {
                return entry;
            }
        }
        return Optional.empty();
    }

    private Optional<QueueEntry> intactAt(QueueId id, long offset) {
        long position = queues.view(id).positionAt().applyAsLong(offset);
        return position == QueueState.NO_POSITION
                ? Optional.empty()
                : new LogMessages(store)
                        .at(position)
                        .map(message -> queues.entriesOf(message).get(id))
                        .filter(entry -> entry.offset() == offset);
    }

    private void append(Map<QueueId, Long> missingFrom) throws IOException {
        queues.scanDispatched(Collections.min(missingFrom.values()), message -> {
            for (Map.Entry<QueueId, QueueEntry> entry :
                    queues.entriesOf(message).entrySet()) {
                QueueId id = entry.getKey();
                if (message.getCommitLogOffset() >= missingFrom.getOrDefault(id, Long.MAX_VALUE)
                        && entry.getValue().offset() == StoreQueues.end(queues.find(id))) {
                    queues.append(id, entry.getValue(), message.getStoreTimestamp());
                }
            }
        });
        queues.sync(missingFrom.keySet());
    }
}
