package io.mqcontroller.agent.simulation;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Simulates the directory in which an agent saves the messages that it truncates. */
final class SavedMessages {
    private final SortedSet<Long> messages = new TreeSet<>();
    private boolean full;

    void setFull(boolean isFull) {
        full = isFull;
    }

    /** Returns whether they are saved. */
    boolean save(List<Long> tail) {
        if (!full) {
            messages.addAll(tail);
        }
        return !full || tail.isEmpty();
    }

    boolean contains(long message) {
        return messages.contains(message);
    }
}
