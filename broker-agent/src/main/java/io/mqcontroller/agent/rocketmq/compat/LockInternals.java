package io.mqcontroller.agent.rocketmq.compat;

import io.mqcontroller.agent.rocketmq.compat.CompatibilityTable.Hidden;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.broker.client.rebalance.RebalanceLockManager;
import org.apache.rocketmq.common.message.MessageQueue;
import org.jspecify.annotations.NullMarked;

/** Reaches RocketMQ's table of queue locks. */
@NullMarked
public final class LockInternals {
    private LockInternals() {}

    /** By consumer group, including expired locks. */
    @SuppressWarnings("unchecked") // The generic type of a hidden field.
    public static Map<String, Map<MessageQueue, ?>> locks(RebalanceLockManager manager) {
        return (Map<String, Map<MessageQueue, ?>>) HiddenAccess.get(Hidden.QUEUE_LOCKS, manager);
    }

    public static Optional<String> holderOf(RebalanceLockManager manager, String group, MessageQueue queue) {
        return Optional.ofNullable(locks(manager).getOrDefault(group, Map.of()).get(queue))
                .filter(lock -> !(Boolean) HiddenAccess.resultOf(Hidden.LOCK_EXPIRED, lock))
                .map(lock -> (String) HiddenAccess.get(Hidden.LOCK_HOLDER, lock));
    }
}
