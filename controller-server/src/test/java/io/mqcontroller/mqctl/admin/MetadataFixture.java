package io.mqcontroller.mqctl.admin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Builds broker metadata from the JSON that brokers send, written with single quotes. */
public final class MetadataFixture {
    private MetadataFixture() {}

    /** A topic with two queues. */
    public static String topic(String name, int permission, String more) {
        return "'%s':{'topicName':'%s','perm':%d,'readQueueNums':2,'writeQueueNums':2%s}"
                .formatted(name, name, permission, more);
    }

    public static BrokerMetadata metadata(String groups, String offsets, String... topics) {
        return BrokerMetadata.of(
                json("'topicConfigTable':{" + String.join(",", topics)
                        + "},'topicQueueMappingDetailMap':{'static':{}}"),
                json("'subscriptionGroupTable':{" + groups + "}"),
                JsonObject.EMPTY,
                json("'offsetTable':{" + offsets + "}"),
                List.of("cluster"));
    }

    static JsonObject json(String members) {
        try {
            return JsonObject.parse(("{" + members + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8))
                    .get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
