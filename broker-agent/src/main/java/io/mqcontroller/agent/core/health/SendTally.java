package io.mqcontroller.agent.core.health;

/** Counts sends by their {@link SendOutcome}. */
public record SendTally(long acknowledged, long late, long rejected, long abandoned, long invalid) {
    public static final SendTally NONE = new SendTally(0, 0, 0, 0, 0);

    public long failed() {
        return late + rejected + abandoned;
    }

    boolean mostFailed() {
        return failed() > acknowledged;
    }

    SendTally since(SendTally before) {
        return new SendTally(
                acknowledged - before.acknowledged,
                late - before.late,
                rejected - before.rejected,
                abandoned - before.abandoned,
                invalid - before.invalid);
    }
}
