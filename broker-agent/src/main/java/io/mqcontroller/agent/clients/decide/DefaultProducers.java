package io.mqcontroller.agent.clients.decide;

import io.mqcontroller.agent.core.Deadlines;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the producer groups that have kept RocketMQ's default timeout, although {@code producerTimeoutMillis} promises a longer one for
 * all groups. Such a client closes its connection when a send has waited for 3 s, and would do so again and again in a long pause.
 */
@NullMarked
public final class DefaultProducers {
    /** A patient producer that exits at just that moment looks the same, so the verdict expires. */
    static final long REMEMBERED_MS = 600_000;

    /** How much the broker's view of a timeout can differ from the client's. */
    static final long TOLERANCE_MS = 400;

    private static final int MAX_GROUPS = 1_024;

    private record Verdict(boolean hasDefault, long atMs) {}

    private final Map<String, Verdict> verdicts = new LinkedHashMap<>();

    /** Takes each send that was unanswered when its connection closed, in any order. */
    public void onAbandoned(String group, long waitedMs, long nowMs) {
        long excessMs = waitedMs - Deadlines.DEFAULT_CLIENT_TIMEOUT_MS;
        Verdict last = verdicts.get(group);
        boolean justWaitedLonger = last != null && !last.hasDefault() && nowMs - last.atMs() <= TOLERANCE_MS;
        if (excessMs > TOLERANCE_MS || (excessMs >= -TOLERANCE_MS && !justWaitedLonger)) {
            verdicts.remove(group);
            verdicts.put(group, new Verdict(excessMs <= TOLERANCE_MS, nowMs));
        }
        if (verdicts.size() > MAX_GROUPS) {
            verdicts.remove(verdicts.keySet().iterator().next());
        }
    }

    public boolean contains(String group, long nowMs) {
        Verdict last = verdicts.get(group);
        return last != null && last.hasDefault() && nowMs - last.atMs() < REMEMBERED_MS;
    }
}
