package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.compat.ConfigStorage;
import io.mqcontroller.agent.store.SyncedCopies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.broker.topic.TopicConfigManager;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.hook.PutMessageHook;

/**
 * Tracks which topics would survive a power cut, and syncs the others. Consumers get no route to a topic without its configuration, so
 * as a hook it syncs a topic before the master appends the topic's first message. For any thread.
 */
final class DurableTopics implements PutMessageHook {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final TopicConfigManager topics;
    private final SyncedCopies files;
    /** The table as it was last synced. RocketMQ puts a new object into its table for each change of a topic. */
    private volatile Map<String, TopicConfig> synced;

    /** @param topics has just been loaded */
    DurableTopics(TopicConfigManager topics, SyncedCopies files) {
        this.topics = topics;
        this.files = files;
        synced = new HashMap<>(topics.getTopicConfigTable());
    }

    /** False also for an unknown topic. */
    @SuppressWarnings("ReferenceEquality") // An equal topic may have been deleted from the disk in between.
    boolean isDurable(String topic) {
        TopicConfig now = topics.getTopicConfigTable().get(topic);
        return now != null && now == synced.get(topic);
    }

    /** Returns when all topics are on the disk. */
    void sync() throws IOException {
        // RocketMQ rewrites the file under this lock. Only changes of topics and their first messages wait for it.
        synchronized (topics) {
            List<String> changed = topics.getTopicConfigTable().keySet().stream()
                    .filter(topic -> !isDurable(topic))
                    .toList();
            if (changed.isEmpty()) {
                return;
            }
            Map<String, TopicConfig> written = new HashMap<>(synced);
            for (String topic : changed) {
                written.put(topic, ConfigStorage.write(topics, topic));
            }
            written.keySet().retainAll(topics.getTopicConfigTable().keySet());
            topics.persist();
            files.sync(Path.of(topics.configFilePath()));
            synced = written;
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
                sync();
            } catch (IOException e) {
                // Some of RocketMQ's services drop a rejected message. The write permit handles a failed disk, and
                // makes them wait.
                LOG.warn("agent: topic {} could not be synced: {}", topic, e.toString());
            }
        }
        return null;
    }
}
