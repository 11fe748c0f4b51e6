package io.mqcontroller.agent.simulation;

import io.mqcontroller.agent.core.WriteAdmission;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;

/** Simulates the queue before a broker's append. The production {@link WriteAdmission} decides how long a write waits in it. */
@NullMarked
final class HeldSends {
    private static final long POLL_US = 10_000;

    private record Send(long message, long arrivedMs) {}

    private final SimBroker broker;
    private final WriteAdmission admission = new WriteAdmission();
    private final Deque<Send> queue = new ArrayDeque<>();
    private boolean polling;

    HeldSends(SimBroker broker) {
        this.broker = broker;
    }

    WriteAdmission admission() {
        return admission;
    }

    void submit(long message) {
        broker.simulation.invariants().onWrite(broker, message);
        if (broker.simulation.mutant().overtakesHeldWrites() && broker.writes().isWritable()) {
            broker.writes().append(message);
            return;
        }
        queue.add(new Send(message, broker.nowMs()));
        release();
        if (!queue.isEmpty()) {
            broker.simulation.count(Counter.WRITES_HELD);
        }
    }

    private void release() {
        while (!queue.isEmpty()) {
            if (broker.writes().isWritable()) {
                broker.writes().append(queue.remove().message);
            } else if (broker.simulation.mutant().holds(broker, admission, queue.element().arrivedMs)) {
                broker.simulation.invariants().onWritesHeld(broker);
                releaseLater();
                return;
            } else {
                queue.remove();
                broker.simulation.count(Counter.WRITES_REFUSED);
            }
        }
    }

    private void releaseLater() {
        if (!polling) {
            polling = true;
            broker.after(POLL_US, () -> {
                polling = false;
                release();
            });
        }
    }
}
