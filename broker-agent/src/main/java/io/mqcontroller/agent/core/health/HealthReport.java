package io.mqcontroller.agent.core.health;

import java.util.List;

/**
 * Holds what a broker measures of its sends, its disk, and the addresses that a master needs.
 *
 * @param setEpoch of the SyncStateSet under which that was found
 * @param syncWaitMs the longest that the commit log has recently waited for a sync
 * @param noRoute whether the check of each name server fails
 */
public record HealthReport(
        int setEpoch,
        Sends sends,
        long syncWaitMs,
        boolean slowDisk,
        boolean readOnly,
        List<CheckFailure> failedChecks,
        boolean noRoute,
        ClientCensus clients) {
    /** Summarizes the sends since the start, and those of the last 10 s. */
    public record Sends(SendTally total, SendTally recent, boolean failing, String lastFailure) {}
}
