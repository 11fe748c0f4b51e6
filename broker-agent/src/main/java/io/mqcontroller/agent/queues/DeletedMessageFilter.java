package io.mqcontroller.agent.queues;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.jspecify.annotations.NullMarked;
import org.rocksdb.RocksDBException;

/** Keeps the messages of deleted queues from RocketMQ's dispatchers. Every start dispatches the end of the commit log again. */
@NullMarked
public record DeletedMessageFilter(StoreQueues queues, List<CommitLogDispatcher> dispatchers)
        implements CommitLogDispatcher {
    /** Takes the place of the dispatchers that the store has so far. */
    public static void addTo(DefaultMessageStore store, StoreQueues queues) {
        List<CommitLogDispatcher> dispatchers = List.copyOf(store.getDispatcherList());
        store.getDispatcherList().clear();
        store.getDispatcherList().add(new DeletedMessageFilter(queues, dispatchers));
    }

    @Override
    public void dispatch(DispatchRequest message) throws RocksDBException {
        if (message.getCommitLogOffset() >= queues.deletions().highestPosition() || filter(message)) {
            for (CommitLogDispatcher dispatcher : dispatchers) {
                dispatcher.dispatch(message);
            }
        }
    }

    /** Returns whether the message still belongs into its own queue. */
    private boolean filter(DispatchRequest message) throws RocksDBException {
        Map<QueueId, QueueEntry> remaining = new HashMap<>(queues.entriesOf(message));
        if (remaining.size() == queues.originalEntriesOf(message).size()) {
            return true;
        }
        boolean inOwnQueue = remaining.remove(new QueueId(message.getTopic(), message.getQueueId())) != null;
        if (inOwnQueue) {
            // RocketMQ fills either all of a message's light message queues, or none.
            message.getPropertiesMap().remove(MessageConst.PROPERTY_INNER_MULTI_DISPATCH);
        }
        try {
            for (Map.Entry<QueueId, QueueEntry> light : remaining.entrySet()) {
                queues.append(light.getKey(), light.getValue(), message.getStoreTimestamp());
            }
        } catch (IOException e) {
            throw new RocksDBException("agent: a light message queue cannot be written: " + e);
        }
        return inOwnQueue;
    }
}
