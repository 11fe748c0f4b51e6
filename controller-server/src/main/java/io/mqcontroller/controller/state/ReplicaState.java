package io.mqcontroller.controller.state;

import org.jspecify.annotations.NullMarked;

/** Lists the values of {@code ReplicaStatus.state}. The names are codes that users rely on. */
@NullMarked
public enum ReplicaState {
    /** The master, a member of the SyncStateSet, or a learner that replicates. */
    RUNNING,
    /** Outside the SyncStateSet, and catching up. */
    COPYING,
    /** Alive, and not in the SyncStateSet. */
    OUT_OF_SYNC,
    /** The master's agent does not see the slave connected. */
    DISCONNECTED,
    /** Without a heartbeat. */
    DEAD,
    /** Only the leader knows which replicas are alive. */
    UNKNOWN
}
