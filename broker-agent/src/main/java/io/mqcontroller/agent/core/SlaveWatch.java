package io.mqcontroller.agent.core;

/**
 * Measures how long a slave has been behind its master. An offset of the master is remembered together with its time; a
 * slave that has reached it had everything then. The next offset is remembered only when this one is reached, so that a
 * slave that keeps up at a distance counts as behind by that distance.
 */
final class SlaveWatch {
    private static final long NOT_AHEAD = Long.MAX_VALUE;
    private static final long NOT_STALLED = Long.MAX_VALUE;
    private static final long NOT_MEASURED = Long.MAX_VALUE;

    /** With all-ack, each send waits this long for a slave that joins. A producer's default timeout is 3 s. */
    private static final long MAX_JOIN_LAG_MS = 1_000;

    /** Two sampling intervals. */
    private static final long STEADY_WITHIN_MS = 200;

    private long confirmedOffset = CommitRule.NOTHING;
    private long stalledSinceMs = NOT_STALLED;
    private long caughtUpMs;
    private long markOffset;
    private long markMs;
    /** How long the slave took to reach the last remembered offset, and the one before. */
    private long lagMs = NOT_MEASURED;

    private long previousLagMs = NOT_MEASURED;

    private long gapSinceMs = SharedState.NEVER;
    private long metadataLagMs;
    private long metadataCaughtUpMs;
    /** Where the master's log ended when the slave claimed to have more; else {@link #NOT_AHEAD}. */
    private long aheadOf = NOT_AHEAD;

    SlaveWatch(long nowMs, long masterOffset) {
        caughtUpMs = nowMs;
        metadataCaughtUpMs = nowMs;
        markMs = nowMs;
        markOffset = masterOffset;
    }

    void observe(SlaveProgress progress, long masterOffset, long nowMs) {
        if (!progress.connected()) {
            absent(nowMs);
            return;
        }
        gapSinceMs = SharedState.NEVER;
        if (progress.ackOffset() >= masterOffset) {
            stalledSinceMs = NOT_STALLED;
        } else if (progress.ackOffset() > confirmedOffset || stalledSinceMs == NOT_STALLED) {
            stalledSinceMs = nowMs;
        }
        confirmedOffset = progress.ackOffset();
        metadataLagMs = progress.metadataLagMs();
        metadataCaughtUpMs = nowMs - metadataLagMs;
        if (progress.ackOffset() > masterOffset) {
            aheadOf = Math.min(aheadOf, masterOffset);
        } else if (progress.ackOffset() <= aheadOf) {
            aheadOf = NOT_AHEAD;
        }
        if (progress.ackOffset() >= Math.min(markOffset, masterOffset)) {
            caughtUpMs = progress.ackOffset() >= masterOffset ? nowMs : Math.max(caughtUpMs, markMs);
            previousLagMs = lagMs;
            lagMs = nowMs - markMs;
            markMs = nowMs;
            markOffset = masterOffset;
        }
    }

    /** The slave has no connection. */
    void absent(long nowMs) {
        lagMs = NOT_MEASURED;
        if (gapSinceMs == SharedState.NEVER) {
            gapSinceMs = nowMs;
        }
    }

    /**
     * Whether the slave has shown more than its master ever wrote, and has not cut its log since. What it has beyond
     * that point is not the master's data, even when the master's log has become longer.
     */
    boolean hasOtherData() {
        return aheadOf != NOT_AHEAD;
    }

    boolean isConnected() {
        return gapSinceMs == SharedState.NEVER;
    }

    /** The slave's last confirmation, also after it has disconnected. */
    long confirmedOffset() {
        return confirmedOffset;
    }

    /** How long the slave has been behind without any progress. */
    long stalledMs(long nowMs) {
        return stalledSinceMs == NOT_STALLED ? 0 : nowMs - stalledSinceMs;
    }

    /** See {@link SlaveProgress#metadataLagMs}. */
    long metadataLagMs() {
        return metadataLagMs;
    }

    /**
     * Whether the slave follows at a short, steady distance. Under load it may never be at the end of the log. A slave whose lag
     * still falls delays fewer sends if it joins a moment later, and one whose lag rises may be failing.
     */
    boolean keepsUp(long nowMs) {
        return Math.max(lagMs, nowMs - markMs) <= MAX_JOIN_LAG_MS
                && Math.abs(lagMs - previousLagMs) <= STEADY_WITHIN_MS;
    }

    long behindMs(long nowMs) {
        return nowMs - caughtUpMs;
    }

    long metadataBehindMs(long nowMs) {
        return nowMs - metadataCaughtUpMs;
    }

    /**
     * When the slave should leave the set if nothing more is heard of it.
     *
     * @param forMetadata whether it also leaves for a change of the metadata that it lacks
     */
    long leaveDueMs(AgentSettings settings, boolean forMetadata) {
        if (hasOtherData()) {
            return SharedState.NEVER;
        }
        long dueMs = (forMetadata ? Math.min(caughtUpMs, metadataCaughtUpMs) : caughtUpMs)
                + settings.get(AgentKeys.MAX_CATCH_UP_MS);
        return isConnected() ? dueMs : Math.min(dueMs, gapSinceMs + AgentSettings.HA_CONNECTION_LOSS_GRACE_MS);
    }
}
