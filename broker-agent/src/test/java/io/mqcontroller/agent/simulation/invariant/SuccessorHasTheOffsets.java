package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import org.jspecify.annotations.NullMarked;

/** The slave to which a master hands over has the consumer offsets as they were when the writes paused, if the master hears it. */
@NullMarked
public final class SuccessorHasTheOffsets implements Invariant {
    @Override
    public void onOffsetHandedOver(Broker successor, long offset) {
        if (successor.consumerOffset() < offset) {
            throw new InvariantViolation(
                    getClass(),
                    successor.name() + " is the successor with the consumer offset " + successor.consumerOffset()
                            + " instead of " + offset);
        }
    }
}
