package io.mqcontroller.agent.metadata.locks;

import io.mqcontroller.agent.compat.FifoBatches;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.ToLongBiFunction;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.jspecify.annotations.Nullable;

/**
 * Maps each queue of a FIFO group to its last popped batch, which blocks the queue until it is acknowledged. An entry includes the
 * consumer offset, because the offsets' own replication lags, and a new master would deliver acknowledged predecessors again.
 */
public final class FifoTable extends StandbyTable {
    /** An acknowledged batch stays until its offset is surely replicated. A broker can have millions of idle Lite topics. */
    static final long ACKNOWLEDGED_KEPT_MS = 10_000;

    private static final String AT = ConsumerOffsetManager.TOPIC_GROUP_SEPARATOR;

    private final FifoBatches batches;
    private final ConsumerOffsetManager offsets;
    private final ToLongBiFunction<String, Integer> queueEnd;
    private final LongSupplier nowMs;
    private final Map<GroupQueue, Long> touchedMs = new ConcurrentHashMap<>();

    private record GroupQueue(String topic, String group, int id) {
        static GroupQueue parse(String key) {
            String[] parts = key.split(AT, 3);
            return new GroupQueue(parts[1], parts[2], Integer.parseInt(parts[0]));
        }

        String topicAtGroup() {
            return topic + AT + group;
        }

        String key() {
            return id + AT + topicAtGroup();
        }
    }

    public FifoTable(
            String name,
            FifoBatches batches,
            ConsumerOffsetManager offsets,
            ToLongBiFunction<String, Integer> queueEnd,
            LongSupplier nowMs) {
        super(name);
        this.batches = batches;
        this.offsets = offsets;
        this.queueEnd = queueEnd;
        this.nowMs = nowMs;
    }

    /** Notes a change of this queue's batch, and returns its key. */
    public String touch(String topic, String group, int queueId) {
        GroupQueue queue = new GroupQueue(topic, group, queueId);
        touchedMs.put(queue, nowMs.getAsLong());
        batches.noteChange(queue.topicAtGroup(), queueId, System.currentTimeMillis());
        return queue.key();
    }

    /** The same for all queues of a topic that have unacknowledged messages. */
    public List<String> touchOpen(String topic, String group) {
        return batches.queuesOf(topic + AT + group).stream()
                .filter(id -> batches.isOpen(topic + AT + group, id))
                .map(id -> touch(topic, group, id))
                .toList();
    }

    @Override
    public Collection<String> liveKeys() {
        touchedMs.forEach((queue, atMs) -> {
            if (nowMs.getAsLong() - atMs > ACKNOWLEDGED_KEPT_MS && !batches.isOpen(queue.topicAtGroup(), queue.id())) {
                touchedMs.remove(queue, atMs);
            }
        });
        return touchedMs.keySet().stream().map(GroupQueue::key).toList();
    }

    @Override
    public @Nullable String liveValue(String key) {
        GroupQueue queue = GroupQueue.parse(key);
        return batches.encode(queue.topicAtGroup(), queue.id())
                .map(batch -> offsetOf(queue) + SEPARATOR + batch)
                .orElse(null);
    }

    @Override
    public void install(String key, String value) {
        GroupQueue queue = GroupQueue.parse(key);
        String[] parts = value.split(SEPARATOR, 2);
        long offset = Long.parseLong(parts[0]);
        // With asynchronous replication, the batch may name messages that this broker never got.
        if (offset > queueEnd.applyAsLong(queue.topic(), queue.id())) {
            return;
        }
        batches.put(queue.topicAtGroup(), queue.id(), parts[1]);
        if (offset > offsetOf(queue)) {
            offsets.commitOffset("promotion", queue.group(), queue.topic(), queue.id(), offset);
        }
    }

    /** Includes the batches that a restarted master has loaded from its file. */
    @Override
    public void afterInstall() {
        for (String topicAtGroup : batches.topicsAtGroups()) {
            batches.queuesOf(topicAtGroup)
                    .forEach(id -> touchedMs.put(GroupQueue.parse(id + AT + topicAtGroup), nowMs.getAsLong()));
        }
        if (!touchedMs.isEmpty()) {
            batches.startTimers();
        }
    }

    @Override
    void moveFutureTimesBack() {
        // The clock is read for each batch, because a time that is behind the batch's would count as a step back.
        touchedMs
                .keySet()
                .forEach(queue -> batches.followClock(queue.topicAtGroup(), queue.id(), System.currentTimeMillis()));
    }

    @Override
    public void clearLive() {
        batches.clear();
        touchedMs.clear();
    }

    private long offsetOf(GroupQueue queue) {
        return offsets.queryOffset(queue.group(), queue.topic(), queue.id());
    }
}
