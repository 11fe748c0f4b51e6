package io.mqcontroller.agent.core.reports;

import java.util.Objects;
import java.util.Optional;

/**
 * The progress and the results of comparing a replica's log with its master's.
 *
 * @param totalBytes of the pass that is under way, or was the last
 * @param wholePassMsAgo since the whole log was compared; empty: not since the agent started
 * @param differences places that differed, and {@code repairedBytes} that were copied again, since the agent started
 * @param differenceMsAgo since the last one was found; empty: there was none
 * @param damage what is damaged, or was last, for people; or ""
 * @param order the newest order that was carried out; 0: none
 */
public record LogComparison(
        State state,
        long totalBytes,
        long comparedBytes,
        Optional<Long> wholePassMsAgo,
        long differences,
        long repairedBytes,
        Optional<Long> differenceMsAgo,
        String damage,
        long order) {
    /** The state of the log. */
    public enum State {
        /** There is no other log to compare it with. */
        ALONE,
        COMPARED,
        /** The log is damaged. */
        DAMAGED
    }

    public LogComparison {
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(wholePassMsAgo, "wholePassMsAgo");
        Objects.requireNonNull(differenceMsAgo, "differenceMsAgo");
        Objects.requireNonNull(damage, "damage");
    }
}
