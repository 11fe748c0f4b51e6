package io.mqcontroller.server.console;

import io.mqcontroller.controller.state.GroupKey;
import io.mqcontroller.proto.controller.SendCounts;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Remembers the newest samples of the groups' sends, for their charts. Owned by the console's thread. */
@NullMarked
final class SendHistory {
    /** Of each sample: the groups with the most failures, and then the busiest. */
    private static final int MAX_GROUPS = 100;

    /** The period that the agents' counts cover. */
    private static final double SECONDS = 10;

    private final int capacity;
    private final Deque<List<Rates>> samples = new ArrayDeque<>();

    /** Holds a group's sends per second. A client's own errors are no failures. */
    record Rates(GroupKey group, long atWallMs, double acknowledged, double failed) {
        static Rates of(GroupKey group, SendCounts counts, long atWallMs) {
            long failed = counts.getLate() + counts.getRejected() + counts.getAbandoned();
            return new Rates(group, atWallMs, counts.getAcknowledged() / SECONDS, failed / SECONDS);
        }
    }

    SendHistory(int capacity) {
        this.capacity = capacity;
    }

    void add(Map<GroupKey, SendCounts> recent, long atWallMs) {
        if (samples.size() == capacity) {
            samples.removeFirst();
        }
        samples.addLast(recent.entrySet().stream()
                .map(sends -> Rates.of(sends.getKey(), sends.getValue(), atWallMs))
                .sorted(Comparator.comparingDouble(Rates::failed)
                        .thenComparingDouble(Rates::acknowledged)
                        .reversed())
                .limit(MAX_GROUPS)
                .toList());
    }

    /** The oldest first, and without the moments at which the group reported no sends. */
    List<Rates> of(GroupKey group) {
        return samples.stream()
                .flatMap(List::stream)
                .filter(rates -> rates.group().equals(group))
                .toList();
    }
}
