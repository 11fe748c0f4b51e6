package io.mqcontroller.agent.health.decide;

import io.mqcontroller.proto.controller.SendCounts;
import io.mqcontroller.shared.broker.Measurements;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides from samples of a broker's counters whether its sends, or its pulls, fail. It counts from a failure on and not over a fixed period, because a
 * producer that waits for each response sends thousands of times less once its sends time out.
 */
public final class SendWindow {
    /** Longer than a failover. With the first send's deadline and a heartbeat, it still takes less than 10 s. */
    private static final long FAILING_AFTER_MS = 4_500;

    private static final long RECOVERED_AFTER_MS = 2_000;
    private static final long RECENT_MS = 10_000;
    private static final long KEPT_MS = 30_000;

    /** @param balance by how many the failures since the sample before outnumber the successes */
    private record Sample(long atMs, SendCounts before, long balance) {
        boolean isBad() {
            return balance > 0;
        }
    }

    private final boolean endsInSilence;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private SendCounts total = SendCounts.getDefaultInstance();
    private int setEpoch;
    private long nowMs;
    private long lastBadMs;
    private boolean ongoing;
    private long ongoingSinceMs;
    private long lastGoodMs = Long.MIN_VALUE;

    /** When the failures began that no success has interrupted. They count however far apart they are. */
    private long unbrokenSinceMs;

    private boolean failing;

    private SendWindow(boolean endsInSilence) {
        this.endsInSilence = endsInSilence;
    }

    /** A failure stands until a send succeeds, because producers may send rarely, or avoid a broker that has failed. */
    public static SendWindow ofSends() {
        return new SendWindow(false);
    }

    /** Consumers retry within seconds, so silence means that they are served or absent. */
    public static SendWindow ofPulls() {
        return new SendWindow(true);
    }

    /** @param setEpoch a new SyncStateSet may have ended the cause, so the verdict then waits for one more failure */
    public void observe(SendCounts counted, int setEpoch, long nowMs) {
        Sample sample = new Sample(nowMs, total, balance(counted) - balance(total));
        if (!counted.equals(total)) {
            samples.addLast(sample);
        }
        samples.removeIf(old -> nowMs - old.atMs() > KEPT_MS);
        boolean succeeded = counted.getAcknowledged() > total.getAcknowledged();
        lastGoodMs = succeeded ? nowMs : lastGoodMs;
        if (setEpoch != this.setEpoch) {
            ongoing = false;
        } else if (sample.isBad()) {
            unbrokenSinceMs = ongoing && lastGoodMs < lastBadMs ? unbrokenSinceMs : nowMs;
            ongoingSinceMs = ongoing ? ongoingSinceMs : nowMs;
            ongoing = true;
            lastBadMs = nowMs;
        } else if (endsInSilence || lastGoodMs >= lastBadMs) {
            ongoing &= nowMs - lastBadMs < (succeeded ? RECOVERED_AFTER_MS : RECENT_MS);
        }
        total = counted;
        this.setEpoch = setEpoch;
        this.nowMs = nowMs;
        failing = ongoing && ((failing && lastGoodMs < lastBadMs) || hasFailedLongEnough());
    }

    public boolean isFailing() {
        return failing;
    }

    private boolean hasFailedLongEnough() {
        return (lastGoodMs < lastBadMs && lastBadMs - unbrokenSinceMs >= FAILING_AFTER_MS)
                || samples.stream()
                        .anyMatch(first ->
                                first.isBad() && lastBadMs - first.atMs() >= FAILING_AFTER_MS && mostFailedFrom(first));
    }

    /** Across a recovery by time as well as by number, or two short outages would count as a long one. */
    private boolean mostFailedFrom(Sample first) {
        int balance = samples.stream()
                .filter(sample -> sample.atMs() >= first.atMs())
                .mapToInt(sample -> Long.signum(sample.balance()))
                .sum();
        return (first.atMs() >= ongoingSinceMs || balance > 0) && balance(total) > balance(first.before());
    }

    private static long balance(SendCounts counts) {
        return Measurements.failed(counts) - counts.getAcknowledged();
    }

    /** Returns the text, or "" once the failure is of no interest. */
    public String ifRelevant(String lastFailure) {
        return failing || Measurements.failed(recent()) > 0 ? lastFailure : "";
    }

    /** The sends of the last 10 s. */
    public SendCounts recent() {
        return samples.stream()
                .filter(sample -> nowMs - sample.atMs() < RECENT_MS)
                .findFirst()
                .map(first -> totalSince(first.before()))
                .orElse(SendCounts.getDefaultInstance());
    }

    private SendCounts totalSince(SendCounts before) {
        return SendCounts.newBuilder()
                .setAcknowledged(total.getAcknowledged() - before.getAcknowledged())
                .setLate(total.getLate() - before.getLate())
                .setRejected(total.getRejected() - before.getRejected())
                .setAbandoned(total.getAbandoned() - before.getAbandoned())
                .setInvalid(total.getInvalid() - before.getInvalid())
                .build();
    }
}
