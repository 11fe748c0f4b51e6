package io.mqcontroller.agent.core;

/**
 * Tracks failed role switches, and derives from them whether this replica is unfit and whether it declines elections.
 *
 * <p>The back-off lives in the agent, so that it survives a change of the leader. Only a promotion can show that promotions work
 * again. A replica whose promotion has failed therefore becomes fit by time alone, and waits longer after each failure.
 */
final class SwitchFailures {
    /** Failures in a row after which a switch counts as failing, and no longer as a single mishap. */
    static final int LIMIT = 3;

    private static final long MIN_BACKOFF_MS = 1_000;
    private static final long MAX_BACKOFF_MS = 30_000;
    private static final long MIN_UNFIT_MS = 30_000;
    private static final long MAX_UNFIT_MS = 600_000;
    private static final int MAX_DOUBLINGS = 10;

    /** An exception's text has any length, and a heartbeat has a limit. */
    private static final int MAX_CAUSE_LENGTH = 200;

    private int failuresInARow;
    private String cause = "";
    private int failedPromotions;
    private String promotionCause = "";
    private long backoffUntilMs = SharedState.NEVER;
    private long unfitUntilMs = SharedState.NEVER;

    /** Doubles {@code minMs} for each failure after the first, up to {@code maxMs}. */
    static long delayMs(int failures, long minMs, long maxMs) {
        return Math.min(maxMs, minMs << Math.min(MAX_DOUBLINGS, failures - 1));
    }

    void onFailed(boolean toMaster, String reason) {
        failuresInARow = Math.min(LIMIT, failuresInARow + 1);
        cause = "its switch to " + (toMaster ? "master" : "slave") + " failed: "
                + reason.substring(0, Math.min(MAX_CAUSE_LENGTH, reason.length()));
    }

    /** A switch that hangs can't be retried, so its one failure is enough. */
    void onHung(boolean toMaster, String reason) {
        onFailed(toMaster, reason);
        failuresInARow = LIMIT;
    }

    /** The replica gives the master's role back because of the last failure. */
    void onPromotionFailed(long nowMs) {
        failedPromotions++;
        promotionCause = cause;
        backoffUntilMs = nowMs + delayMs(failedPromotions, MIN_BACKOFF_MS, MAX_BACKOFF_MS);
        unfitUntilMs = nowMs + delayMs(failedPromotions, MIN_UNFIT_MS, MAX_UNFIT_MS);
    }

    void onSucceeded(boolean toMaster) {
        failuresInARow = 0;
        if (toMaster) {
            failedPromotions = 0;
            backoffUntilMs = SharedState.NEVER;
            unfitUntilMs = SharedState.NEVER;
        }
    }

    /** Whether the replica must not be elected now, even as the only candidate. */
    boolean backsOff(long nowMs) {
        return nowMs < backoffUntilMs;
    }

    /** Why the replica should be elected only as a last resort; empty if its switches give no reason. */
    String unfit(long nowMs) {
        if (failuresInARow >= LIMIT) {
            return cause;
        }
        return nowMs < unfitUntilMs ? promotionCause : "";
    }
}
