package io.mqcontroller.controller.decide;

import io.mqcontroller.controller.state.BrokerId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * Holds what a replica's agent measures, as far as it applies to the current SyncStateSet.
 *
 * @param syncWaitMs the longest that its commit log has recently waited for a sync; empty if it does not report that
 * @param noRoute whether the check of each name server fails
 */
@NullMarked
public record HealthFacts(
        Sends sends,
        OptionalLong syncWaitMs,
        boolean slowDisk,
        boolean readOnly,
        List<Check> failedChecks,
        boolean noRoute) {
    /** Of an unmodified broker or an older agent. */
    public static final HealthFacts UNKNOWN =
            new HealthFacts(new Sends(0, 0, false, ""), OptionalLong.empty(), false, false, List.of(), false);

    /** Summarizes the sends of the last 10 s. */
    public record Sends(long acknowledged, long failed, boolean failing, String lastFailure) {}

    /**
     * Says why an address could not be used.
     *
     * @param replica that advertises it; empty for a name server
     */
    public record Check(Optional<BrokerId> replica, String address, String reason) {
        String text(BrokerId by) {
            if (replica.equals(Optional.of(by))) {
                return "replica " + by + " at " + address + ": " + reason;
            }
            return "replica " + by + " cannot use "
                    + replica.map(id -> "replica " + id + " at ").orElse("the name server ") + address + ": " + reason;
        }
    }
}
