package io.mqcontroller.agent.core;

import java.util.Objects;
import java.util.SortedSet;

/**
 * The status of an agent at one moment, for people and metrics.
 *
 * @param brokerId 0: none yet
 * @param roleEpoch under which masterEpoch it is MASTER or SLAVE, else 0
 * @param knownMasterEpoch the highest that it was ever told of
 * @param master 0: none is known
 * @param acking on a master: the replicas whose confirmation writes need
 * @param writableUntilMs as in {@link AgentAction.AllowWrites}; {@link Long#MIN_VALUE}: fenced
 * @param leaseUntilMs end of the controller lease; {@link Long#MIN_VALUE}: none
 * @param controller the controller that it is connected to; empty: none
 * @param problem why it is not where it should be; empty: nothing known
 * @param awaitsMembers it is a new master whose log may end in messages that a member of its SyncStateSet lacks
 */
public record AgentStatus(
        AgentState state,
        long brokerId,
        int roleEpoch,
        int knownMasterEpoch,
        long master,
        SyncStateSet confirmed,
        SortedSet<Long> acking,
        AckRule ackRule,
        long writableUntilMs,
        long leaseUntilMs,
        long promisedUntilMs,
        long fencings,
        String controller,
        String problem,
        boolean awaitsMembers) {
    public AgentStatus {
        Objects.requireNonNull(state, "state");
    }

    /** Whether it is in the SyncStateSet, as far as the agent knows. */
    public boolean isMember() {
        return confirmed != null && confirmed.members().contains(brokerId);
    }
}
