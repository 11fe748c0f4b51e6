package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.Unfitness;
import io.mqcontroller.proto.controller.AgentStatus;
import io.mqcontroller.proto.controller.LogState;
import io.mqcontroller.proto.controller.ReplicaHealth;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * Holds what a replica's agent has last reported, and what the leader has derived from the heartbeats of its group.
 *
 * @param status the default instance if the replica reports none
 * @param unfit why the replica should not be master
 * @param deniesWrites whether the broker accepts no writes under the recorded masterEpoch
 * @param handsOver whether the agent can carry out a switchover
 * @param clockOffsetMs by how much its clock is ahead of the leader's; empty if that is not known
 * @param lagBytes by the master's agent; empty if the replica is not connected to the master
 */
@NullMarked
public record AgentFacts(
        AgentStatus status,
        Optional<Unfitness> unfit,
        boolean deniesWrites,
        boolean handsOver,
        OptionalLong clockOffsetMs,
        OptionalLong lagBytes) {
    /** The facts of a replica whose own agent reports nothing. */
    public static AgentFacts unreported(OptionalLong lagBytes) {
        return new AgentFacts(
                AgentStatus.getDefaultInstance(), Optional.empty(), false, false, OptionalLong.empty(), lagBytes);
    }

    /** Returns 0 if it is not reported. */
    public int minInSyncReplicas() {
        return status.getDurability().getMinInSyncReplicas();
    }

    public boolean logDamaged() {
        return status.getLogComparison().getState() == LogState.LOG_DAMAGED;
    }

    ReplicaHealth health() {
        return status.getHealth();
    }
}
