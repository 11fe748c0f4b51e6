package io.mqcontroller.it.kubernetes;

import static org.junit.jupiter.api.Assertions.assertTrue;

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
 * @param consumers their names in that output; none for a plain producer
 */
@NullMarked
record ObservedClient(String name, ManagedProcess process, List<String> consumers) implements AutoCloseable {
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
        List<String> lines = process.lines();
        Map<String, List<Long>> times = new HashMap<>();
        times.put(
                "producer",
                Send.parse(lines).stream()
                        .filter(Send::isAcknowledged)
                        .map(Send::endMs)
                        .toList());
        for (String consumer : consumers) {
            times.put(
                    consumer,
                    lines.stream()
                            .filter(line -> line.startsWith("RECV ") && line.endsWith(" " + consumer))
                            .map(line -> Long.valueOf(line.split(" ", -1)[1]))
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
