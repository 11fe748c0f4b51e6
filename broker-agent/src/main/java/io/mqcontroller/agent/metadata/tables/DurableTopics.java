package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.compat.ConfigStorage;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.broker.topic.TopicConfigManager;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;

/**
 * Syncs a topic before the master appends the topic's first message, because consumers get no route to a topic without its
 * configuration. For any thread.
 */
final class DurableTopics implements PutMessageHook {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final TopicConfigManager topics;
    private final ReplicatedTable table;
    /** Each topic as it was last synced. RocketMQ puts a new object into its table for each change of a topic. */
    private final Map<String, TopicConfig> synced;

    /** @param topics has just been loaded */
    DurableTopics(TopicConfigManager topics, ReplicatedTable table) {
        this.topics = topics;
        this.table = table;
        synced = new ConcurrentHashMap<>(topics.getTopicConfigTable());
    }

    /** False also for an unknown topic. */
    @SuppressWarnings("ReferenceEquality") // An equal topic may have been deleted from the disk in between.
    boolean isDurable(String topic) {
        TopicConfig now = topics.getTopicConfigTable().get(topic);
        return now != null && now == synced.get(topic);
    }

    private void sync(String topic) throws IOException {
        Optional<TableFeed> feed = table.feed();
        if (feed.isEmpty()) {
            return;
        }
        TopicConfig written = ConfigStorage.write(topics, topic);
        feed.get().storeNow(topic);
        if (written != null) {
            synced.put(topic, written);
        }
        if (synced.size() > 2 * topics.getTopicConfigTable().size()) {
            synced.keySet().retainAll(topics.getTopicConfigTable().keySet());
        }
    }

    @Override
    public String hookName() {
        return "durable topics";
    }

    @Override
    public PutMessageResult executeBeforePutMessage(MessageExt message) {
        String topic = TopicGuard.consumedTopic(message.getTopic(), message.getProperties());
        if (!isDurable(topic) && topics.getTopicConfigTable().containsKey(topic)) {
            try {
                sync(topic);
            } catch (IOException e) {
                // The write permit handles a failed disk.
                LOG.warn("agent: topic {} could not be synced: {}", topic, e.toString());
            }
        }
        return null;
    }
}
