package io.mqcontroller.it.kubernetes;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.Delivery;
import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.process.ManagedProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Follows the output of a client that runs beside the reference application.
 *
 * @param consumers none for a plain producer
 */
@NullMarked
record ObservedClient(String name, ManagedProcess process, List<ConsumerKind> consumers) implements AutoCloseable {
    void awaitFlow() {
        long sinceMs = System.currentTimeMillis();
        HelmRelease.await(name + " sends and receives")
                .failFast(() -> assertTrue(process.isRunning(), () -> process.tail(40)))
                .until(() -> timesByRole().values().stream()
                        .allMatch(times -> times.stream().anyMatch(ms -> ms > sinceMs)));
    }

    /** The longest time without an acknowledged send, and without a message for each consumer. */
    String pausesSince(long sinceMs) {
        Map<String, Long> pausesMs = new TreeMap<>();
        timesByRole()
                .forEach((role, times) -> IntStream.range(1, times.size())
                        .filter(i -> times.get(i) >= sinceMs)
                        .forEach(i -> pausesMs.merge(role, times.get(i) - times.get(i - 1), Math::max)));
        return name + " paused " + pausesMs + " ms";
    }

    private Map<String, List<Long>> timesByRole() {
        History history = History.of(process.lines());
        Map<String, List<Long>> times = new HashMap<>();
        times.put("producer", history.acknowledged().stream().map(Send::endMs).toList());
        for (ConsumerKind consumer : consumers) {
            times.put(
                    consumer.name(),
                    history.seenBy(consumer).deliveries().stream()
                            .map(Delivery::startMs)
                            .sorted()
                            .toList());
        }
        return times;
    }

    @Override
    public void close() {
        try (process) {
            process.endInput(60);
        }
    }
}
