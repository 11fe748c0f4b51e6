package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import java.util.function.ObjIntConsumer;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.queue.QueueOffsetOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Reports each queue that RocketMQ deletes. Whatever the cause and the storage, RocketMQ then removes the counter of the queue's offsets;
 * the agent's own rebuilds do not.
 */
@NullMarked
public final class QueueRemovals extends QueueOffsetOperator {
    private final ObjIntConsumer<String> listener;

    private QueueRemovals(ObjIntConsumer<String> listener) {
        this.listener = listener;
    }

    /** To be called before the store is loaded. The listener gets the topic and the queue's number, before the offsets begin again. */
    public static void addTo(DefaultMessageStore store, ObjIntConsumer<String> listener) {
        HiddenAccess.set(Hidden.QUEUE_COUNTERS, store.getQueueStore(), new QueueRemovals(listener));
    }

    @Override
    public synchronized void remove(String topic, Integer number) {
        listener.accept(topic, number);
        super.remove(topic, number);
    }
}
