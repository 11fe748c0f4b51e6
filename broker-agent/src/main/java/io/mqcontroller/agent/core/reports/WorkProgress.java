package io.mqcontroller.agent.core.reports;

import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * Tells how far a step has come.
 *
 * @param total the most that has remained, or 0 if the step has no measure
 * @param stalled what remains has reached no new low for a minute
 */
@NullMarked
public record WorkProgress(
        Work work, long done, long total, long elapsedMs, OptionalLong remainingMs, boolean stalled) {
    /** For the broker's log. */
    public String describe() {
        if (total == 0) {
            return work.activity() + " since " + elapsedMs / 1_000 + " s";
        }
        String amount = work.unit().equals("bytes") ? (total >> 20) + " MiB" : total + " " + work.unit();
        String outlook =
                remainingMs.isPresent() ? ", about " + (remainingMs.getAsLong() + 999) / 1_000 + " s remain" : "";
        return work.activity() + ": " + done * 100 / total + "% of " + amount
                + (stalled ? ", without progress" : outlook);
    }
}
