package io.mqcontroller.mqctl.roll;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which targets a roll restarts together. It is pure, and has no rule of its own about safety: it proposes each waiting target
 * in turn, and a step consists of those whose drain the leader has accepted.
 *
 * <p>The caller answers each {@link #candidate()} with {@link #accepted()} or {@link #rejected()}. When no candidate is left, it restarts
 * the {@link #step()} and calls {@link #completeStep()}, or calls {@link #retry()} if the step is empty.
 */
@NullMarked
public final class RollPlan<T> {
    private final int parallel;
    private final List<T> waiting;
    private final List<T> step;

    /** The number of waiting targets, from the first one on, that cannot join this step. */
    private int passedOver;

    /**
     * @param targets all that are not done, in the preferred order
     * @param unfinished the step at which an earlier run stopped. It comes first and alone, because its targets may be down.
     * @param parallel the most targets in one step
     */
    public RollPlan(List<T> targets, List<T> unfinished, int parallel) {
        if (parallel < 1) {
            throw new IllegalArgumentException("parallel is " + parallel);
        }
        this.parallel = parallel;
        step = new ArrayList<>(unfinished);
        waiting = new ArrayList<>(targets);
        waiting.removeAll(unfinished);
        passedOver = unfinished.isEmpty() ? 0 : waiting.size();
    }

    public boolean isFinished() {
        return waiting.isEmpty() && step.isEmpty();
    }

    /** The target to drain next; empty if the step is full, or if all waiting targets were rejected. */
    public Optional<T> candidate() {
        return step.size() < parallel && passedOver < waiting.size()
                ? Optional.of(waiting.get(passedOver))
                : Optional.empty();
    }

    public void accepted() {
        step.add(waiting.remove(passedOver));
    }

    public void rejected() {
        passedOver++;
    }

    /** Proposes the rejected targets again. */
    public void retry() {
        passedOver = 0;
    }

    public List<T> step() {
        return List.copyOf(step);
    }

    /** The number of targets that come after this step. */
    public int waiting() {
        return waiting.size();
    }

    public void completeStep() {
        step.clear();
        retry();
    }
}
