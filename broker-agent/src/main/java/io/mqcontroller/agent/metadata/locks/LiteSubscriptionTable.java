package io.mqcontroller.agent.metadata.locks;

import io.mqcontroller.agent.compat.LiteSubscriptions;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.jobs.TaskQueue;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.jspecify.annotations.Nullable;

/** Maps each client to its group, parent topic and Lite topics. The client itself repeats them only every 30 s. */
public final class LiteSubscriptionTable extends StandbyTable {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final LiteSubscriptions subscriptions;
    /** RocketMQ may ask the name servers about each Lite topic, so a promotion does not wait for these. */
    private final Map<String, String> pending = new ConcurrentHashMap<>();

    private final Executor installer = new TaskQueue(JobKind.INSTALL_SUBSCRIPTIONS);

    public LiteSubscriptionTable(LiteSubscriptions subscriptions) {
        super("liteSubscriptions");
        this.subscriptions = subscriptions;
    }

    @Override
    public Collection<String> liveKeys() {
        Set<String> clients = new HashSet<>(pending.keySet());
        clients.addAll(subscriptions.clients());
        return clients;
    }

    @Override
    public @Nullable String liveValue(String client) {
        String waiting = pending.get(client);
        if (waiting != null) {
            return waiting;
        }
        return subscriptions
                .get(client)
                .map(its -> String.join(
                        SEPARATOR, its.group(), its.topic(), String.join(SEPARATOR, new TreeSet<>(its.queues()))))
                .orElse(null);
    }

    @Override
    public void install(String client, String value) {
        pending.put(client, value);
    }

    @Override
    public void afterInstall() {
        installer.execute(() -> pending.forEach(this::subscribe));
    }

    private void subscribe(String client, String value) {
        try {
            String[] parts = value.split(SEPARATOR, 3);
            Set<String> queues = new HashSet<>(parts[2].lines().toList());
            subscriptions.get(client).ifPresent(added -> queues.addAll(added.queues()));
            subscriptions.put(client, new LiteSubscriptions.Subscription(parts[0], parts[1], queues));
        } catch (RuntimeException e) {
            LOG.warn("agent: the Lite topics of " + client + " wait until it subscribes again", e);
        }
        if (pending.remove(client) == null) {
            // This broker was demoted meanwhile.
            subscriptions.remove(client);
        }
    }

    @Override
    public void clearLive() {
        pending.clear();
        subscriptions.clients().forEach(subscriptions::remove);
    }
}
