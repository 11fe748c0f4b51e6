package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * C27: a slave takes a consumer offset, or the progress of a service, only when its log has the messages that it covers. Elected with
 * anything more, the slave would skip messages. The content is not compared in a group where a broker without an agent has gone by a
 * wrong epoch file.
 */
@NullMarked
public final class OffsetsFollowTheLog implements Invariant {
    private final SortedSet<GroupKey> diverged = new TreeSet<>();

    @Override
    public void onEpochMistaken(Broker broker) {
        diverged.add(broker.group());
    }

    @Override
    public void onOffsetTaken(Broker slave, long offset) {
        if (offset > slave.logSize()) {
            throw new InvariantViolation(
                    getClass(), slave.name() + " takes the offset " + offset + " with a log of " + slave.logSize());
        }
    }

    @Override
    public void onProgressTaken(Broker slave, int offset, long message) {
        if (!slave.holds(offset, message) && !diverged.contains(slave.group())) {
            throw new InvariantViolation(
                    getClass(),
                    slave.name() + " takes a progress that covers message " + message + " at " + offset
                            + ", which it lacks");
        }
    }
}
