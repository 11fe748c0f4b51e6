package io.mqcontroller.agent.core.admission;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Gives a request its deadline. RocketMQ's Java client has one timeout for all attempts of a send, and closes its connection when that
 * expires. A retry therefore keeps the deadline of its first attempt.
 */
public final class Deadlines {
    /** The default of RocketMQ's producers. */
    public static final long DEFAULT_CLIENT_TIMEOUT_MS = 3_000;

    /** For the network, the client's own threads, and its remaining attempts. */
    static final long MARGIN_MS = 500;

    private static final int MAX_REMEMBERED = 65_536;

    /** Says when the response is due, and whether that is the time of an earlier attempt. */
    public record Deadline(long atMs, boolean ofRetry) {}

    private record Failure(long deadlineMs, long retriedUntilMs) {}

    private final Map<String, Failure> failures = new LinkedHashMap<>();

    /** How soon to respond to a client with this timeout. */
    public static long budgetMs(long clientTimeoutMs) {
        return clientTimeoutMs - Math.min(MARGIN_MS, clientTimeoutMs / 5);
    }

    /** @param message identifies a message across its attempts; called only while retries are expected */
    public Deadline ofSend(Supplier<Optional<String>> message, long clientTimeoutMs, long nowMs) {
        forgetOld(nowMs);
        Failure last =
                failures.isEmpty() ? null : message.get().map(failures::remove).orElse(null);
        return last != null && nowMs < last.retriedUntilMs() ? new Deadline(last.deadlineMs(), true) : new Deadline(nowMs + budgetMs(clientTimeoutMs), false);
    }

    

    /** A client retries immediately. The same message after a pause, or after the client's timeout, is a new send. */
    public void onFailure(String message, long deadlineMs, long nowMs) {
        failures.put(message, new Failure(deadlineMs, Math.min(nowMs, deadlineMs) + MARGIN_MS));
        forgetOld(nowMs);
    }

    private void forgetOld(long nowMs) {
        Iterator<Failure> oldest = failures.values().iterator();
        while (oldest.hasNext() && (oldest.next().retriedUntilMs() <= nowMs || failures.size() > MAX_REMEMBERED)) {
            oldest.remove();
        }
    }
}
