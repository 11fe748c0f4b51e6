package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.StorePathConfigHelper;
import org.jspecify.annotations.NullMarked;

/**
 * Tells a starting store which entries of its queues it can trust, and which messages must have one. All values are log positions.
 *
 * @param syncedUntil the entries of all earlier messages were on the disk
 * @param replayFrom the first message whose entry may be wrong or missing
 * @param dispatchedUntil earlier messages must have an entry. The dispatcher adds the later ones when they are confirmed
 * @param checkpoint empty unless it describes this store
 */
@NullMarked
record RecoveryPoint(
        boolean crashed,
        long syncedUntil,
        long replayFrom,
        long dispatchedUntil,
        Optional<QueueCheckpoint> checkpoint) {
    /** @param recoveredFrom the first message that RocketMQ's recovery has dispatched, or {@link Long#MAX_VALUE} */
    static RecoveryPoint of(DefaultMessageStore store, Path checkpointFile, long recoveredFrom) throws IOException {
        long logEnd = store.getMaxPhyOffset();
        long confirmed = store.getConfirmOffset();
        boolean aborted = wasAborted(store);
        Optional<QueueCheckpoint> checkpoint =
                QueueCheckpoint.read(checkpointFile).filter(own -> isCurrent(own, store));
        if (checkpoint.isPresent()) {
            return of(checkpoint.get(), aborted, recoveredFrom, confirmed, logEnd);
        }
        if (!aborted) {
            return new RecoveryPoint(false, logEnd, recoveredFrom, confirmed, checkpoint);
        }
        // The confirm offset of an unmodified broker can be as old as its last start.
        long atRisk = DispatchStart.firstFileAtRisk(store);
        long synced = confirmed < atRisk ? atRisk : Math.min(recoveredFrom, confirmed);
        return new RecoveryPoint(true, synced, synced, confirmed, checkpoint);
    }

    /** Whether RocketMQ's marker of a running store was left behind. Valid until the store is started. */
    static boolean wasAborted(DefaultMessageStore store) {
        return Files.exists(Path.of(
                StorePathConfigHelper.getAbortFile(store.getMessageStoreConfig().getStorePathRootDir())));
    }

    /** False if a broker without the agent has written to the loaded store since this checkpoint. */
    static boolean isCurrent(QueueCheckpoint checkpoint, DefaultMessageStore store) {
        return !checkpoint.isOutdated(
                store.getMaxPhyOffset(), store.getStoreCheckpoint().getPhysicMsgTimestamp());
    }

    private static RecoveryPoint of(
            QueueCheckpoint checkpoint, boolean aborted, long recoveredFrom, long confirmed, long logEnd) {
        boolean crashed = aborted || checkpoint.closedAt() == QueueCheckpoint.OPEN;
        long synced = crashed ? checkpoint.syncedUntil().orElse(Math.min(recoveredFrom, checkpoint.asOf())) : logEnd;
        // An earlier start may have kept entries beyond the confirm offset, which the checkpoint then demands.
        long dispatched = checkpoint.states().values().stream()
                .mapToLong(state -> state.lastPosition() + 1)
                .reduce(confirmed, Math::max);
        return new RecoveryPoint(
                crashed,
                Math.min(synced, logEnd),
                Math.min(synced, checkpoint.asOf()),
                Math.min(dispatched, logEnd),
                Optional.of(checkpoint));
    }

    /** Empty without a checkpoint. */
    Optional<QueueState> recorded(QueueId id) {
        return checkpoint.map(found -> found.states().getOrDefault(id, QueueState.ABSENT));
    }
}
