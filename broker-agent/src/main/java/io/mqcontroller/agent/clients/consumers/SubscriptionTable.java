package io.mqcontroller.agent.clients.consumers;

import io.mqcontroller.agent.compat.RequestFields;
import io.mqcontroller.agent.metadata.locks.StandbyTable;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.rocketmq.broker.client.ConsumerManager;
import org.apache.rocketmq.broker.subscription.SubscriptionGroupManager;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel;
import org.apache.rocketmq.remoting.protocol.heartbeat.SubscriptionData;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Maps each consumer group and topic to its subscription. A broker learns that only from heartbeats, and a client needs up to a minute to
 * find a restarted slave. Until then that slave, once promoted, would reject the client's pulls.
 */
@NullMarked
final class SubscriptionTable extends StandbyTable {
    /** As long as RocketMQ keeps a consumer without heartbeats. */
    static final long INHERITED_FOR_MS = 120_000;

    /** Clients choose the expression. A consumer with a longer one waits for its heartbeat. */
    private static final int MAX_VALUE_LENGTH = 16_384;

    private final ConsumerManager consumers;
    private final SubscriptionGroupManager groups;
    private final LongSupplier nowMs;
    private final Map<String, String> inherited = new ConcurrentHashMap<>();
    private volatile long expiresAtMs;

    SubscriptionTable(ConsumerManager consumers, SubscriptionGroupManager groups, LongSupplier nowMs) {
        super("subscriptions");
        this.consumers = consumers;
        this.groups = groups;
        this.nowMs = nowMs;
    }

    /** Adds the inherited subscription to a pull, as clients do with {@code postSubscriptionWhenPull}. It must be authenticated already. */
    void complete(RemotingCommand pull) {
        if (inherited.isEmpty()) {
            return;
        }
        String group = RequestFields.get(pull, "consumerGroup");
        String topic = RequestFields.get(pull, "topic");
        String value = inherited.get(group + SEPARATOR + topic);
        // RocketMQ checks a ban only for pulls without a subscription.
        if (value == null
                || registered(group, topic).isPresent()
                || groups.getForbidden(group, topic, PermName.INDEX_PERM_READ)) {
            return;
        }
        String[] parts = value.split(SEPARATOR, 3);
        int flags = Integer.parseInt(RequestFields.get(pull, "sysFlag"));
        if (!PullSysFlag.hasSubscriptionFlag(flags)
                && Long.parseLong(RequestFields.get(pull, "subVersion")) <= Long.parseLong(parts[0])) {
            pull.addExtField("sysFlag", Integer.toString(PullSysFlag.buildSysFlagWithSubscription(flags)));
            pull.addExtField("expressionType", parts[1]);
            pull.addExtField("subscription", parts[2]);
        }
    }

    private Optional<SubscriptionData> registered(String group, String topic) {
        return Optional.ofNullable(consumers.getConsumerGroupInfo(group))
                .map(members -> members.findSubscriptionData(topic));
    }

    @Override
    public Collection<String> liveKeys() {
        if (nowMs.getAsLong() >= expiresAtMs) {
            inherited.clear();
        }
        Set<String> keys = new HashSet<>(inherited.keySet());
        consumers.getConsumerTable().forEach((group, members) -> {
            SubscriptionGroupConfig config = groups.getSubscriptionGroupTable().get(group);
            if (members.getMessageModel() != MessageModel.BROADCASTING
                    || (config != null && config.isConsumeBroadcastEnable())) {
                members.getSubscribeTopics().forEach(topic -> keys.add(group + SEPARATOR + topic));
            }
        });
        return keys;
    }

    @Override
    public @Nullable String liveValue(String key) {
        String[] parts = key.split(SEPARATOR, 2);
        return registered(parts[0], parts[1])
                .map(its -> its.getSubVersion()
                        + SEPARATOR
                        + Objects.toString(its.getExpressionType(), "TAG")
                        + SEPARATOR
                        + Objects.toString(its.getSubString(), ""))
                .filter(value -> value.length() <= MAX_VALUE_LENGTH)
                .orElse(inherited.get(key));
    }

    @Override
    public void install(String key, String value) {
        inherited.put(key, value);
    }

    @Override
    public void afterInstall() {
        expiresAtMs = nowMs.getAsLong() + INHERITED_FOR_MS;
    }

    @Override
    public void clearLive() {
        inherited.clear();
    }
}
