package io.mqcontroller.agent.metadata.locks;

import io.mqcontroller.agent.compat.LockInternals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.broker.client.rebalance.RebalanceLockManager;
import org.apache.rocketmq.common.message.MessageQueue;
import org.jspecify.annotations.Nullable;

/**
 * Maps each locked queue to its orderly consumer. {@link LockAgeTable} has the rest of a lock.
 */
public final class QueueLockTable extends StandbyTable {
    private final RebalanceLockManager locks;

    public QueueLockTable(RebalanceLockManager locks) {
        super("queueLocks");
        this.locks = locks;
    }

    public static String keyOf(String group, MessageQueue queue) {
        return String.join(
                SEPARATOR, Integer.toString(queue.getQueueId()), queue.getTopic(), queue.getBrokerName(), group);
    }

    static MessageQueue queueOf(String[] key) {
        return new MessageQueue(key[1], key[2], Integer.parseInt(key[0]));
    }

    @Override
    public Collection<String> liveKeys() {
        List<String> keys = new ArrayList<>();
        LockInternals.locks(locks)
                .forEach((group, queues) -> queues.keySet().forEach(queue -> keys.add(keyOf(group, queue))));
        return keys;
    }

    @Override
    public @Nullable String liveValue(String key) {
        String[] parts = key.split(SEPARATOR, 4);
        return LockInternals.holderOf(locks, parts[3], queueOf(parts)).orElse(null);
    }

    @Override
    public void install(String key, String holder) {
        String[] parts = key.split(SEPARATOR, 4);
        locks.tryLockBatch(parts[3], Set.of(queueOf(parts)), holder);
    }

    @Override
    public void clearLive() {
        LockInternals.locks(locks).clear();
    }
}
