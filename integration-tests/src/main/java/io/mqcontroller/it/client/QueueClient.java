package io.mqcontroller.it.client;

import io.mqcontroller.it.history.QueueReading;
import io.mqcontroller.it.history.QueueReading.Delivery;
import io.mqcontroller.it.remoting.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Apache's client on queue 0 of a topic at one broker, master or slave. Each call is tried once, and throws {@link IOException} if it
 * fails or its outcome is unknown.
 *
 * @param folder for the reports of the client's process
 */
public record QueueClient(Path folder, String address) {
    public void createGroup(String group) throws IOException {
        run(List.of("group", group));
    }

    /** @param attributes as {@code +name=value} */
    public void createTopic(String topic, List<String> attributes) throws IOException {
        run(List.of("create", topic), attributes);
    }

    public void deleteTopic(String topic) throws IOException {
        run(List.of("delete", topic));
    }

    /**
     * Sends one message, or several as a batch, and returns the acknowledged offset of the first.
     *
     * @param properties as {@code name=value}
     */
    public long send(String topic, List<String> keys, int bodyBytes, List<String> properties) throws IOException {
        return offsetIn(run(List.of("send", topic, String.join(",", keys), Integer.toString(bodyBytes)), properties));
    }

    /** Sends a half message, and ends its transaction with {@code commit} or {@code rollback}, or leaves it {@code open}. */
    public void transact(String topic, String key, String outcome) throws IOException {
        run(List.of("transact", topic, key, outcome));
    }

    /** Reads to the end of the queue, and commits nothing. */
    public QueueReading read(String topic, String group, long from) throws IOException {
        return read(topic, group, from, "*");
    }

    /** The same for a consumer that subscribes to these tags. */
    public QueueReading read(String topic, String group, long from, String tags) throws IOException {
        List<String> report = run(List.of("read", topic, group, Long.toString(from), tags));
        List<Delivery> deliveries = report.stream()
                .filter(line -> line.startsWith("MESSAGE "))
                .map(line -> line.split(" ", 3))
                .map(fields -> new Delivery(Long.parseLong(fields[1]), fields[2]))
                .toList();
        return new QueueReading(deliveries, offsetIn(report));
    }

    /** The offset at which a consumer of the group starts; 0 if the group has committed none. */
    public long queryOffset(String topic, String group) throws IOException {
        return offsetIn(run(List.of("query", topic, group)));
    }

    /** The same from this broker's own table: a slave forwards {@link #queryOffset} to its master. */
    public long storedOffset(String topic, String group) throws IOException {
        Map<String, Object> tables = Json.parseObject(String.join("\n", run(List.of("offsets"))));
        String key = topic + "@" + group;
        if (tables.get("lmqOffsetTable") instanceof Map<?, ?> light && light.get(key) instanceof Long offset) {
            return offset;
        }
        return tables.get("offsetTable") instanceof Map<?, ?> table
                        && table.get(key) instanceof Map<?, ?> queues
                        && queues.get("0") instanceof Long offset
                ? offset
                : 0;
    }

    public void commitOffset(String topic, String group, long offset) throws IOException {
        run(List.of("commit", topic, group, Long.toString(offset)));
    }

    /** As {@code mqadmin resetOffsetByTime} with a queue and an offset. */
    public void resetOffset(String topic, String group, long offset) throws IOException {
        run(List.of("reset", topic, group, Long.toString(offset)));
    }

    private static long offsetIn(List<String> report) {
        return Long.parseLong(report.get(report.size() - 1).substring("OFFSET ".length()));
    }

    private List<String> run(List<String> action) throws IOException {
        return run(action, List.of());
    }

    private List<String> run(List<String> action, List<String> assignments) throws IOException {
        List<String> command = new ArrayList<>(List.of("queue", address));
        command.addAll(action);
        command.addAll(assignments);
        List<String> report = ClientErrands.run(folder, 60, command.toArray(new String[0]));
        for (String line : report) {
            if (line.startsWith("FAILED ")) {
                throw new IOException(String.join(" ", command) + ": " + line);
            }
        }
        return report;
    }
}
