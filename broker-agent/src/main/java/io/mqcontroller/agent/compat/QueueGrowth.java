package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.jobs.Activity;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.MessageStore;
import org.jspecify.annotations.NullMarked;

/** Announces each message of an internal queue to the service that reads this queue. */
@NullMarked
public final class QueueGrowth implements CommitLogDispatcher {
    private final Map<String, Map<Integer, Activity>> readers = new ConcurrentHashMap<>();

    private QueueGrowth() {}

    /** To be called before the store is loaded. It follows the dispatcher that builds the queues. */
    public static void addTo(DefaultMessageStore store) {
        store.getDispatcherList().addLast(new QueueGrowth());
    }

    /** Notes this queue's messages in the activity, in place of an earlier one. For any thread. */
    public static void announce(MessageStore store, String topic, int queue, Activity activity) {
        for (CommitLogDispatcher dispatcher : store.getDispatcherList()) {
            if (dispatcher instanceof QueueGrowth growth) {
                growth.readers
                        .computeIfAbsent(topic, _ -> new ConcurrentHashMap<>())
                        .put(queue, activity);
            }
        }
    }

    @Override
    public void dispatch(DispatchRequest message) {
        Map<Integer, Activity> ofTopic = readers.get(message.getTopic());
        Activity reader = ofTopic == null ? null : ofTopic.get(message.getQueueId());
        if (reader != null) {
            reader.note();
        }
    }
}
