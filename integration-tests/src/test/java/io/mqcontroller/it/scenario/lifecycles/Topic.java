package io.mqcontroller.it.scenario.lifecycles;

import io.mqcontroller.it.history.QueueType;
import java.util.List;

/** A topic with one queue. A name may come back with another type after its topic was deleted. */
record Topic(String name, QueueType type) {
    private static final String LIGHT_PREFIX = "%LMQ%";

    List<String> attributes() {
        return switch (type) {
            case BATCH -> List.of("+queue.type=BatchCQ");
            case COMPACTED -> List.of("+cleanup.policy=COMPACTION");
            case PLAIN, DELAYED, TIMED, LIGHT -> List.of();
        };
    }

    List<String> messageProperties() {
        return switch (type) {
            case DELAYED -> List.of("DELAY=1");
            case TIMED -> List.of("TIMER_DELAY_MS=1000");
            case LIGHT -> List.of("INNER_MULTI_DISPATCH=" + queue());
            case PLAIN, BATCH, COMPACTED -> List.of();
        };
    }

    /** The name that consumers subscribe to. */
    String queue() {
        return qualified(name);
    }

    /** The name of a queue or a consumer group as this topic's consumers use it. */
    String qualified(String plainName) {
        return type == QueueType.LIGHT ? LIGHT_PREFIX + plainName : plainName;
    }

    @Override
    public String toString() {
        return name + ":" + type;
    }
}
