package io.mqcontroller.agent.core;

/** Measures how late the leader answers, and derives the timeout of requests from it. */
final class LeaderLatency {
    /** A leader that was frozen once must not be waited for without end the next time. */
    private static final long MAX_TIMEOUT_MS = 10_000;

    private static final long SHORT_TIMEOUT_MS = 200;

    private static final long REPORT_EVERY_MS = 600_000;

    private final SharedState shared;
    private long roundTripMs;
    /** The present controller has greeted since the master stopped answering, so it was not lost with it. */
    private boolean outlivedMaster;

    private long reportDueMs = SharedState.NEVER;

    LeaderLatency(SharedState shared) {
        this.shared = shared;
    }

    /** Takes in the greeting for a connection that was dialed at this time. It bounds the latency until a heartbeat is answered. */
    void onGreeted(long dialedMs) {
        roundTripMs = shared.nowMs - dialedMs;
        outlivedMaster = shared.unansweredProbes > 0;
    }

    /** Takes in the answer to a request that was sent at this time. */
    void onRoundTrip(long sentMs) {
        roundTripMs = shared.nowMs - sentMs;
        outlivedMaster &= shared.unansweredProbes > 0;
        if (roundTripMs > AgentSettings.REQUEST_TIMEOUT_MS && shared.nowMs >= reportDueMs) {
            reportDueMs = shared.nowMs + REPORT_EVERY_MS;
            shared.actions.note(
                    AgentAction.Note.Kind.PROBLEM,
                    "the leader of the controllers responded after " + roundTripMs
                            + " ms; a lease counts from the request, so if"
                            + " this latency is normal, raise masterLeaseMillis to three times as much on controllers and brokers");
        }
    }

    /**
     * For how long the leader may answer nothing while a request waits. The machine of a master that does not answer probes may have run
     * the leader too. A slave has no lease to lose by searching early, and returns to a leader that was only slow.
     */
    long timeoutMs() {
        long usualMs = Math.max(AgentSettings.REQUEST_TIMEOUT_MS, Math.min(MAX_TIMEOUT_MS, roundTripMs * 3 / 2));
        return shared.unansweredProbes > 0 && !outlivedMaster
                ? Math.clamp(3 * roundTripMs, SHORT_TIMEOUT_MS, usualMs)
                : usualMs;
    }
}
