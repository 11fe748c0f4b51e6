package io.mqcontroller.mqctl.group.scaling;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Counts messages of one kind that a group has yet to deliver.
 *
 * @param topic empty if the broker keeps this kind for all topics together
 * @param consumerGroup empty if the messages wait for no particular one
 */
record Remainder(Kind kind, String topic, String consumerGroup, long messages) {
    /** The names are stable codes. */
    enum Kind {
        BACKLOG,
        RETRIES,
        DELAYED,
        /** Includes the checkpoints of popped messages that are still invisible. */
        TIMED,
        HALF,
        /** Counts checkpoints and acknowledgements, not messages. */
        POPPED,
        DEAD_LETTERS,
        /** No consumer group has an offset in the topic. */
        UNREAD;

        String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    boolean isAmong(Set<String> names) {
        return Stream.of(topic, consumerGroup).anyMatch(name -> !name.isEmpty() && names.contains(name));
    }
}
