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
 * @param clockOffsetMs by how much its clock is ahead of the leader's; empty if that is not known
 */
@NullMarked
public record HealthFacts(
        Sends sends,
        OptionalLong syncWaitMs,
        boolean slowDisk,
        boolean readOnly,
        List<Check> failedChecks,
        boolean noRoute,
        Deliveries deliveries,
        OptionalLong clockOffsetMs) {
    /** Of an unmodified broker. */
    public static final HealthFacts UNKNOWN = new HealthFacts(
            new Sends(0, 0, false, ""),
            OptionalLong.empty(),
            false,
            false,
            List.of(),
            false,
            Deliveries.NONE,
            OptionalLong.empty());

    /** Summarizes the sends of the last 10 s. */
    public record Sends(long acknowledged, long failed, boolean failing, String lastFailure) {}

    /**
     * Says what keeps messages from their consumers. Each text is empty if there is no such problem.
     *
     * @param writeOnly whether its {@code brokerPermission} forbids reads
     * @param deleted the part of the dropped messages that was deleted before it was consumed
     */
    public record Deliveries(
            boolean writeOnly,
            Optional<String> pullFailure,
            Optional<String> overdue,
            Optional<String> dropped,
            Optional<String> deleted) {
        static final Deliveries NONE =
                new Deliveries(false, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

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
