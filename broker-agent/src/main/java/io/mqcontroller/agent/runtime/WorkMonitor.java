package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.core.replica.AgentListener;
import io.mqcontroller.agent.core.reports.Work;
import io.mqcontroller.agent.core.reports.WorkEstimate;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.proto.controller.WorkProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Samples the broker's long steps each second, logs their progress, and keeps it for the controllers. For any thread. */
@NullMarked
public final class WorkMonitor {
    private static final long FIRST_LINE_MS = 5_000;

    /** The pause between two lines grows with the step's duration, up to this. */
    private static final long MAX_LINE_PAUSE_MS = 600_000;

    private final AgentListener log;
    private final List<Step> steps = new CopyOnWriteArrayList<>();
    private volatile List<WorkProgress> progress = List.of();

    public WorkMonitor(AgentListener log) {
        this.log = log;
    }

    /** @param remaining in the step's unit; 0 while it rests. It must not block */
    public void watch(Work work, LongSupplier remaining) {
        steps.add(new Step(work, remaining));
    }

    /** @param afterSample gets each result, and may wait for the network */
    public void start(Consumer<List<WorkProgress>> afterSample) {
        new Job(JobKind.SAMPLE_PROGRESS).repeatAfter(0, () -> {
            sample(Clock.monotonicMs());
            afterSample.accept(progress);
        });
    }

    /** The steps that are under way. */
    public List<WorkProgress> progress() {
        return progress;
    }

    void sample(long nowMs) {
        List<WorkProgress> found = new ArrayList<>();
        steps.forEach(step -> step.sample(nowMs).ifPresent(found::add));
        progress = List.copyOf(found);
    }

    static String describe(WorkProgress step) {
        long total = step.getTotal();
        if (total == 0) {
            return step.getActivity() + " since " + step.getElapsedMs() / 1_000 + " s";
        }
        String amount = step.getUnit().equals("bytes") ? (total >> 20) + " MiB" : total + " " + step.getUnit();
        String outlook =
                step.hasRemainingMs() ? ", about " + Math.ceilDiv(step.getRemainingMs(), 1_000) + " s remain" : "";
        return step.getActivity() + ": " + step.getDone() * 100 / total + "% of " + amount
                + (step.getStalled() ? ", without progress" : outlook);
    }

    private final class Step {
        private final Work work;
        private final LongSupplier remaining;
        private final WorkEstimate estimate;
        private long nextLineMs = FIRST_LINE_MS;
        private long elapsedMs;

        Step(Work work, LongSupplier remaining) {
            this.work = work;
            this.remaining = remaining;
            estimate = new WorkEstimate(work);
        }

        Optional<WorkProgress> sample(long nowMs) {
            Optional<WorkProgress> now = estimate.sample(nowMs, remaining.getAsLong());
            if (now.isPresent()) {
                elapsedMs = now.get().getElapsedMs();
                if (elapsedMs >= nextLineMs) {
                    log.info("the broker is " + describe(now.get()));
                    nextLineMs = elapsedMs + Math.min(MAX_LINE_PAUSE_MS, Math.max(FIRST_LINE_MS, elapsedMs / 2));
                }
            } else if (nextLineMs > FIRST_LINE_MS) {
                log.info("the step " + work + " has ended after " + elapsedMs / 1_000 + " s");
                nextLineMs = FIRST_LINE_MS;
            }
            return now;
        }
    }
}
