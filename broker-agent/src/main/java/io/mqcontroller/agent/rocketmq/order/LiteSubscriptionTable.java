package io.mqcontroller.agent.rocketmq.order;

import io.mqcontroller.agent.rocketmq.compat.LiteSubscriptions;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Maps each client to its group, parent topic and Lite topics. The client itself repeats them only every 30 s. */
final class LiteSubscriptionTable extends StandbyTable {
    private final LiteSubscriptions subscriptions;

    LiteSubscriptionTable(LiteSubscriptions subscriptions) {
        super("liteSubscriptions");
        this.subscriptions = subscriptions;
    }

    @Override
    Collection<String> liveKeys() {
        return subscriptions.clients();
    }

    @Override
    @Nullable
    String liveValue(String client) {
        return subscriptions
                .get(client)
                .map(its -> String.join(
                        SEPARATOR, its.group(), its.topic(), String.join(SEPARATOR, new TreeSet<>(its.queues()))))
                .orElse(null);
    }

    @Override
    void install(String client, String value) {
        String[] parts = value.split(SEPARATOR, 3);
        subscriptions.put(
                client,
                new LiteSubscriptions.Subscription(
                        parts[0], parts[1], Set.copyOf(parts[2].lines().toList())));
    }

    @Override
    void clearLive() {
        subscriptions.clients().forEach(subscriptions::remove);
    }
}
