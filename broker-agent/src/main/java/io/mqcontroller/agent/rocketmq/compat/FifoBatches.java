package io.mqcontroller.agent.rocketmq.compat;

import io.mqcontroller.agent.rocketmq.compat.CompatibilityTable.Hidden;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.ConfigManager;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.jspecify.annotations.NullMarked;

/** Reaches RocketMQ's record of the last popped batch of each FIFO queue. Its public classes have other names from 5.4 on. */
@NullMarked
public final class FifoBatches {
    private final ConfigManager manager;
    private final Method table;
    private final Class<?> batchType;
    private final Method offsets;
    private final Method acknowledged;

    private FifoBatches(Object manager) {
        this.manager = (ConfigManager) manager;
        try {
            table = manager.getClass().getMethod("getTable");
            batchType = Class.forName(table.getDeclaringClass().getName() + "$OrderInfo");
            offsets = batchType.getMethod("getOffsetList");
            acknowledged = batchType.getMethod("getCommitOffsetBit");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "the FIFO state of this RocketMQ release cannot be replicated: " + e + "; use "
                            + RocketMqRelease.supported(),
                    e);
        }
    }

    public static FifoBatches of(BrokerController broker) {
        return new FifoBatches(HiddenAccess.get(Hidden.FIFO_BATCHES, broker));
    }

    public static Optional<FifoBatches> ofLiteTopics(BrokerController broker) {
        return ClientInternals.litePops(broker)
                .map(pops -> new FifoBatches(HiddenAccess.get(Hidden.LITE_BATCHES, pops)));
    }

    public Set<String> topicsAtGroups() {
        return table().keySet();
    }

    public Set<Integer> queuesOf(String topicAtGroup) {
        return table().getOrDefault(topicAtGroup, Map.of()).keySet();
    }

    /** Whether the batch has unacknowledged messages. */
    public boolean isOpen(String topicAtGroup, int queue) {
        return batch(topicAtGroup, queue)
                .filter(batch -> read(offsets, batch) instanceof List<?> popped
                        && Long.bitCount((Long) read(acknowledged, batch)) < popped.size())
                .isPresent();
    }

    /** In the format of RocketMQ's file, which all releases read. */
    public Optional<String> encode(String topicAtGroup, int queue) {
        return batch(topicAtGroup, queue).map(batch -> RemotingSerializable.toJson(batch, false));
    }

    public void put(String topicAtGroup, int queue, String encoded) {
        table().computeIfAbsent(topicAtGroup, key -> new ConcurrentHashMap<>())
                .put(queue, RemotingSerializable.fromJson(encoded, batchType));
    }

    /** Makes RocketMQ wake the waiting pops when a batch becomes visible again, as it does after loading its file. */
    public void startTimers() {
        manager.decode(RemotingSerializable.toJson(Map.of("table", table()), false));
    }

    public void clear() {
        table().clear();
    }

    private Optional<Object> batch(String topicAtGroup, int queue) {
        return Optional.ofNullable(table().getOrDefault(topicAtGroup, Map.of()).get(queue));
    }

    @SuppressWarnings("unchecked") // The generic type of a reflective call.
    private Map<String, Map<Integer, Object>> table() {
        return (Map<String, Map<Integer, Object>>) read(table, manager);
    }

    private static Object read(Method getter, Object target) {
        try {
            return getter.invoke(target);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(getter + " failed", e);
        }
    }
}
