package io.mqcontroller.it.history;

import io.mqcontroller.it.history.QueueReading.Delivery;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records what the clients of one queue were told since its topic was created. Unlike a {@link History}, it is written by a test that makes
 * one call at a time, so it knows each offset, commit and expiry.
 */
public final class QueueHistory {
    private final String name;
    private final QueueType type;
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

    public QueueHistory(String name, QueueType type) {
        this.name = name;
        this.type = type;
    }

    /** The history of a topic that is created under the name of this deleted one. */
    public QueueHistory succeededBy(QueueType next) {
        QueueHistory history = new QueueHistory(name, next);
        history.repeatable.addAll(repeatable);
        return history;
    }

    @Override
    public String toString() {
        return name + ":" + type;
    }

    public long committed() {
        return committed;
    }

    public void onSend(List<String> keys) {
        sent.addAll(keys);
        if (type.isDeliveredLater()) {
            repeatable.addAll(keys);
        }
    }

    /** @param offset of the first key, as the acknowledgement names it */
    public void onAcknowledgement(List<String> keys, long offset) {
        if (!type.acknowledgesOffset()) {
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
    public void onUnreplicatedAcknowledgement(List<String> keys) {
        pending.addAll(keys);
    }

    /** Fixes the offsets that a master has shown. Those of a reading with violations prove nothing. */
    public void onCorrectReading(QueueReading reading) {
        for (Delivery delivery : reading.deliveries()) {
            pending.remove(delivery.key());
            if (assigned.put(delivery.offset(), delivery.key()) == null && !type.acknowledgesOffset()) {
                resetTargets.add(delivery.offset());
            }
        }
    }

    /** After a commit or a reset. */
    public void onCommit(long offset) {
        committed = offset;
    }

    /** All messages so far have left the commit log. A compacted topic keeps them in a log of its own. */
    public void onExpiry() {
        resetTargets.clear();
        if (type != QueueType.COMPACTED) {
            firstUnexpired = end();
        }
    }

    /** An offset that RocketMQ accepts for a reset. */
    public long resetTarget(int choice) {
        return resetTargets.isEmpty() ? end() : resetTargets.get(choice % resetTargets.size());
    }

    public List<Delivery> unexpired(QueueReading reading) {
        return reading.deliveries().stream()
                .filter(delivery -> delivery.offset() >= firstUnexpired)
                .toList();
    }

    public long end() {
        return assigned.isEmpty() ? 0 : assigned.lastKey() + 1;
    }

    /** The acknowledgements that named an offset which the queue had passed. */
    public List<String> reusedOffsets() {
        return List.copyOf(reusedOffsets);
    }

    /** The keys that must be delivered, under any offset. */
    public List<String> pending() {
        return List.copyOf(pending);
    }

    /** The keys that must be delivered, by their offsets. */
    public Map<Long, String> due() {
        return Map.copyOf(assigned.tailMap(Math.max(committed, firstUnexpired)));
    }

    /** Whether a consumer at the committed offset may receive this message under this offset. */
    public boolean isPossible(Delivery delivery) {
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
