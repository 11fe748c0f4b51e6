package io.mqcontroller.agent.core;

import java.util.stream.Collectors;

/**
 * Reports that the leader of the controllers can't be found: soon, because the cause is mostly a wrong address, and then
 * seldom.
 */
final class LeaderAbsence implements AgentTask {
    private static final long FIRST_AFTER_MS = 5_000;
    private static final long AGAIN_AFTER_MS = 600_000;

    private final SharedState shared;
    private final LeaderSearch search;
    /** {@link Long#MAX_VALUE}: the leader is there. */
    private long sinceMs = Long.MAX_VALUE;

    private long dueMs = Long.MAX_VALUE;
    private String reported = "";

    LeaderAbsence(SharedState shared, LeaderSearch search) {
        this.shared = shared;
        this.search = search;
    }

    @Override
    public long dueMs() {
        return dueMs;
    }

    @Override
    public void advance() {
        if (search.isWithLeader() || shared.state == AgentState.REFUSED) {
            found();
        } else if (sinceMs == Long.MAX_VALUE) {
            sinceMs = shared.nowMs;
            dueMs = sinceMs + FIRST_AFTER_MS;
        } else if (shared.nowMs >= dueMs) {
            dueMs = shared.nowMs + AGAIN_AFTER_MS;
            reported = "no leader of the controllers found for " + (shared.nowMs - sinceMs) / 1_000 + " s: "
                    + outcomes() + "; check controllerAddr, and that a majority of the controllers is running";
            shared.complain(reported);
        }
    }

    private void found() {
        if (!reported.isEmpty() && shared.problem.equals(reported)) {
            shared.complain("");
        }
        reported = "";
        sinceMs = Long.MAX_VALUE;
        dueMs = Long.MAX_VALUE;
    }

    private String outcomes() {
        if (!search.hasAddresses()) {
            return "controllerAddr resolves to no address";
        }
        return search.outcomes().isEmpty()
                ? "no controller has responded as the leader"
                : search.outcomes().entrySet().stream()
                        .map(tried -> tried.getKey() + " " + tried.getValue())
                        .collect(Collectors.joining(", "));
    }
}
