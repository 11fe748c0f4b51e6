package io.mqcontroller.it.scenario.lifecycles;

import io.mqcontroller.it.history.QueueReading;
import io.mqcontroller.it.history.QueueReading.Delivery;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Records what the clients of one queue were told since its topic was created, and judges readings of the queue by that. Pure. */
final class QueueHistory {
    private final Topic topic;
    /** The keys that may be delivered, acknowledged or not. */
    private final Set<String> sent = new TreeSet<>();
    /** The delayed messages, which the broker may deliver more than once, even to a later topic of the same name. */
    private final Set<String> repeatable = new TreeSet<>();
    /** The acknowledged keys whose offsets only a delivery will tell. */
    private final Set<String> pending = new LinkedHashSet<>();
    /** Each offset that an acknowledgement or a master has assigned. */
    private final NavigableMap<Long, String> assigned = new TreeMap<>();
    /** The offsets at which a message or a batch begins in the commit log's remaining files. */
    private final List<Long> resetTargets = new ArrayList<>();

    private final List<String> reusedOffsets = new ArrayList<>();
    private long firstUnexpired;
    private long committed;

    QueueHistory(Topic topic) {
        this.topic = topic;
    }

    /** The history of a topic that is created under the name of this deleted one. */
    QueueHistory succeededBy(Topic next) {
        QueueHistory history = new QueueHistory(next);
        history.repeatable.addAll(repeatable);
        return history;
    }

    Topic topic() {
        return topic;
    }

    long committed() {
        return committed;
    }

    void onSend(List<String> keys) {
        sent.addAll(keys);
        if (topic.type().isDeliveredLater()) {
            repeatable.addAll(keys);
        }
    }

    /** @param offset of the first key, as the acknowledgement names it */
    void onAcknowledgement(List<String> keys, long offset) {
        if (!topic.type().acknowledgesOffset()) {
            pending.addAll(keys);
            return;
        }
        if (offset < end()) {
            reusedOffsets.add(
                    keys + " acknowledged under offset " + offset + ", although the queue had reached " + end());
        }
        resetTargets.add(offset);
        for (int i = 0; i < keys.size(); i++) {
            assigned.put(offset + i, keys.get(i));
        }
    }

    /** These messages are truncated and resent, so they must be delivered, but under other offsets. */
    void onUnreplicatedAcknowledgement(List<String> keys) {
        pending.addAll(keys);
    }

    /** Fixes the offsets that a master has shown. Those of a reading with violations prove nothing. */
    void onCorrectReading(QueueReading reading) {
        for (Delivery delivery : reading.deliveries()) {
            pending.remove(delivery.key());
            if (assigned.put(delivery.offset(), delivery.key()) == null
                    && !topic.type().acknowledgesOffset()) {
                resetTargets.add(delivery.offset());
            }
        }
    }

    /** After a commit or a reset. */
    void onCommit(long offset) {
        committed = offset;
    }

    /** All messages so far have left the commit log. A compacted topic keeps them in a log of its own. */
    void onExpiry() {
        resetTargets.clear();
        if (topic.type() != Topic.Type.COMPACTED) {
            firstUnexpired = end();
        }
    }

    /** An offset that RocketMQ accepts for a reset. */
    long resetTarget(int choice) {
        return resetTargets.isEmpty() ? end() : resetTargets.get(choice % resetTargets.size());
    }

    List<Delivery> unexpired(QueueReading reading) {
        return reading.deliveries().stream()
                .filter(delivery -> delivery.offset() >= firstUnexpired)
                .toList();
    }

    private long end() {
        return assigned.isEmpty() ? 0 : assigned.lastKey() + 1;
    }

    /**
     * What is wrong with a reading; empty if nothing is.
     *
     * @param from the committed offset that the broker has, at which the reading began
     */
    List<String> violations(long from, QueueReading reading) {
        List<String> found = new ArrayList<>(reusedOffsets);
        if (from != committed) {
            found.add("the committed offset is " + from + " instead of " + committed);
        }
        if (reading.end() < end()) {
            found.add("the queue ends at " + reading.end() + " instead of " + end());
        }
        Set<String> missing = new LinkedHashSet<>(pending);
        NavigableMap<Long, String> due = new TreeMap<>(assigned.tailMap(Math.max(committed, firstUnexpired)));
        List<Delivery> unexpected = new ArrayList<>();
        for (Delivery delivery : reading.deliveries()) {
            if (isPossible(delivery)) {
                missing.remove(delivery.key());
                due.remove(delivery.offset());
            } else {
                unexpected.add(delivery);
            }
        }
        missing.addAll(due.values());
        if (!missing.isEmpty()) {
            found.add("not delivered: " + missing);
        }
        if (!unexpected.isEmpty()) {
            found.add("consumed before, deleted, or under another offset: " + unexpected);
        }
        return found.stream().map(text -> topic + ": " + text).toList();
    }

    private boolean isPossible(Delivery delivery) {
        if (delivery.offset() < committed) {
            return false;
        }
        String known = assigned.get(delivery.offset());
        if (known != null) {
            return known.equals(delivery.key());
        }
        return repeatable.contains(delivery.key())
                || (sent.contains(delivery.key()) && !assigned.containsValue(delivery.key()));
    }
}
