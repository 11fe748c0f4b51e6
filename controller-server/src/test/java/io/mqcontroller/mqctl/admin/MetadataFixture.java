package io.mqcontroller.mqctl.admin;

import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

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
                MissingNode.getInstance(),
                json("'offsetTable':{" + offsets + "}"),
                List.of("cluster"));
    }

    static JsonNode json(String members) {
        return RocketMqJson.MAPPER.readTree(
                ("{" + members + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}
