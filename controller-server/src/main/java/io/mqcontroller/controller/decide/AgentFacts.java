package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.StoreCondition;
import io.mqcontroller.controller.state.Unfitness;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * Holds what a replica's agent has last reported, as far as a {@link GroupAssessment} needs it.
 *
 * @param unfit why the replica should not be master
 * @param minInSyncReplicas 0 if it is not reported
 * @param deniesWrites whether the broker accepts no writes under the recorded masterEpoch
 * @param handsOver whether the agent can carry out a switchover
 * @param lagBytes by the master's agent; empty if the replica is not connected to the master
 */
@NullMarked
public record AgentFacts(
        Optional<Unfitness> unfit,
        int minInSyncReplicas,
        boolean deniesWrites,
        boolean handsOver,
        boolean logDamaged,
        StoreCondition store,
        HealthFacts health,
        OptionalLong lagBytes) {
    /** The facts of a replica whose own agent reports nothing. */
    public static AgentFacts unreported(OptionalLong lagBytes) {
        return new AgentFacts(
                Optional.empty(), 0, false, false, false, StoreCondition.HEALTHY, HealthFacts.UNKNOWN, lagBytes);
    }
}
