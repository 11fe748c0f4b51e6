package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.broker.client.rebalance.RebalanceLockManager;
import org.apache.rocketmq.common.message.MessageQueue;
import org.jspecify.annotations.NullMarked;

/** Reaches RocketMQ's table of queue locks. */
@NullMarked
public final class LockInternals {
    private LockInternals() {}

    /** After which RocketMQ lets a lock expire. */
    public static long lifetimeMs() {
        return Long.getLong(CompatibilityTable.LOCK_LIFETIME_PROPERTY, 60_000);
    }

    /** By consumer group, including expired locks. */
    @SuppressWarnings("unchecked") // The generic type of a hidden field.
    public static Map<String, Map<MessageQueue, ?>> locks(RebalanceLockManager manager) {
        return (Map<String, Map<MessageQueue, ?>>) HiddenAccess.get(Hidden.QUEUE_LOCKS, manager);
    }

    public static Optional<String> holderOf(RebalanceLockManager manager, String group, MessageQueue queue) {
        return validLock(manager, group, queue).map(lock -> (String) HiddenAccess.get(Hidden.LOCK_HOLDER, lock));
    }

    /** The time since the lock's last renewal. RocketMQ measures it by the wall clock. */
    public static Optional<Long> ageMs(RebalanceLockManager manager, String group, MessageQueue queue) {
        return validLock(manager, group, queue)
                .map(lock -> System.currentTimeMillis() - (long) HiddenAccess.get(Hidden.LOCK_RENEWED, lock));
    }

    public static void setAge(RebalanceLockManager manager, String group, MessageQueue queue, long ageMs) {
        validLock(manager, group, queue)
                .ifPresent(lock -> HiddenAccess.set(Hidden.LOCK_RENEWED, lock, System.currentTimeMillis() - ageMs));
    }

    private static Optional<Object> validLock(RebalanceLockManager manager, String group, MessageQueue queue) {
        return Optional.<Object>ofNullable(
                        locks(manager).getOrDefault(group, Map.of()).get(queue))
                .filter(lock -> !(Boolean) HiddenAccess.resultOf(Hidden.LOCK_EXPIRED, lock));
    }
}
