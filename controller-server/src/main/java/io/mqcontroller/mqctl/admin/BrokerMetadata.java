package io.mqcontroller.mqctl.admin;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Holds the broker metadata of one group.
 *
 * @param topics without RocketMQ's own
 * @param groups the subscription groups, without RocketMQ's own
 * @param offsets by queue
 */
public record BrokerMetadata(
        Map<String, Topic> topics,
        Map<String, JsonNode> groups,
        Set<Subscription> readBans,
        Map<Subscription, JsonNode> modes,
        Map<Subscription, Map<Integer, Long>> offsets) {
    private static final Pattern SYSTEM_TOPICS = Pattern.compile(
            "(rmq_sys_|RMQ_SYS_).*|TBW102|SCHEDULE_TOPIC_XXXX|BenchmarkTest|SELF_TEST_TOPIC|OFFSET_MOVED_EVENT|CHECKPOINT_TOPIC"
                    + "|DefaultHeartBeatSyncerTopic");
    private static final Pattern SYSTEM_GROUPS = Pattern.compile(
            "CID_(RMQ_SYS_|ONSAPI_).*|CID_ONS-HTTP-PROXY|CID_DefaultHeartBeatSyncerTopic|TOOLS_CONSUMER|FILTERSRV_CONSUMER|SELF_TEST_C_GROUP");
    private static final int READ_BAN = 1 << 2;

    /** @param ownTopics the system topics whose names depend on the broker's configuration */
    static BrokerMetadata of(
            JsonNode topics, JsonNode groups, JsonNode modes, JsonNode offsets, List<String> ownTopics) {
        BrokerMetadata metadata =
                new BrokerMetadata(new TreeMap<>(), new TreeMap<>(), new HashSet<>(), new HashMap<>(), new HashMap<>());
        JsonNode staticTopics = topics.path("topicQueueMappingDetailMap");
        topics.path("topicConfigTable").forEachEntry((name, config) -> {
            if (!SYSTEM_TOPICS.matcher(name).matches() && !ownTopics.contains(name)) {
                metadata.topics.put(name, new Topic(config, staticTopics.has(name)));
            }
        });
        groups.path("subscriptionGroupTable").forEachEntry(metadata.groups::put);
        metadata.groups.keySet().removeIf(SYSTEM_GROUPS.asMatchPredicate());
        groups.path("forbiddenTable")
                .forEachEntry((group, bans) -> bans.propertyNames().stream()
                        .filter(topic -> (bans.path(topic).asLong() & READ_BAN) != 0)
                        .forEach(topic -> metadata.readBans.add(new Subscription(topic, group))));
        modes.path("messageRequestModeMap")
                .forEachEntry((topic, byGroup) -> byGroup.forEachEntry(
                        (group, mode) -> metadata.modes.put(new Subscription(topic, group), mode)));
        offsets.path("offsetTable").forEachEntry((key, queues) -> {
            String[] names = key.split("@", 2);
            metadata.offsets.put(new Subscription(names[0], names[names.length - 1]), byNumber(queues));
        });
        return metadata;
    }

    static Map<Integer, Long> byNumber(JsonNode offsets) {
        return offsets.propertyNames().stream()
                .collect(Collectors.toMap(
                        Integer::valueOf, name -> offsets.path(name).asLong()));
    }

    public Map<Integer, Long> offsetsOf(String topic, String group) {
        return offsets.getOrDefault(new Subscription(topic, group), Map.of());
    }

    /** By topic, the consumer groups that have an offset in any of these broker groups. A deleted one can leave its offsets behind. */
    public static Map<String, Set<String>> consumersIn(List<BrokerMetadata> all) {
        return all.stream()
                .flatMap(metadata -> metadata.offsets.keySet().stream()
                        .filter(subscription -> metadata.groups.containsKey(subscription.group())))
                .collect(Collectors.groupingBy(
                        Subscription::topic,
                        Collectors.mapping(Subscription::group, Collectors.toCollection(TreeSet::new))));
    }
}
