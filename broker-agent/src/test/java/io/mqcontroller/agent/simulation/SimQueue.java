package io.mqcontroller.agent.simulation;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Simulates a broker's consume queue of the {@link QuietTopic}: for each queue offset, the position of its message in the log. As in
 * RocketMQ, the log alone cannot restore it, because the log holds neither a deletion nor the queue's end after an expiry.
 */
final class SimQueue {
    private final QuietTopic topic;
    private final NavigableMap<Integer, Integer> positions = new TreeMap<>();

    SimQueue(QuietTopic topic) {
        this.topic = topic;
    }

    /** The offset that the next message gets. */
    int end() {
        return positions.isEmpty() ? 0 : positions.lastKey() + 1;
    }

    SortedMap<Integer, Integer> positions() {
        return Collections.unmodifiableSortedMap(positions);
    }

    /** RocketMQ takes an offset below the queue's end for a repetition, and drops it. */
    void dispatch(int position, long message) {
        topic.offsetOf(message).filter(offset -> offset >= end()).ifPresent(offset -> positions.put(offset, position));
    }

    void truncateTo(int logSize) {
        positions.values().removeIf(position -> position >= logSize);
    }

    void replaceBy(SortedMap<Integer, Integer> others) {
        positions.clear();
        positions.putAll(others);
    }

    void delete() {
        positions.clear();
    }
}
