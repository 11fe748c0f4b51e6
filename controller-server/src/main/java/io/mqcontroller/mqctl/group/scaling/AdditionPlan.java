package io.mqcontroller.mqctl.group.scaling;

import io.mqcontroller.mqctl.admin.BrokerMetadata;
import io.mqcontroller.mqctl.admin.Subscription;
import io.mqcontroller.mqctl.admin.Topic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Lists what a group lacks of the broker metadata of others. It deletes nothing, and overwrites no topic and no offset.
 *
 * @param groups includes those that differ, because a consumer's heartbeat creates its group with RocketMQ's defaults
 * @param skipped the reason for each topic that is left out
 */
record AdditionPlan(
        Map<String, JsonNode> groups, List<Subscription> readBans, List<Step> steps, Map<String, String> skipped) {
    /**
     * Prepares one topic.
     *
     * @param offsets the queues in which a consumer group has no offset. RocketMQ may start it at their end
     */
    record Step(Topic topic, boolean create, List<JsonNode> modes, Map<Subscription, List<Integer>> offsets) {}

    /** @param ordered topics that must not get further queues */
    static AdditionPlan of(BrokerMetadata target, List<BrokerMetadata> sources, Set<String> ordered) {
        Map<String, JsonNode> groups = new TreeMap<>();
        Map<String, Topic> topics = new TreeMap<>();
        Map<String, Map<String, JsonNode>> modes = new HashMap<>();
        for (BrokerMetadata source : sources) {
            source.groups().forEach(groups::putIfAbsent);
            source.topics()
                    .forEach((name, topic) ->
                            topics.merge(name, topic.reopened(), (first, next) -> first.isWritable() ? first : next));
            source.modes().forEach((subscription, mode) -> {
                if (source.groups().containsKey(subscription.group())
                        && !target.modes().containsKey(subscription)) {
                    modes.computeIfAbsent(subscription.topic(), topic -> new TreeMap<>())
                            .putIfAbsent(subscription.group(), mode);
                }
            });
        }
        groups.entrySet()
                .removeIf(group -> target.groups()
                        .getOrDefault(group.getKey(), MissingNode.getInstance())
                        .properties()
                        .containsAll(group.getValue().properties()));
        List<Subscription> bans = sources.stream()
                .flatMap(source -> source.readBans().stream())
                .filter(ban -> !target.readBans().contains(ban))
                .distinct()
                .toList();

        Map<String, Set<String>> consumers = BrokerMetadata.consumersIn(sources);
        AdditionPlan plan = new AdditionPlan(groups, bans, new ArrayList<>(), new TreeMap<>());
        topics.forEach((name, topic) -> {
            if (topic.isStatic()) {
                plan.skipped.put(name, "static; use mqadmin remappingStaticTopic");
            } else if (ordered.contains(name)) {
                plan.skipped.put(name, "ordered; include it with --ordered");
            } else if (!topic.isDeadLetter() && !isPopRetryV2(topic)) {
                // A broker rejects the retry of a message if the retry topic is read-only.
                Topic copy = target.topics()
                        .getOrDefault(name, topic.isRetry() ? topic : topic.closedFor(Topic.Closure.ADDING));
                plan.steps.add(new Step(
                        copy,
                        !target.topics().containsKey(name),
                        List.copyOf(modes.getOrDefault(name, Map.of()).values()),
                        missingOffsets(target, copy, consumers.getOrDefault(name, Set.of()))));
            }
        });
        return plan;
    }

    /** A broker creates such a topic itself, and rejects its name in a request. */
    private static boolean isPopRetryV2(Topic topic) {
        return topic.isRetry() && topic.name().contains("+");
    }

    private static Map<Subscription, List<Integer>> missingOffsets(
            BrokerMetadata target, Topic topic, Set<String> groups) {
        Map<Subscription, List<Integer>> missing = new LinkedHashMap<>();
        for (String group : groups) {
            Set<Integer> known = target.offsetsOf(topic.name(), group).keySet();
            missing.put(
                    new Subscription(topic.name(), group),
                    IntStream.range(0, topic.queues())
                            .filter(queue -> !known.contains(queue))
                            .boxed()
                            .toList());
        }
        return missing;
    }

    List<String> created() {
        return steps.stream()
                .filter(Step::create)
                .map(step -> step.topic.name())
                .toList();
    }

    int offsetCount() {
        return steps.stream()
                .flatMap(step -> step.offsets.values().stream())
                .mapToInt(List::size)
                .sum();
    }

    /** The topics that still wait for writes, as they are once opened. */
    List<Topic> opened() {
        return steps.stream()
                .map(Step::topic)
                .filter(topic -> topic.isClosedFor(Topic.Closure.ADDING))
                .map(Topic::reopened)
                .toList();
    }
}
