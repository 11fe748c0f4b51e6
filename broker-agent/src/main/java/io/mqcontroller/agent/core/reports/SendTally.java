package io.mqcontroller.agent.core.reports;

import org.jspecify.annotations.NullMarked;

/** Counts sends by their {@link SendOutcome}. */
@NullMarked
public record SendTally(long acknowledged, long late, long rejected, long abandoned, long invalid) {
    public static final SendTally NONE = new SendTally(0, 0, 0, 0, 0);

    public long failed() {
        return late + rejected + abandoned;
    }

    public boolean mostFailed() {
        return failed() > acknowledged;
    }

    public SendTally since(SendTally before) {
        return new SendTally(
                acknowledged - before.acknowledged,
                late - before.late,
                rejected - before.rejected,
                abandoned - before.abandoned,
                invalid - before.invalid);
    }
}
