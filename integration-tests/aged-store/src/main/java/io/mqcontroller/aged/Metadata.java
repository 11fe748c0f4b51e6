package io.mqcontroller.aged;

import io.mqcontroller.aged.MessageFiles.Queue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Collects a broker's topics, consumer groups and offsets, and writes them as RocketMQ's JSON files. */
@NullMarked
final class Metadata {
    private final Map<String, String> topics = new TreeMap<>();
    private final Map<String, String> groups = new TreeMap<>();
    private final Map<String, Map<String, Long>> offsets = new TreeMap<>();
    private final Map<String, Long> delayLevels = new TreeMap<>();

    void addTopic(String topic, int queues) {
        topics.put(
                topic,
                "{\"topicName\":\"%1$s\",\"readQueueNums\":%2$d,\"writeQueueNums\":%2$d,\"perm\":6}"
                        .formatted(topic, queues));
    }

    /** Adds a topic's next queue, which its consumer group has read up to this offset. */
    void addRead(Queue queue, long offset) {
        String group = AgedStore.readersOf(queue.topic());
        addTopic(queue.topic(), queue.id() + 1);
        groups.put(group, "{\"groupName\":\"" + group + "\"}");
        addOffset(group, queue, offset);
    }

    void addOffset(String group, Queue queue, long offset) {
        offsets.computeIfAbsent(queue.topic() + "@" + group, first -> new TreeMap<>())
                .put(Integer.toString(queue.id()), offset);
    }

    void addDelayLevel(int level, long offset) {
        delayLevels.put(Integer.toString(level), offset);
    }

    void writeTo(Path config) throws IOException {
        Files.createDirectories(config);
        write(config.resolve("topics.json"), "topicConfigTable", topics);
        write(config.resolve("subscriptionGroup.json"), "subscriptionGroupTable", groups);
        write(config.resolve("consumerOffset.json"), "offsetTable", offsets);
        write(config.resolve("delayOffset.json"), "offsetTable", delayLevels);
    }

    /** RocketMQ keeps the previous version of each file. */
    private static void write(Path file, String name, Map<String, ?> table) throws IOException {
        Files.writeString(file, json(Map.of(name, table)));
        Files.copy(file, Path.of(file + ".bak"));
    }

    /** A value that is no map is JSON already. */
    private static String json(Object value) {
        return value instanceof Map<?, ?> fields
                ? fields.entrySet().stream()
                        .map(field -> "\"" + field.getKey() + "\":" + json(field.getValue()))
                        .collect(Collectors.joining(",", "{", "}"))
                : value.toString();
    }
}
