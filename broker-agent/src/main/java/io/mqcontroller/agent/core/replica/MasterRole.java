package io.mqcontroller.agent.core.replica;

import java.util.SortedSet;

/**
 * The role of a master, which a replica is to take.
 *
 * @param brokerId the replica's own id
 * @param epoch masterEpoch under which it is master
 * @param syncStateSet the replicas that have to hold a write before it is acknowledged
 */
public record MasterRole(long brokerId, int epoch, SortedSet<Long> syncStateSet) {}
