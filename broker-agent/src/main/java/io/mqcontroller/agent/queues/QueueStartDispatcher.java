package io.mqcontroller.agent.queues;

import io.mqcontroller.agent.compat.DispatcherLoop;
import io.mqcontroller.agent.compat.DispatcherStop;
import io.mqcontroller.agent.store.Deletion;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.rocksdb.RocksDBException;

/**
 * Prepares a queue for its first message, before RocketMQ dispatches that message. A message with offset 0 for a queue that has
 * entries proves that the master has deleted the queue; RocketMQ would drop the new messages as repetitions. This needs no master, so
 * it also works when the master dies right after its acknowledgement.
 */
public final class QueueStartDispatcher implements CommitLogDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final QueueHost host;

    private volatile long dispatchedEnd;
    private volatile boolean dispatchedInRecovery;
    private volatile boolean paused;

    public interface Change {
        void run() throws IOException;
    }

    public QueueStartDispatcher(DefaultMessageStore store, StoreQueues queues, QueueHost host) {
        this.store = store;
        this.queues = queues;
        this.host = host;
    }

    @Override
    public void dispatch(DispatchRequest message) throws RocksDBException {
        if (paused) {
            // RocketMQ's loop returns on this exception, and keeps its position.
            throw new RocksDBException("agent: dispatching pauses while queues are rebuilt");
        }
        Map<QueueId, QueueEntry> entries = queues.entriesOf(message);
        try {
            for (Map.Entry<QueueId, QueueEntry> entry : entries.entrySet()) {
                prepareFor(entry.getKey(), entry.getValue());
            }
        } catch (IOException e) {
            LOG.warn("agent: a queue could not be prepared for the message at " + message.getCommitLogOffset(), e);
        }
        if (!entries.isEmpty()) {
            dispatchedInRecovery = store.isShutdown();
            dispatchedEnd = message.getCommitLogOffset() + message.getMsgSize();
        }
    }

    /** Makes the queue ready for this entry, which may be its first. */
    public void prepareFor(QueueId id, QueueEntry entry) throws IOException {
        if (entry.offset() == 0 || StoreQueues.end(queues.find(id)) == 0) {
            prepare(id, entry);
        } else {
            queues.awaken(id, entry);
        }
    }

    private void prepare(QueueId id, QueueEntry entry) throws IOException {
        queues.finishDispatched(dispatchedEnd());
        ConsumeQueueInterface queue = queues.find(id);
        long end = StoreQueues.end(queue);
        if (end > 0 && (entry.offset() > 0 || !StoreQueues.endsBefore(queue, entry))) {
            return;
        }
        if (!MixAll.isLmq(id.topic())) {
            host.refreshTopic(id.topic(), entry.position());
        }
        if (end > 0) {
            LOG.info(
                    "agent: {} ended at offset {}, and begins again with the message at {}", id, end, entry.position());
            queues.deletions().putAll(List.of(new Deletion(id.subject(), entry.position())));
            host.rewindConsumers(id);
        }
        queue = queues.find(id);
        if (end > 0 || (queue != null && !canBeginWith(queue, entry))) {
            queues.delete(id);
            // RocksDB would take the entry without listing the queue again.
            queues.find(id);
        }
        // If a truncation left only RocketMQ's own padding, the queue would skip all messages in the first 2 GiB of the
        // log.
        if (entry.offset() > 0
                && queues.mayBeginBefore(entry.position())
                && store.findConsumeQueue(id.topic(), id.number()) instanceof ConsumeQueue) {
            queues.beginAt(id, entry.offset());
        }
    }

    /**
     * A read may have created an empty queue before the type of its topic was known. In RocksDB, a read during a deletion may also have
     * stored the old minimum offset again, and consumers would skip the new messages up to it. A recovery that finds a
     * queue without entries makes it skip every message that is already in the log.
     */
    private boolean canBeginWith(ConsumeQueueInterface empty, QueueEntry first) {
        return StoreQueues.isBatch(empty) == queues.createsBatchQueues(empty.getTopic())
                && StoreQueues.endsBefore(empty, first)
                && (first.offset() > 0 || empty.getMinOffsetInQueue() <= 0);
    }

    /** The end of the last message that was given an entry since the last truncation, or 0. */
    public long dispatchedEnd() {
        long end = dispatchedEnd;
        // Recovery ends with a truncation of its own.
        return dispatchedInRecovery && !store.isShutdown() ? 0 : end;
    }

    public void onTruncation(long logEnd) {
        if (dispatchedEnd > logEnd) {
            dispatchedEnd = 0;
        }
    }

    /** Stops RocketMQ's dispatcher between two messages for the time of this change. */
    public void whilePaused(Change change) throws IOException {
        paused = true;
        try {
            DispatcherStop.awaitEnd(store);
            queues.finishDispatched(dispatchedEnd());
            change.run();
        } finally {
            paused = false;
            DispatcherLoop.takeOver(store);
        }
    }
}
