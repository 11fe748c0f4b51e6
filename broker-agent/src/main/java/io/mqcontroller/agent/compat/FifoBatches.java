package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    private final Map<String, Method> timeMethods = new HashMap<>();

    private FifoBatches(Object manager) {
        this.manager = (ConfigManager) manager;
        try {
            table = manager.getClass().getMethod("getTable");
            batchType = Class.forName(table.getDeclaringClass().getName() + "$OrderInfo");
            offsets = batchType.getMethod("getOffsetList");
            acknowledged = batchType.getMethod("getCommitOffsetBit");
            for (Method method : List.of(
                    batchType.getMethod("getPopTime"),
                    batchType.getMethod("getInvisibleTime"),
                    batchType.getMethod("getQueueOffset", int.class),
                    batchType.getMethod("getOffsetNextVisibleTime"),
                    batchType.getMethod("setOffsetNextVisibleTime", Map.class),
                    batchType.getMethod("getLastConsumeTimestamp"),
                    batchType.getMethod("setLastConsumeTimestamp", long.class))) {
                timeMethods.put(method.getName(), method);
            }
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

    /**
     * Notes the time of a change in the batch, so that {@link #followClock} can tell which of its times a wrong clock has written.
     */
    public void noteChange(String topicAtGroup, int queue, long nowWallMs) {
        followClock(topicAtGroup, queue, nowWallMs);
        batch(topicAtGroup, queue).ifPresent(batch -> call(batch, "setLastConsumeTimestamp", nowWallMs));
    }

    /**
     * If the batch was last changed in the future, its messages stay invisible for as long from now as they had to from then. The pop time
     * stays, because the acknowledgements name it.
     */
    @SuppressWarnings("unchecked") // The generic type of a reflective call.
    public void followClock(String topicAtGroup, int queue, long nowWallMs) {
        batch(topicAtGroup, queue).ifPresent(batch -> {
            long changedMs = (Long) call(batch, "getLastConsumeTimestamp");
            if (changedMs <= nowWallMs || !(read(offsets, batch) instanceof List<?> popped)) {
                return;
            }
            long visibleMs = (Long) call(batch, "getPopTime")
                    + (call(batch, "getInvisibleTime") instanceof Long invisibleMs ? invisibleMs : 0);
            Map<Long, Long> times = new HashMap<>();
            if (call(batch, "getOffsetNextVisibleTime") instanceof Map<?, ?> changed) {
                times.putAll((Map<Long, Long>) changed);
            }
            for (int index = 0; index < popped.size(); index++) {
                times.putIfAbsent((Long) call(batch, "getQueueOffset", index), visibleMs);
            }
            // An earlier time had passed by then, or was written by a correct clock.
            times.replaceAll((offset, timeMs) -> timeMs >= changedMs ? timeMs - changedMs + nowWallMs : timeMs);
            call(batch, "setOffsetNextVisibleTime", times);
            call(batch, "setLastConsumeTimestamp", nowWallMs);
        });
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

    private Object call(Object batch, String method, Object... arguments) {
        return read(Objects.requireNonNull(timeMethods.get(method)), batch, arguments);
    }

    private static Object read(Method getter, Object target, Object... arguments) {
        try {
            return getter.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(getter + " failed", e);
        }
    }
}
