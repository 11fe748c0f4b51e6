package io.mqcontroller.agent.metadata.tables;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.DispatchRequest;

/**
 * Delays a slave's confirmation of messages until their topics are on its disk. Topics are replicated apart from
 * the commit log. A slave that is elected in between would hold acknowledged messages to which consumers get no route. For the thread
 * that replicates the commit log.
 */
public final class TopicGuard {
    private final Predicate<String> isDurable;
    private final Predicate<Set<String>> fetch;
    private final Set<String> wanted = new HashSet<>();

    /** @param fetch fetches these topics from the master and syncs them, in a bounded time; false: the master is no longer followed */
    public TopicGuard(Predicate<String> isDurable, Predicate<Set<String>> fetch) {
        this.isDurable = isDurable;
        this.fetch = fetch;
    }

    /** The topic from which a message will be consumed. Delayed messages and open transactions wait in a topic of RocketMQ's own. */
    static String consumedTopic(String topic, Map<String, String> properties) {
        return properties != null && TopicValidator.isSystemTopic(topic)
                ? properties.getOrDefault(MessageConst.PROPERTY_REAL_TOPIC, topic)
                : topic;
    }

    public void onReceived(DispatchRequest message) {
        String topic = consumedTopic(message.getTopic(), message.getPropertiesMap());
        // The first message of a queue may follow a change: more queues, or a new topic under an old name.
        if ((message.getConsumeQueueOffset() == 0 || !isDurable.test(topic))
                && !TopicValidator.isSystemTopic(topic)
                && !MixAll.isLmq(topic)) {
            wanted.add(topic);
        }
    }

    /** Returns whether the received messages may be confirmed. Blocks only if one of them needs a topic. */
    public boolean awaitTopics() {
        if (wanted.isEmpty()) {
            return true;
        }
        Set<String> topics = Set.copyOf(wanted);
        wanted.clear();
        return fetch.test(topics);
    }
}
