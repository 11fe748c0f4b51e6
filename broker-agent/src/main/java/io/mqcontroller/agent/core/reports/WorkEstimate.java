package io.mqcontroller.agent.core.reports;

import io.mqcontroller.proto.controller.WorkProgress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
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
        WorkProgress.Builder progress = WorkProgress.newBuilder()
                .setCode(work.name())
                .setActivity(work.activity())
                .setUnit(work.unit())
                .setCatchesUp(work.catchesUp())
                .setElapsedMs(nowMs - beganMs);
        if (work.unit().isEmpty()) {
            return progress.build();
        }
        long shrunk = oldest.remaining() - remaining;
        if (shrunk > 0) {
            progress.setRemainingMs((long) ((double) remaining / (double) shrunk * (double) (nowMs - oldest.atMs())));
        }
        return progress.setDone(total - remaining)
                .setTotal(total)
                // Not by the speed: a lag that only fluctuates shrinks half of the time.
                .setStalled(nowMs - lowest.atMs() >= WINDOW_MS)
                .build();
    }
}
