package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.List;
import java.util.SortedSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Checks that one of the given brokers acknowledges a write within a limit from now. */
@NullMarked
public final class WritesResume implements Invariant {
    private final List<String> candidates;
    private final LongSupplier nowMs;
    private long deadlineMs;

    public WritesResume(List<? extends Broker> candidates, long limitMs, LongSupplier nowMs) {
        this.candidates = candidates.stream().map(Broker::name).toList();
        this.nowMs = nowMs;
        deadlineMs = nowMs.getAsLong() + limitMs;
    }

    @Override
    public void onAcknowledged(Broker broker, int offset, long message, AckRule rule, SortedSet<Long> acking) {
        if (candidates.contains(broker.name())) {
            deadlineMs = Long.MAX_VALUE;
        }
    }

    @Override
    public void afterStep(Broker broker, AgentStatus status) {
        if (nowMs.getAsLong() > deadlineMs) {
            throw new InvariantViolation(
                    getClass(), "none of " + candidates + " has acknowledged a write by " + deadlineMs + " ms");
        }
    }
}
