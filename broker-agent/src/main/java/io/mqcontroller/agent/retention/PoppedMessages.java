package io.mqcontroller.agent.retention;

import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.services.PendingMessages;
import io.mqcontroller.agent.services.progress.Pending;
import java.util.function.LongPredicate;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.pop.PopCheckPoint;

/**
 * Finds the oldest popped message that may have to be delivered again. A pop moves the group's offset immediately, and only its checkpoint
 * names the message from then on.
 *
 * <p>Reading all checkpoints is expensive, but no later pop can reach back before the groups' offsets. A result therefore stands until its
 * file expires, which takes a whole retention time unless a group lags by that much. For one thread.
 */
final class PoppedMessages {
    private static final long DISPATCH_WITHIN_MS = 1_000;

    private final DefaultMessageStore store;
    private final PendingMessages pending;

    /** No checkpoint names a message before it. */
    private Pending bound = RetentionHold.UNKNOWN;

    PoppedMessages(DefaultMessageStore store, PendingMessages pending) {
        this.store = store;
        this.pending = pending;
    }

    /**
     * @param unconsumed the oldest message by the offsets, which were read before this call
     * @param expires whether the file at this log position would be deleted without a hold
     */
    Pending oldest(Pending unconsumed, LongPredicate expires) {
        bound = unconsumed.orEarlier(bound);
        long fileBytes = store.getMessageStoreConfig().getMappedFileSizeCommitLog();
        if (Math.max(bound.logPosition(), store.getMinPhyOffset()) / fileBytes
                >= unconsumed.logPosition() / fileBytes) {
            return unconsumed;
        } else if (!expires.test(bound.logPosition())) {
            return bound;
        }
        // The checkpoint of a pop is stored before its offset moves.
        long logEnd = store.getMaxPhyOffset();
        if (Wait.until(() -> store.getReputFromOffset() >= logEnd, DISPATCH_WITHIN_MS)) {
            Pending[] found = {unconsumed};
            pending.forEachCheckpoint(checkpoint -> found[0] = found[0].orEarlier(firstOf(checkpoint)));
            bound = store.isShutdown() ? bound : found[0];
        }
        return bound;
    }

    private Pending firstOf(PopCheckPoint checkpoint) {
        long logBegin = Math.max(0, store.getMinPhyOffset());
        return QueueEntries.of(store, checkpoint.getTopic(), checkpoint.getQueueId(), logBegin)
                .map(queue -> {
                    long first = queue.firstStored(checkpoint.getStartOffset());
                    return first < queue.end() ? queue.logPositionAt(first) : Long.MAX_VALUE;
                })
                .map(position -> new Pending(
                        position, "a message that the consumer group " + checkpoint.getCId() + " has popped", 0))
                .orElse(Pending.NONE);
    }
}
