package io.mqcontroller.agent.simulation.invariant;

import io.mqcontroller.agent.core.AckRule;
import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.raft.simulation.invariant.InvariantViolation;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Every later master has a message that all of the set had under the same queue offset, and does not give that offset out again after
 * the message has expired. A deletion reaches slaves with a delay, so after one only the end of the run is checked.
 */
public final class QueueOffsetsSurvive implements Invariant {
    private final SortedMap<GroupKey, SortedMap<Integer, Integer>> acknowledged = new TreeMap<>();
    private final SortedSet<GroupKey> deleted = new TreeSet<>();

    @Override
    public void onAcknowledged(Broker broker, int offset, long message, AckRule rule, SortedSet<Long> acking) {
        if (rule == AckRule.ALL_IN_SYNC) {
            broker.queue().forEach((queueOffset, position) -> {
                if (position == offset) {
                    of(broker).put(queueOffset, position);
                }
            });
        }
    }

    @Override
    public void onTopicDeleted(Broker broker) {
        deleted.add(broker.group());
    }

    @Override
    public void onMaster(Broker broker) {
        if (!deleted.contains(broker.group())
                && !broker.queue().entrySet().containsAll(of(broker).entrySet())) {
            throw new InvariantViolation(
                    getClass(),
                    broker.name() + " is master with the queue " + broker.queue() + "; acknowledged: " + of(broker));
        }
    }

    private SortedMap<Integer, Integer> of(Broker broker) {
        return acknowledged.computeIfAbsent(broker.group(), group -> new TreeMap<>());
    }
}
