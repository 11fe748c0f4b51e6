package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.compat.FileQueueStore;
import io.mqcontroller.agent.compat.QueueWriteAhead;
import io.mqcontroller.agent.queues.EntryRepair;
import io.mqcontroller.agent.queues.QueueEntry;
import io.mqcontroller.agent.queues.QueueFiles;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueStartDispatcher;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.queues.StoreQueues;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.jspecify.annotations.NullMarked;

/**
 * Recovers the queues in files by one rule: after the {@link RecoveryPoint}, a queue keeps only the entries that the commit log proves.
 * The first other entry ends the queue, and one pass over the log derives the rest again. It does not matter which pages a power cut has
 * kept. A kill loses none, so its entries are only read. {@link QueueRecovery} finds the remaining damage.
 *
 * <p>RocketMQ's recovery accepts every entry that has a size, and appends after any gap. It therefore only finds the end of the log, and
 * this replay takes the place of its writes to the queues.
 */
@NullMarked
public final class QueueReplay {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final EntryRepair entries;
    private final QueueStartDispatcher dispatcher;
    private final Path checkpointFile;
    private final Set<QueueId> incomplete = new HashSet<>();
    private long recoveredFrom = Long.MAX_VALUE;
    private volatile long syncedUntil = Long.MAX_VALUE;
    private int truncations;

    private QueueReplay(
            DefaultMessageStore store, StoreQueues queues, QueueStartDispatcher dispatcher, Path checkpointFile) {
        this.store = store;
        this.queues = queues;
        this.dispatcher = dispatcher;
        this.checkpointFile = checkpointFile;
        entries = new EntryRepair(store, queues);
    }

    /** To be called before the store is loaded. The replay is the last step of that load, unless the queues are in RocksDB. */
    static QueueReplay addTo(
            DefaultMessageStore store, StoreQueues queues, QueueStartDispatcher dispatcher, Path checkpointFile) {
        QueueReplay replay = new QueueReplay(store, queues, dispatcher, checkpointFile);
        if (store.getQueueStore() instanceof FileQueueStore files) {
            files.recoverWith(replay::run);
        }
        return replay;
    }

    /** Returns whether the message comes from RocketMQ's recovery, and must change no queue. */
    public boolean defers(DispatchRequest message) {
        boolean deferred = FileQueueStore.awaitsRecovery(store);
        if (deferred) {
            recoveredFrom = Math.min(recoveredFrom, message.getCommitLogOffset());
        }
        return deferred;
    }

    /** The log position before which the entries of the loaded store are on the disk. */
    long syncedUntil() {
        return Math.min(syncedUntil, store.getMaxPhyOffset());
    }

    private void run() {
        try {
            RecoveryPoint point = RecoveryPoint.of(store, checkpointFile, recoveredFrom);
            // The ends come first, because RocketMQ tells a new message from a repeated one by a queue's last entry.
            for (QueueFiles files : QueueFiles.allOf(store)) {
                truncateUnprovenEnd(files, point);
            }
            if (store.getMessageStoreConfig().isEnableConsumeQueueExt()) {
                new BitmapRepair(store, queues).run(point);
            }
            // The entry of an unconfirmed message can be torn too, and the dispatcher would not replace it.
            long until = point.crashed() ? store.getMaxPhyOffset() : point.dispatchedUntil();
            queues.scan(point.replayFrom(), until, message -> replay(message, point));
            completeEarlierEnds(point);
            syncedUntil = point.syncedUntil();
        } catch (IOException e) {
            throw new UncheckedIOException("the consume queues cannot be recovered; check the disk: " + e, e);
        }
        if (truncations > 0) {
            LOG.warn(
                    "agent: queues had entries that the commit log does not confirm; they were truncated in {} places, and completed"
                            + " from the log",
                    truncations);
        }
    }

    /** Removes the entries of messages that the log has lost, which no replay meets. */
    private void truncateUnprovenEnd(QueueFiles files, RecoveryPoint point) throws IOException {
        long unproven = 0;
        while (isUnproven(files, unproven + 1, point)) {
            unproven++;
        }
        if (unproven > 0) {
            truncate(files, files.fromEnd(unproven).orElseThrow());
        }
    }

    /** Reads the log only for an entry that may be newer than the recovery point, so an idle queue costs no seek. */
    private boolean isUnproven(QueueFiles files, long back, RecoveryPoint point) {
        QueueFiles.Slot slot = files.fromEnd(back).orElse(null);
        if (slot == null || !queues.isMessageSize(slot.size())) {
            return false;
        }
        QueueId id = QueueId.of(files.queue());
        long queueOffset = files.queueOffsetOf(slot);
        boolean disordered = files.lostPosition(back, queues::isMessageSize);
        Optional<QueueState> outgrown = point.recorded(id).filter(state -> queueOffset >= state.end());
        if (slot.logPosition() < store.getMinPhyOffset()) {
            // Only its order tells an expired entry from one that has lost its position.
            return disordered
                    || outgrown.filter(state -> slot.logPosition() <= state.lastPosition())
                            .isPresent();
        }
        return (disordered || outgrown.isPresent() || slot.logPosition() >= point.syncedUntil())
                && queues.derivedAt(id, slot.logPosition())
                        .filter(derived -> derived.offset() == queueOffset)
                        .isEmpty();
    }

    private void replay(DispatchRequest message, RecoveryPoint point) throws IOException {
        for (Map.Entry<QueueId, QueueEntry> entry : queues.entriesOf(message).entrySet()) {
            QueueId id = entry.getKey();
            if (!entries.has(id, entry.getValue(), message.getStoreTimestamp())) {
                truncateIfWrong(id, entry.getValue());
                if (message.getCommitLogOffset() < point.dispatchedUntil()) {
                    append(id, entry.getValue(), message);
                }
            }
        }
    }

    private void truncateIfWrong(QueueId id, QueueEntry derived) throws IOException {
        ConsumeQueueInterface queue = queues.listed(id);
        if (derived.offset() >= StoreQueues.end(queue)) {
            return;
        }
        QueueFiles files = QueueFiles.of(queue).orElseThrow();
        Optional<QueueFiles.Slot> found = files.slotOf(derived.offset());
        if (found.isEmpty() && queues.state(id).firstPosition() > derived.position()) {
            // It has lost its first file. All its other entries are of later messages, so they are derived again too.
            truncations++;
            queues.delete(id);
            return;
        }
        Optional<QueueFiles.Slot> wrong = found.filter(slot -> entries.isMeantFor(id, derived, slot))
                // A first entry lies on one page. An expired one belongs to a queue that this message replaces.
                .filter(slot -> derived.offset() > 0 || slot.logPosition() >= store.getMinPhyOffset());
        if (wrong.isPresent()) {
            truncate(files, wrong.get());
        }
    }

    /** Never appends after a gap, which would give a simple queue wrong offsets, and hide the loss in a batch queue. */
    private void append(QueueId id, QueueEntry derived, DispatchRequest message) throws IOException {
        long end = StoreQueues.end(queues.listed(id));
        if (end > 0 && end < derived.offset()) {
            if (queues.state(id).lastPosition() != QueueState.NO_POSITION) {
                incomplete.add(id);
                return;
            }
            // It has only expired entries or padding, and begins again at this offset.
            queues.delete(id);
        }
        dispatcher.prepareFor(id, derived);
        write(id, derived, message);
    }

    /** Fails if the disk does not take the entry, as the dispatcher does. */
    private void write(QueueId id, QueueEntry derived, DispatchRequest message) throws IOException {
        if (derived.offset() >= StoreQueues.end(queues.listed(id))) {
            if (id.topic().equals(message.getTopic())) {
                new QueueWriteAhead(store).dispatch(message);
            }
            queues.append(id, derived, message.getStoreTimestamp());
        }
    }

    /**
     * Continues the queues that end before the recovery point from their own last entries. Their disk has lost synced entries, or the
     * point was a guess. A {@code QueueRebuild} would read the log from their first messages on.
     */
    private void completeEarlierEnds(RecoveryPoint point) throws IOException {
        Map<QueueId, Long> missingFrom = new HashMap<>();
        for (QueueId id : queues.all()) {
            if (incomplete.contains(id) || lacksRecordedEnd(id, point)) {
                queues.derivedAt(id, queues.state(id).lastPosition())
                        .ifPresent(last -> missingFrom.put(id, last.position() + last.size()));
            }
        }
        if (missingFrom.isEmpty()) {
            return;
        }
        LOG.warn(
                "agent: {} is missing or corrupt at its end; restoring {} queues from the commit log",
                missingFrom.keySet().iterator().next(),
                missingFrom.size());
        queues.scan(Collections.min(missingFrom.values()), point.dispatchedUntil(), message -> {
            for (Map.Entry<QueueId, QueueEntry> entry :
                    queues.entriesOf(message).entrySet()) {
                QueueId id = entry.getKey();
                if (message.getCommitLogOffset() >= missingFrom.getOrDefault(id, Long.MAX_VALUE)) {
                    write(id, entry.getValue(), message);
                }
            }
        });
        queues.sync(missingFrom.keySet());
    }

    private boolean lacksRecordedEnd(QueueId id, RecoveryPoint point) {
        return point.recorded(id)
                .filter(state -> state.end() > StoreQueues.end(queues.listed(id))
                        && state.lastPosition() < store.getMaxPhyOffset())
                .isPresent();
    }

    private void truncate(QueueFiles files, QueueFiles.Slot first) throws IOException {
        truncations++;
        if (files.beginsWith(first)) {
            queues.delete(QueueId.of(files.queue()));
        } else {
            files.truncateAt(first);
        }
    }
}
