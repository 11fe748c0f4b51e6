package io.mqcontroller.agent.clients;

import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.agent.metadata.tables.BrokerTables;
import io.mqcontroller.agent.role.StoreRoleSwitch;
import java.util.function.Supplier;

/**
 * Tells whether the group may have gone on without this broker, for any length of time. Consumers that went by what it holds would
 * repeat all of that time.
 *
 * @param status of the agent; null before its start
 */
public record Staleness(Supplier<AgentStatus> status, StoreRoleSwitch roles, BrokerTables tables) {
    /** False only for a member of the SyncStateSet that is master, or has copied its master's tables. */
    public boolean ofOffsets() {
        AgentStatus now = status.get();
        boolean hasTables = roles.leading() != null || (roles.following() != null && tables.complete());
        return now == null || !now.isMember() || !hasTables;
    }

    /** Whether this broker has no role, was replaced as master unknown to RocketMQ, or has messages that its successor could lack. */
    public boolean ofRole() {
        AgentStatus now = status.get();
        return roles.leading() == null
                ? roles.following() == null
                : now.awaitsMembers() || (now.master() == 0 && !now.isMember());
    }
}
