package io.mqcontroller.it.delivery;

import java.util.List;
import java.util.Map;

/**
 * Says what the application saw of one event.
 *
 * @param pauseMs the longest time without the acknowledgement of a plain synchronous send
 * @param delaysMs the longest of each delay; absent if no such message was delivered
 */
public record EventReport(
        EventWindow event, int sends, long pauseMs, Map<Delay, Long> delaysMs, List<Violation> violations) {
    /** Counts the messages that failed a check, each once however many consumers were affected. */
    public long count(Check check) {
        return violations.stream()
                .filter(violation -> violation.check() == check)
                .map(Violation::key)
                .distinct()
                .count();
    }
}
