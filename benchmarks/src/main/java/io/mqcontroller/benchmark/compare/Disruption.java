package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.history.Receptions;
import io.mqcontroller.it.history.Send;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sums up what the producer and the consumer saw during a period.
 *
 * @param pauseMs the longest gap between two acknowledgements
 * @param delayMs the longest time from acknowledgement to delivery
 * @param failures the number of sends that did not return {@code SEND_OK}, by outcome
 */
record Disruption(long pauseMs, long delayMs, Map<String, Long> failures) {
    private static final int OUTCOME_LENGTH = 90;

    /** Counts the sends that ended after this time, which includes those that were in flight then. Of the crowd, only failures count. */
    static Disruption since(long wallMs, List<Send> sends, Receptions received, List<Send> crowd) {
        return new Disruption(
                Send.longestSilenceMs(sends, wallMs),
                received.longestDelayMs(sends, wallMs),
                Stream.concat(sends.stream(), crowd.stream())
                        .filter(send -> send.endMs() >= wallMs && !send.isAcknowledged())
                        .map(send -> send.detail()
                                .substring(
                                        0,
                                        Math.min(OUTCOME_LENGTH, send.detail().length())))
                        .collect(Collectors.groupingBy(outcome -> outcome, TreeMap::new, Collectors.counting())));
    }

    long failedSends() {
        return failures.values().stream().mapToLong(Long::longValue).sum();
    }

    @Override
    public String toString() {
        return "pause " + pauseMs + " ms, delay " + delayMs + " ms, " + failedSends() + " failed"
                + (failures.isEmpty() ? "" : " " + failures);
    }
}
