package io.mqcontroller.agent.queues;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Compares existing queue entries with their messages in every field, and corrects them in place. A corrected entry has no filter
 * bitmap, so that a filter is evaluated on its message. Queues in RocksDB are only compared.
 */
@NullMarked
public final class EntryRepair {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final int MAX_LOGGED = 100;

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final AtomicLong corrected = new AtomicLong();

    public EntryRepair(DefaultMessageStore store, StoreQueues queues) {
        this.store = store;
        this.queues = queues;
    }

    /** Each replica computes the due time of a delayed message from its own delay levels, and stores it in place of the tag hash. */
    public static boolean holdsDueTimes(QueueId id) {
        return id.topic().equals(TopicValidator.RMQ_SYS_SCHEDULE_TOPIC);
    }

    /** Whether the queue has this entry of a message, in every field. */
    public boolean has(QueueId id, QueueEntry derived, long storedAtWallMs) {
        ConsumeQueueInterface queue = queues.listed(id);
        return derived.offset() < StoreQueues.end(queue)
                && matches(id, queue.get(derived.offset()), derived, storedAtWallMs);
    }

    /** Corrects the entry at this offset, if the message at this position belongs there. Returns whether it has changed. */
    public boolean correct(QueueId id, long queueOffset, long logPosition) throws IOException {
        Optional<DispatchRequest> message = new LogMessages(store).at(logPosition);
        QueueEntry derived =
                message.map(found -> queues.entriesOf(found).get(id)).orElse(null);
        return derived != null
                && derived.offset() == queueOffset
                && correct(id, derived, message.orElseThrow().getStoreTimestamp());
    }

    /** Whether the message at this position belongs at this offset, and the entry there does not describe it. */
    public boolean isWrong(QueueId id, long queueOffset, long logPosition) {
        return queues.derivedAt(id, logPosition)
                .filter(derived -> derived.offset() == queueOffset && logPosition >= queues.deletedBefore(id))
                .filter(derived -> !matches(
                        id,
                        queues.listed(id).get(queueOffset),
                        derived,
                        store.getCommitLog().pickupStoreTimestamp(logPosition, derived.size())))
                .isPresent();
    }

    private boolean correct(QueueId id, QueueEntry derived, long storedAtWallMs) throws IOException {
        ConsumeQueueInterface queue = queues.listed(id);
        if (derived.offset() >= StoreQueues.end(queue)
                || matches(id, queue.get(derived.offset()), derived, storedAtWallMs)) {
            return false;
        }
        Optional<QueueFiles.Slot> slot = QueueFiles.of(queue)
                .flatMap(files -> files.slotOf(derived.offset()))
                .filter(found -> isPlaceOf(id, derived, found));
        if (slot.isPresent()) {
            slot.get().overwrite(derived.position(), derived.size(), derived.tagsCode());
            queues.onOverwritten(queue);
            if (corrected.incrementAndGet() <= MAX_LOGGED) {
                LOG.warn(
                        "agent: the entry at offset {} of {} was corrupt, and is restored from the commit log",
                        derived.offset(),
                        id);
            }
        }
        return slot.isPresent();
    }

    private static boolean matches(QueueId id, @Nullable CqUnit unit, QueueEntry derived, long storedAtWallMs) {
        if (unit == null
                || unit.getPos() != derived.position()
                || unit.getSize() != derived.size()
                || (unit.getCqExtUnit() != null && unit.getCqExtUnit().getMsgStoreTime() != storedAtWallMs)) {
            return false;
        }
        // No checksum covers a message's properties, so a message without its tag is no evidence against the entry.
        return unit.getTagsCode() == derived.tagsCode()
                || (derived.tagsCode() == 0 && unit.isTagsCodeValid())
                || (holdsDueTimes(id) && unit.getTagsCode() >= storedAtWallMs);
    }

    private boolean isPlaceOf(QueueId id, QueueEntry derived, QueueFiles.Slot slot) {
        // RocketMQ keeps the position of the last entry in memory too. If that is wrong as well, the entry has to be
        // appended again.
        ConsumeQueueInterface queue = queues.listed(id);
        boolean rightInMemory =
                queue.getMaxPhysicOffset() == derived.position() + (queue instanceof ConsumeQueue ? derived.size() : 0);
        return (slot.logPosition() == derived.position()
                        || derived.nextOffset() < StoreQueues.end(queue)
                        || rightInMemory)
                && isMeantFor(id, derived, slot);
    }

    /** False for padding, and for another message with this offset: the queue may have been deleted and created again. */
    public boolean isMeantFor(QueueId id, QueueEntry derived, QueueFiles.Slot slot) {
        return !isPadding(slot)
                && (slot.logPosition() == derived.position()
                        || queues.derivedAt(id, slot.logPosition())
                                .filter(other -> other.offset() == derived.offset())
                                .isEmpty());
    }

    private boolean isPadding(QueueFiles.Slot slot) {
        return slot.size() > 0 && !queues.isMessageSize(slot.size());
    }
}
