package io.mqcontroller.agent.rocketmq.queues;

import io.mqcontroller.agent.rocketmq.compat.QueueStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.StorePathConfigHelper;

/**
 * Sets aside the queues whose type contradicts their topic, before the store is loaded. RocketMQ does not start with them. A slave has
 * such queues after it built them without the topic's attributes, or crashed between the change of a topic and the rebuild. The
 * messages stay in the commit log, and the comparison with the master restores the queues.
 */
final class MistypedQueues {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private MistypedQueues() {}

    static void setAside(DefaultMessageStore store, StoreQueues queues) throws IOException {
        if (new QueueStorage(store).isRocksDb()) {
            return;
        }
        String root = store.getMessageStoreConfig().getStorePathRootDir();
        setAside(Path.of(StorePathConfigHelper.getStorePathConsumeQueue(root)), queues::createsBatchQueues);
        setAside(
                Path.of(StorePathConfigHelper.getStorePathBatchConsumeQueue(root)),
                topic -> !queues.createsBatchQueues(topic));
    }

    private static void setAside(Path directory, Predicate<String> isMistyped) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (Stream<Path> topics = Files.list(directory)) {
            for (Path topic : topics.toList()) {
                if (isMistyped.test(topic.getFileName().toString())) {
                    renameQueues(topic);
                }
            }
        }
    }

    /** Renames each queue's directory. RocketMQ ignores a name that is no number, and an operator can undo the renaming. */
    private static void renameQueues(Path topic) throws IOException {
        if (!Files.isDirectory(topic)) {
            return;
        }
        try (Stream<Path> directories = Files.list(topic)) {
            for (Path queue : directories.toList()) {
                if (queue.getFileName().toString().matches("\\d+")) {
                    Path aside = queue.resolveSibling(queue.getFileName() + ".mistyped-" + System.currentTimeMillis());
                    Files.move(queue, aside);
                    LOG.warn(
                            "agent: {} does not have the queue.type of its topic, and was renamed to {}", queue, aside);
                }
            }
        }
    }
}
