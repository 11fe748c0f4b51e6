package io.mqcontroller.agent.rocketmq;

import io.mqcontroller.agent.core.AgentStatus;
import java.util.function.Supplier;

/**
 * Tells whether the group may have gone on without this broker, for any length of time. Consumers that went by what it holds would
 * repeat all of that time.
 *
 * @param status of the agent; null before its start
 */
record Staleness(Supplier<AgentStatus> status, RocketMqBrokerReplica replica) {
    /** False only for a member of the SyncStateSet that is master, or has copied its master's tables. */
    boolean ofOffsets() {
        AgentStatus now = status.get();
        boolean hasTables = replica.leading() != null
                || (replica.following() != null && replica.tables().complete());
        return now == null || !isMember(now) || !hasTables;
    }

    /** Whether RocketMQ still takes this broker for the master, though it was replaced and has nobody to follow. */
    boolean ofRole() {
        AgentStatus now = status.get();
        return replica.leading() != null && now.master() == 0 && !isMember(now);
    }

    /** Of the SyncStateSet, as far as the agent knows. */
    static boolean isMember(AgentStatus status) {
        return status.confirmed() != null && status.confirmed().members().contains(status.brokerId());
    }
}
