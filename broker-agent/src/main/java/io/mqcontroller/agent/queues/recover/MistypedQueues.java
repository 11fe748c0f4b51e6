package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.compat.QueueStorage;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueRebuild;
import io.mqcontroller.agent.queues.StoreQueues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.StorePathConfigHelper;

/**
 * Sets aside the queues whose type contradicts their topic, before the store is loaded. RocketMQ does not start with them. A slave has
 * such queues after it built them without the topic's attributes, or stopped between the change of a topic and the rebuild. They are
 * rebuilt from the commit log, because this replica may be elected before it meets a master.
 *
 * <p>{@link QueueReplay} comes too late for this, because RocketMQ fails while it loads the queues, before its recovery.
 */
public final class MistypedQueues {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private MistypedQueues() {}

    public static void setAside(DefaultMessageStore store, StoreQueues queues) throws Exception {
        if (new QueueStorage(store).isRocksDb()) {
            return;
        }
        String root = store.getMessageStoreConfig().getStorePathRootDir();
        Map<Path, QueueId> mistyped =
                find(StorePathConfigHelper.getStorePathConsumeQueue(root), queues::createsBatchQueues);
        mistyped.putAll(find(
                StorePathConfigHelper.getStorePathBatchConsumeQueue(root), topic -> !queues.createsBatchQueues(topic)));
        // A topic without a configuration was deleted.
        QueueRebuild.planFromLog(
                store,
                mistyped.values().stream()
                        .filter(id -> store.getTopicConfig(id.topic()).isPresent())
                        .collect(Collectors.toSet()));
        for (Path queue : mistyped.keySet()) {
            // RocketMQ ignores a name that is no number, and an operator can undo the renaming.
            Path aside = queue.resolveSibling(queue.getFileName() + ".mistyped-" + System.currentTimeMillis());
            Files.move(queue, aside);
            LOG.warn("agent: {} does not have the queue.type of its topic, and was renamed to {}", queue, aside);
        }
    }

    private static Map<Path, QueueId> find(String directory, Predicate<String> isMistyped) throws IOException {
        Map<Path, QueueId> found = new HashMap<>();
        for (Path topic : children(Path.of(directory))) {
            String name = topic.getFileName().toString();
            for (Path queue : isMistyped.test(name) ? children(topic) : List.<Path>of()) {
                String number = queue.getFileName().toString();
                if (number.matches("\\d{1,9}")) {
                    found.put(queue, new QueueId(name, Integer.parseInt(number)));
                }
            }
        }
        return found;
    }

    private static List<Path> children(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(directory)) {
            return children.toList();
        }
    }
}
