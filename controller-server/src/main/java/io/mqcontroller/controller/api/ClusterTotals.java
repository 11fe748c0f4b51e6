package io.mqcontroller.controller.api;

import org.jspecify.annotations.NullMarked;

/**
 * Sums up all groups. Only the leader knows liveness, agents and lag, so those totals mean nothing on a follower.
 *
 * @param groupsMixed in which only some replicas run the agent
 * @param groupsWithoutMaster that had a master, and have no live one
 * @param smallestSyncStateSet of the groups with a master that are not meant to have one replica; 0 if there is none
 * @param longestSilenceMs since the newest heartbeat of any live replica
 * @param longestLagMs of any slave that is not copying; -1 if no lag is known
 * @param longestLagBytes likewise
 * @param shortestLeaseMs the least that any master had left of its lease at its newest heartbeat; -1 without masters
 */
@NullMarked
public record ClusterTotals(
        int replicas,
        int replicasAlive,
        int replicasWithAgent,
        int groupsMixed,
        int groupsWithoutMaster,
        int groupsPaused,
        int groupsFlapping,
        int smallestSyncStateSet,
        int masterAgents,
        int slaveAgents,
        int fencedAgents,
        int slavesConnected,
        int slavesDisconnected,
        int slavesCopying,
        long longestSilenceMs,
        long longestLagMs,
        long longestLagBytes,
        long shortestLeaseMs) {
    public static final ClusterTotals NONE = new ClusterTotals(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1, -1);

    public int replicasDead() {
        return replicas - replicasAlive;
    }
}
