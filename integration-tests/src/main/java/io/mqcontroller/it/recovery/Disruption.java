package io.mqcontroller.it.recovery;

import java.util.Map;

/**
 * Sums up what a producer and a consumer saw from an event on. Without a recovery, the figures are lower bounds.
 *
 * @param pauseMs the longest time without an acknowledgement
 * @param recoveryMs from the event until no send fails, takes over 0.5 s, or finds all callers busy
 * @param lastFailureMs from the event to the end of the last failed send; 0 without one
 * @param failures the number of sends that did not return {@code SEND_OK}, by outcome
 * @param notMade the number of sends that found all callers busy
 * @param opened the producer's new connections to brokers, including the one that follows the new route
 * @param closed the producer's connections to brokers that either side closed
 * @param silentSeconds the whole seconds without an acknowledgement after writes resumed
 * @param delayMs the longest time from acknowledgement to delivery
 */
public record Disruption(
        boolean recovered,
        long pauseMs,
        long recoveryMs,
        long lastFailureMs,
        Map<String, Long> failures,
        long notMade,
        long opened,
        long closed,
        long silentSeconds,
        long delayMs) {

    public long failedSends() {
        return failures.values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public String toString() {
        return "pause " + pauseMs + " ms, " + (recovered ? "recovery " : "NOT RECOVERED after ") + recoveryMs + " ms, "
                + failedSends() + " failed" + (failures.isEmpty() ? "" : " until " + lastFailureMs + " ms") + ", "
                + notMade + " not made, connections +" + opened + " -" + closed + ", " + silentSeconds
                + " s silent, delay "
                + delayMs + " ms";
    }
}
