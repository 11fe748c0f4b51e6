package io.mqcontroller.agent.simulation;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A topic that gets a few of the messages now and then, and none for so long in between that all of them expire. */
final class QuietTopic {
    /** By message. A real record carries its queue offset in the log. */
    private final SortedMap<Long, Integer> offsets = new TreeMap<>();

    private int due;
    private boolean used;

    /** So many of the next messages that masters store belong to this topic. */
    void send(int messages) {
        due += messages;
        used = true;
    }

    /** Whether this run has the topic at all. */
    boolean isUsed() {
        return used;
    }

    /** A master stores this message, and its queue ends at this offset. */
    void onStored(long message, int queueEnd) {
        if (due > 0) {
            due--;
            offsets.put(message, queueEnd);
        }
    }

    Optional<Integer> offsetOf(long message) {
        return Optional.ofNullable(offsets.get(message));
    }
}
