package io.mqcontroller.it.history;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Holds the time at which a consumer first received each message, in that order. */
@NullMarked
public record Receptions(Map<String, Long> firstAtMs) {
    /** Reads the lines {@code RECV time key ...} of a driver. */
    public static Receptions parse(List<String> lines) {
        return new Receptions(lines.stream()
                .filter(line -> line.startsWith("RECV "))
                .map(line -> line.split(" "))
                .collect(Collectors.toMap(
                        part -> part[2], part -> Long.parseLong(part[1]), Math::min, LinkedHashMap::new)));
    }

    public boolean hasAll(List<Send> sends) {
        return sends.stream().filter(Send::isAcknowledged).map(Send::key).allMatch(firstAtMs::containsKey);
    }

    /** The longest time from acknowledgement to delivery, of the messages that have arrived since this time. */
    public long longestDelayMs(List<Send> sends, long sinceMs) {
        long longestMs = 0;
        for (Send send : sends) {
            Long atMs = firstAtMs.get(send.key());
            if (send.isAcknowledged() && atMs != null && atMs >= sinceMs) {
                longestMs = Math.max(longestMs, atMs - send.endMs());
            }
        }
        return longestMs;
    }
}
