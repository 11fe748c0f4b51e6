package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.compat.QueueStorage;
import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.queues.LogMessages;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.queues.StoreQueues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the dispatcher continue where the queues end, in a store that a broker without this agent has used last. In controller mode it
 * starts at the stored confirm offset. An unmodified broker in master-slave mode, or without slaves, moves that offset only when it
 * starts, so the first promotion would read everything since then.
 */
@NullMarked
public record DispatchStart(DefaultMessageStore store, StoreQueues queues) {
    /** RocketMQ distrusts its checkpoint by as much. */
    private static final long CHECKPOINT_MARGIN_MS = 3_000;

    /** To be called when the store is loaded, and before its dispatcher starts. */
    public void advance(Path checkpointFile) throws IOException {
        if (QueueCheckpoint.read(checkpointFile)
                .filter(own -> RecoveryPoint.isCurrent(own, store))
                .isPresent()) {
            return;
        }
        long synced = RecoveryPoint.wasAborted(store) ? firstFileAtRisk(store) : store.getMaxPhyOffset();
        long complete = Math.min(endOfQueues(), synced);
        if (complete > store.getConfirmOffset()) {
            store.setConfirmOffset(complete);
        }
    }

    /** Messages are dispatched in the order of the log, so the newest entry of any queue tells how far all have come. */
    private long endOfQueues() {
        QueueStorage storage = new QueueStorage(store);
        if (storage.isRocksDb()) {
            return storage.writtenUntil();
        }
        return queues.all().stream()
                .map(id -> queues.state(id).lastPosition())
                .filter(logPosition -> logPosition != QueueState.NO_POSITION)
                .sorted(Comparator.reverseOrder())
                .map(new LogMessages(store)::at)
                .flatMap(Optional::stream)
                .mapToLong(message -> message.getCommitLogOffset() + message.getMsgSize())
                .findFirst()
                .orElse(0);
    }

    /** The file from which RocketMQ's own recovery would dispatch again: the last one that began before the queues were synced. */
    static long firstFileAtRisk(DefaultMessageStore store) {
        LogRanges log = new LogRanges(store);
        long syncedWallMs = store.getStoreCheckpoint().getLogicsMsgTimestamp() - CHECKPOINT_MARGIN_MS;
        long file = log.end() - log.end() % log.fileSize();
        while (file > log.begin()
                && new LogMessages(store)
                        .at(file)
                        .filter(first -> first.getStoreTimestamp() <= syncedWallMs)
                        .isEmpty()) {
            file -= log.fileSize();
        }
        return file;
    }
}
