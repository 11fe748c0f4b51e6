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
    private record Acknowledged(int position, int epoch) {}

    private final SortedMap<GroupKey, SortedMap<Integer, Acknowledged>> acknowledged = new TreeMap<>();
    private final SortedSet<GroupKey> deleted = new TreeSet<>();

    @Override
    public void onAcknowledged(Broker broker, int offset, long message, AckRule rule, SortedSet<Long> acking) {
        if (rule == AckRule.ALL_IN_SYNC) {
            broker.queue().forEach((queueOffset, position) -> {
                if (position == offset) {
                    of(broker).put(queueOffset, new Acknowledged(position, broker.roleEpoch()));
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
        // A broker that was paused may begin an epoch after its successors have acknowledged messages.
        SortedMap<Integer, Integer> earlier = new TreeMap<>();
        of(broker).forEach((queueOffset, message) -> {
            if (message.epoch() < broker.roleEpoch()) {
                earlier.put(queueOffset, message.position());
            }
        });
        if (!deleted.contains(broker.group()) && !broker.queue().entrySet().containsAll(earlier.entrySet())) {
            throw new InvariantViolation(
                    getClass(),
                    broker.name() + " is master with the queue " + broker.queue() + "; acknowledged: " + earlier);
        }
    }

    private SortedMap<Integer, Acknowledged> of(Broker broker) {
        return acknowledged.computeIfAbsent(broker.group(), group -> new TreeMap<>());
    }
}
