package io.mqcontroller.agent.core;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Gives a request its deadline. RocketMQ's Java client has one timeout for all attempts of a send, and closes its connection when that
 * expires. A retry therefore keeps the deadline of its first attempt. The client also retries without a pause, so the broker delays
 * the rejections of later attempts.
 */
@NullMarked
public final class Deadlines {
    /** The default of RocketMQ's producers. */
    public static final long DEFAULT_CLIENT_TIMEOUT_MS = 3_000;

    /** For the network, the client's own threads, and its remaining attempts. */
    static final long MARGIN_MS = 500;

    private static final int MAX_REMEMBERED = 65_536;

    /** A default client makes this many attempts. */
    private static final int UNDELAYED_ATTEMPTS = 3;

    /** It doubles with each attempt. The first three delays together fit into the margin. */
    private static final long FIRST_DELAY_MS = 50;

    private static final int MAX_DOUBLINGS = 4;

    /**
     * Says when the response is due, and whether the attempt arrived within the timeout of an earlier one.
     *
     * @param attempt counts from 1
     */
    public record Deadline(long atMs, boolean ofRetry, long attempt, long arrivedMs) {
        public static Deadline ofFirstAttempt(long arrivedMs, long budgetMs) {
            return new Deadline(arrivedMs + budgetMs, false, 1, arrivedMs);
        }

        /** Immediate rejections would use up a client's retries within milliseconds, and multiply an overload. */
        public long earliestRejectionMs() {
            long doublings = Math.min(MAX_DOUBLINGS, attempt - UNDELAYED_ATTEMPTS - 1);
            return doublings < 0 ? arrivedMs : arrivedMs + (FIRST_DELAY_MS << doublings);
        }
    }

    private record Failure(Deadline deadline, long retriedUntilMs) {}

    private final Map<String, Failure> failures = new LinkedHashMap<>();

    /** How soon to respond to a client with this timeout. */
    public static long budgetMs(long clientTimeoutMs) {
        return clientTimeoutMs - Math.min(MARGIN_MS, clientTimeoutMs / 5);
    }

    /**
     * @param message identifies a message across its attempts; called only while retries are expected
     * @param perAttempt whether the client has this timeout for each attempt
     */
    public Deadline ofSend(Supplier<Optional<String>> message, long clientTimeoutMs, boolean perAttempt, long nowMs) {
        forgetOld(nowMs);
        Failure last =
                failures.isEmpty() ? null : message.get().map(failures::remove).orElse(null);
        long budgetMs = budgetMs(clientTimeoutMs);
        if (last == null || nowMs >= last.retriedUntilMs()) {
            return Deadline.ofFirstAttempt(nowMs, budgetMs);
        }
        // A client that still retries after the assumed timeout has a longer one.
        Deadline before = last.deadline();
        boolean kept = nowMs < before.atMs() + MARGIN_MS;
        return new Deadline(kept && !perAttempt ? before.atMs() : nowMs + budgetMs, kept, before.attempt() + 1, nowMs);
    }

    /** A client retries immediately. The same message after a pause is a new send. */
    public void onFailure(String message, Deadline deadline, long nowMs) {
        failures.put(message, new Failure(deadline, nowMs + MARGIN_MS));
        forgetOld(nowMs);
    }

    private void forgetOld(long nowMs) {
        Iterator<Failure> oldest = failures.values().iterator();
        while (oldest.hasNext() && (oldest.next().retriedUntilMs() <= nowMs || failures.size() > MAX_REMEMBERED)) {
            oldest.remove();
        }
    }
}
