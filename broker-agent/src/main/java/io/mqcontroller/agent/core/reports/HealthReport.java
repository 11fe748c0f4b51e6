package io.mqcontroller.agent.core.reports;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Holds what a broker measures of its sends, its deliveries, its disk, and the addresses that a master needs.
 *
 * @param setEpoch of the SyncStateSet under which that was found
 * @param syncWaitMs the longest that the commit log has recently waited for a sync
 * @param noRoute whether the check of each name server fails
 */
@NullMarked
public record HealthReport(
        int setEpoch,
        Sends sends,
        long syncWaitMs,
        boolean slowDisk,
        boolean readOnly,
        List<CheckFailure> failedChecks,
        boolean noRoute,
        ClientCensus clients,
        ReplicationEncryption replication,
        Deliveries deliveries) {
    /** Summarizes the sends since the start, and those of the last 10 s. */
    public record Sends(SendTally total, SendTally recent, boolean failing, String lastFailure) {}

    /**
     * Summarizes how messages leave the broker.
     *
     * @param pulls counted like sends: a pull or pop that is served counts as acknowledged
     * @param overdue empty unless the broker is master
     */
    public record Deliveries(
            Sends pulls,
            boolean writeOnly,
            Optional<OverdueAges> overdue,
            Optional<Dropped> dropped,
            Optional<Hold> hold) {}

    /**
     * Counts the messages that were given up recently, and describes the last one.
     *
     * @param unconsumed describes those that were deleted before their consumer groups had read them; empty if there are none
     */
    public record Dropped(long count, String last, long lastWallMs, String unconsumed) {}

    /**
     * Describes the expired files of the commit log that are kept for pending or unconsumed messages.
     *
     * @param untilWallMs 0 if it is not known
     */
    public record Hold(String cause, long bytes, long untilWallMs) {}
}
