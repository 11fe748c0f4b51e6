package io.mqcontroller.agent.core.replica;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Says whether a replica's store would accept a send if the replica were master.
 *
 * @param rejection why it would not; empty if it would
 * @param diskNearlyFull whether a disk is close to the limit at which the store rejects sends
 */
@NullMarked
public record StoreCondition(Optional<String> rejection, boolean diskNearlyFull) {
    public static final StoreCondition HEALTHY = new StoreCondition(Optional.empty(), false);
}
