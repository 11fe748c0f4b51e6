package io.mqcontroller.agent.core.health;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides from samples of a broker's counters whether its sends fail. It counts from a failure on and not over a fixed period, because a
 * producer that waits for each response sends thousands of times less once its sends time out.
 */
public final class SendWindow {
    /** Longer than a failover. With the first send's deadline and a heartbeat, it still takes less than 10 s. */
    private static final long FAILING_AFTER_MS = 4_500;

    private static final long RECOVERED_AFTER_MS = 2_000;
    private static final long RECENT_MS = 10_000;
    private static final long KEPT_MS = 30_000;

    private record Sample(long atMs, SendTally before, SendTally after) {
        boolean isBad() {
            return after.since(before).mostFailed();
        }
    }

    private final Deque<Sample> samples = new ArrayDeque<>();
    private SendTally total = SendTally.NONE;
    private int setEpoch;
    private long nowMs;
    private long lastBadMs;
    private boolean ongoing;
    private long ongoingSinceMs;

    /** @param setEpoch a new SyncStateSet may have ended the cause, so the verdict then waits for one more failure */
    public void observe(SendTally counted, int setEpoch, long nowMs) {
        Sample sample = new Sample(nowMs, total, counted);
        if (!counted.equals(total)) {
            samples.addLast(sample);
        }
        samples.removeIf(old -> nowMs - old.atMs() > KEPT_MS);
        if (setEpoch != this.setEpoch) {
            ongoing = false;
        } else if (sample.isBad()) {
            ongoingSinceMs = ongoing ? ongoingSinceMs : nowMs;
            ongoing = true;
            lastBadMs = nowMs;
        } else if (nowMs - lastBadMs
                >= (counted.acknowledged() > total.acknowledged() ? RECOVERED_AFTER_MS : RECENT_MS)) {
            ongoing = false;
        }
        total = counted;
        this.setEpoch = setEpoch;
        this.nowMs = nowMs;
    }

    public boolean isFailing() {
        return ongoing
                && samples.stream()
                        .anyMatch(first ->
                                first.isBad() && lastBadMs - first.atMs() >= FAILING_AFTER_MS && mostFailedFrom(first));
    }

    /** Across a recovery by time as well as by number, or two short outages would count as a long one. */
    private boolean mostFailedFrom(Sample first) {
        int balance = samples.stream()
                .filter(sample -> sample.atMs() >= first.atMs())
                .map(sample -> sample.after().since(sample.before()))
                .mapToInt(sends -> Long.signum(sends.failed() - sends.acknowledged()))
                .sum();
        return (first.atMs() >= ongoingSinceMs || balance > 0)
                && total.since(first.before()).mostFailed();
    }

    /** The sends of the last 10 s. */
    public SendTally recent() {
        return samples.stream()
                .filter(sample -> nowMs - sample.atMs() < RECENT_MS)
                .findFirst()
                .map(first -> total.since(first.before()))
                .orElse(SendTally.NONE);
    }
}
