package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.compat.QueueStorage;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueState;
import io.mqcontroller.agent.queues.RebuildPlan;
import io.mqcontroller.agent.queues.StoreQueues;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the queues of a starting store that contradict its {@link QueueCheckpoint}, the commit log after that checkpoint, or a recorded
 * deletion. As master, the store would hide their messages, and assign their offsets again.
 *
 * <p>This damage lies before the {@link RecoveryPoint}, or in RocksDB, so {@link QueueReplay} never meets it. A replay that did would read
 * the whole log at every start. Needs a paused dispatcher.
 */
@NullMarked
record QueueRecovery(DefaultMessageStore store, StoreQueues queues) {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** Returns the queues that need a rebuild. */
    Map<QueueId, RebuildPlan.Replay> findDamaged(Path checkpointFile) throws IOException {
        Optional<QueueCheckpoint> checkpoint = readCheckpoint(checkpointFile);
        Map<QueueId, RebuildPlan.Replay> damaged = new HashMap<>();
        if (checkpoint.isPresent()) {
            damaged.putAll(contradicting(checkpoint.get()));
        } else {
            // A failover under an older release may have undone a deletion.
            queues.all().stream()
                    .filter(this::hasDeletedMessages)
                    .forEach(id -> queues.deletions().revoke(id.subject()));
        }
        // Older releases wrote checkpoints of queues that they had not checked.
        if (checkpoint.filter(found -> found.syncedUntil().isPresent()).isEmpty()) {
            damaged.putAll(new HiddenBacklog(store, queues).find());
        }
        return damaged;
    }

    /** Returns the checkpoint if it describes this store. */
    private Optional<QueueCheckpoint> readCheckpoint(Path file) throws IOException {
        long logEnd = store.getMaxPhyOffset();
        Optional<QueueCheckpoint> checkpoint = QueueCheckpoint.read(file).filter(any -> logEnd > 0);
        if (checkpoint.isPresent() && !RecoveryPoint.isCurrent(checkpoint.get(), store)) {
            queues.deletions().setCompleteFrom(logEnd);
            return Optional.empty();
        }
        return checkpoint;
    }

    private Map<QueueId, RebuildPlan.Replay> contradicting(QueueCheckpoint checkpoint) throws IOException {
        Set<QueueId> damaged = new HashSet<>(checkpoint.states().keySet());
        damaged.addAll(queues.all());
        damaged.removeIf(id -> isIntact(id, expected(id, checkpoint), checkpoint.asOf()));
        queues.scanDispatched(
                checkpoint.asOf(),
                message -> queues.entriesOf(message).forEach((id, entry) -> {
                    if (!has(id, entry.offset(), entry.position())) {
                        damaged.add(id);
                    }
                }));
        if (!damaged.isEmpty()) {
            LOG.warn(
                    "agent: {} is missing or corrupt; restoring {} queues from the commit log",
                    damaged.iterator().next(),
                    damaged.size());
        }
        return damaged.stream().collect(Collectors.toMap(id -> id, id -> replay(id, checkpoint)));
    }

    private QueueState expected(QueueId id, QueueCheckpoint checkpoint) {
        return checkpoint.stateAfter(id, queues.deletedBefore(id));
    }

    private boolean isIntact(QueueId id, QueueState expected, long asOf) {
        if (hasDeletedMessages(id) || queues.lacksFile(id) || queues.hasOnlyPadding(id)) {
            return false;
        }
        QueueState own = queues.state(id);
        boolean endWasLost = expected.lastPosition() >= store.getMaxPhyOffset();
        // RocketMQ's recovery may truncate a queue in RocksDB too far, or not at all.
        if (own.lastPosition() >= store.getMaxPhyOffset() || (endWasLost && new QueueStorage(store).isRocksDb())) {
            return false;
        }
        // Without unexpired messages, only the checkpoint tells a deleted queue from its successor.
        if ((own.end() > expected.end() || own.equals(QueueState.UNKNOWN))
                && own.first() == own.end()
                && queues.deletions().isDeleted(id.subject())
                && asOf >= store.getMinPhyOffset()) {
            return false;
        }
        if (own.end() > expected.end() && endsInResidue(id, own)) {
            return false;
        }
        if (expected.end() == 0) {
            return true;
        }
        return (endWasLost || own.end() >= expected.end())
                && has(id, expected.first(), expected.firstPosition())
                && has(id, expected.end() - 1, expected.lastPosition());
    }

    /** Whether the last entry is that of a lost message. {@link QueueReplay} removes those only from queues in files. */
    private boolean endsInResidue(QueueId id, QueueState own) {
        return own.lastPosition() != QueueState.NO_POSITION
                && queues.derivedAt(id, own.lastPosition())
                        .filter(entry -> (own.batch() ? entry.nextOffset() : entry.offset() + 1) == own.end())
                        .isEmpty();
    }

    private boolean hasDeletedMessages(QueueId id) {
        return queues.deletions().isDeleted(id.subject()) && queues.state(id).beginsBefore(queues.deletedBefore(id));
    }

    /** True also if the commit log no longer has this position. */
    private boolean has(QueueId id, long queueOffset, long logPosition) {
        return logPosition < store.getMinPhyOffset()
                || logPosition >= store.getMaxPhyOffset()
                || queues.view(id).positionAt().applyAsLong(queueOffset) == logPosition;
    }

    private RebuildPlan.Replay replay(QueueId id, QueueCheckpoint checkpoint) {
        QueueState expected = expected(id, checkpoint);
        long from = expected.beginsBefore(checkpoint.asOf()) ? expected.firstPosition() : checkpoint.asOf();
        // A repair after the checkpoint may have added older messages.
        QueueState own = queues.state(id);
        if (own.beginsBefore(from) && own.lastPosition() >= queues.deletedBefore(id)) {
            from = own.firstPosition();
        }
        boolean expired = expected.lastPosition() < store.getMinPhyOffset();
        return new RebuildPlan.Replay(Math.max(from, queues.deletedBefore(id)), expired ? expected.end() : 0);
    }
}
