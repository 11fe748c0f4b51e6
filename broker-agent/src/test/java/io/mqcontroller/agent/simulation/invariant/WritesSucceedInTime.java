package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.agent.core.AgentStatus;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SortedSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Checks that a broker acknowledges every write within a limit and in the order of arrival, from the start of its promotion on. */
@NullMarked
public final class WritesSucceedInTime implements Invariant {
    private record Write(long message, long arrivedMs) {}

    private final Broker master;
    private final long limitMs;
    private final LongSupplier nowMs;
    private final Deque<Write> open = new ArrayDeque<>();
    private boolean promoted;

    public WritesSucceedInTime(Broker master, long limitMs, LongSupplier nowMs) {
        this.master = master;
        this.limitMs = limitMs;
        this.nowMs = nowMs;
        promoted = master.isMaster();
    }

    @Override
    public void onPromotionBegun(Broker broker) {
        promoted |= broker.equals(master);
    }

    @Override
    public void onWrite(Broker broker, long message) {
        if (promoted && broker.equals(master)) {
            open.add(new Write(message, nowMs.getAsLong()));
        }
    }

    @Override
    public void onAcknowledged(Broker broker, int offset, long message, AckRule rule, SortedSet<Long> acking) {
        if (open.stream().anyMatch(write -> write.message == message)) {
            long oldest = open.remove().message;
            if (oldest != message) {
                throw new InvariantViolation(
                        getClass(),
                        master.name() + " acknowledges message " + message + ", but not the earlier " + oldest);
            }
        }
    }

    @Override
    public void afterStep(Broker broker, AgentStatus status) {
        Write oldest = open.peek();
        if (oldest != null && nowMs.getAsLong() - oldest.arrivedMs > limitMs) {
            throw new InvariantViolation(
                    getClass(), master.name() + " has not acknowledged " + oldest + " within " + limitMs + " ms");
        }
    }
}
