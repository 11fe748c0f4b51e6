package io.mqcontroller.agent.core.reports;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** Estimates when a step ends, by how fast its remaining work has shrunk in the last minute. That allows for work that arrives meanwhile. */
@NullMarked
public final class WorkEstimate {
    private static final long WINDOW_MS = 60_000;

    private final Work work;

    /** Oldest first; empty while the step rests. */
    private final Deque<Sample> samples = new ArrayDeque<>();

    private long beganMs;
    private long total;
    private Sample lowest = new Sample(0, 0);

    private record Sample(long atMs, long remaining) {}

    public WorkEstimate(Work work) {
        this.work = work;
    }

    /** Empty unless a notable amount has remained at two samples in a row. */
    public Optional<WorkProgress> sample(long nowMs, long remaining) {
        if (remaining < work.notable()) {
            samples.clear();
            return Optional.empty();
        }
        if (samples.isEmpty()) {
            beganMs = nowMs;
            total = 0;
        }
        total = Math.max(total, remaining);
        if (samples.isEmpty() || remaining < lowest.remaining()) {
            lowest = new Sample(nowMs, remaining);
        }
        Sample oldest = samples.isEmpty() ? new Sample(nowMs, remaining) : samples.getFirst();
        samples.addLast(new Sample(nowMs, remaining));
        if (nowMs - oldest.atMs() >= WINDOW_MS) {
            samples.removeFirst();
        }
        return nowMs == beganMs ? Optional.empty() : Optional.of(progress(oldest, nowMs, remaining));
    }

    private WorkProgress progress(Sample oldest, long nowMs, long remaining) {
        if (work.unit().isEmpty()) {
            return new WorkProgress(work, 0, 0, nowMs - beganMs, OptionalLong.empty(), false);
        }
        long shrunk = oldest.remaining() - remaining;
        long windowMs = nowMs - oldest.atMs();
        OptionalLong remainingMs = shrunk > 0
                ? OptionalLong.of((long) ((double) remaining / (double) shrunk * (double) windowMs))
                : OptionalLong.empty();
        // Not by the speed: a lag that only fluctuates shrinks half of the time.
        boolean stalled = nowMs - lowest.atMs() >= WINDOW_MS;
        return new WorkProgress(work, total - remaining, total, nowMs - beganMs, remainingMs, stalled);
    }
}
