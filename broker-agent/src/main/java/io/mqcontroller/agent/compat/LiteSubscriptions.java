package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.jspecify.annotations.NullMarked;

/** Reaches the subscriptions to Lite topics, which RocketMQ has from 5.5 on. */
@NullMarked
@SuppressWarnings("unchecked") // The generic types of hidden fields and of JSON.
public final class LiteSubscriptions {
    private final Object registry;

    /** @param queues the light message queues of the Lite topics */
    public record Subscription(String group, String topic, Set<String> queues) {}

    private LiteSubscriptions(Object registry) {
        this.registry = registry;
    }

    public static Optional<LiteSubscriptions> of(BrokerController broker) {
        return ClientInternals.litePops(broker)
                .map(any -> new LiteSubscriptions(HiddenAccess.get(Hidden.LITE_REGISTRY, broker)));
    }

    public static String queueOf(String parentTopic, String liteTopic) {
        return CompatibilityTable.LITE_QUEUE_PREFIX + parentTopic + "$" + liteTopic;
    }

    /** The clients that an accepted request to change subscriptions names. */
    public static List<String> clientsIn(RemotingCommand request) {
        Map<String, Collection<Map<String, ?>>> body = RemotingSerializable.decode(request.getBody(), Map.class);
        return body.getOrDefault("subscriptionSet", List.of()).stream()
                .map(change -> String.valueOf(change.get("clientId")))
                .toList();
    }

    public Set<String> clients() {
        return byClient().keySet();
    }

    public Optional<Subscription> get(String client) {
        return Optional.ofNullable(byClient().get(client))
                .map(its -> new Subscription(
                        (String) HiddenAccess.get(Hidden.LITE_GROUP, its),
                        (String) HiddenAccess.get(Hidden.LITE_PARENT, its),
                        (Set<String>) HiddenAccess.get(Hidden.LITE_QUEUES, its)));
    }

    public void put(String client, Subscription its) {
        HiddenAccess.call(Hidden.SUBSCRIBE_LITE, registry, client, its.group(), its.topic(), its.queues(), 0L);
    }

    public void remove(String client) {
        HiddenAccess.call(Hidden.UNSUBSCRIBE_LITE, registry, client);
    }

    private Map<String, ?> byClient() {
        return (Map<String, ?>) HiddenAccess.get(Hidden.LITE_CLIENTS, registry);
    }
}
