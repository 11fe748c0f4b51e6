package io.mqcontroller.it.recovery;

import io.mqcontroller.it.history.Delivery;
import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.Send;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Derives the figures of a disruption from the history of one producer. It reads each entry once, because polls take CPU time from the brokers. */
final class DisruptionTracker {
    private static final long SLOW_MS = 500;
    private static final int OUTCOME_LENGTH = 90;

    private final History history;

    private final List<Send> sends = new ArrayList<>();
    private final List<History.Mark> marks = new ArrayList<>();

    private final Map<String, Long> receivedMs = new HashMap<>();
    private final Map<String, Long> undeliveredSinceMs = new HashMap<>();

    /** The starts of the sends that have overtaken {@link #oldestInFlight}, by number. */
    private final Map<Long, Long> overtakingMs = new HashMap<>();

    private long oldestInFlight;
    private int deliveries;

    /** All sends that began before this time have ended. */
    private long completeUntilMs;

    private long disturbedUntilMs;

    /** The start of the newest acknowledged send. */
    private long acknowledgedFromMs;

    DisruptionTracker(History history) {
        this.history = history;
    }

    /** Reads what the history has gained since the last call. */
    DisruptionTracker update() {
        history.sendsFrom(sends.size()).forEach(this::addSend);
        for (Delivery delivery : history.deliveriesFrom(deliveries)) {
            deliveries++;
            receivedMs.putIfAbsent(delivery.key(), delivery.startMs());
            undeliveredSinceMs.remove(delivery.key());
        }
        for (History.Mark mark : history.marksFrom(marks.size())) {
            marks.add(mark);
            if (mark.word().equals("BUSY")) {
                disturbedUntilMs = Math.max(disturbedUntilMs, mark.atMs());
            }
        }
        return this;
    }

    private void addSend(Send send) {
        sends.add(send);
        if (!send.isAcknowledged() || send.endMs() - send.startMs() > SLOW_MS) {
            disturbedUntilMs = Math.max(disturbedUntilMs, send.endMs());
        }
        if (send.isAcknowledged()) {
            acknowledgedFromMs = Math.max(acknowledgedFromMs, send.startMs());
        }
        if (send.isAcknowledged() && !receivedMs.containsKey(send.key())) {
            undeliveredSinceMs.put(send.key(), send.endMs());
        }
        overtakingMs.put(send.number(), send.startMs());
        while (overtakingMs.containsKey(oldestInFlight)) {
            completeUntilMs = Objects.requireNonNull(overtakingMs.remove(oldestInFlight++));
        }
    }

    /** For how long after this time all sends have been acknowledged promptly, with no older send still in flight. */
    long steadyMs(long sinceMs) {
        return completeUntilMs - Math.max(sinceMs, disturbedUntilMs);
    }

    boolean isAcknowledgedSince(long sinceMs) {
        return acknowledgedFromMs >= sinceMs;
    }

    /** The last acknowledgement before the first gap from the event on that is at least this long. */
    long beginOfGapMs(long eventMs, long lengthMs) {
        long[] acks = acknowledgementsMs(eventMs, Long.MAX_VALUE);
        return IntStream.range(1, acks.length)
                .filter(i -> acks[i] - acks[i - 1] >= lengthMs)
                .mapToLong(i -> acks[i - 1])
                .findFirst()
                .orElseThrow();
    }

    /** Whether the consumer has all messages that were acknowledged in this period. */
    boolean isDelivered(long fromMs, long toMs) {
        return undeliveredSinceMs.values().stream().noneMatch(atMs -> atMs >= fromMs && atMs <= toMs);
    }

    /** Includes the sends that were in flight at the event. Of other clients' sends, only the failures count. */
    Disruption disruption(long eventMs, long nowMs, boolean recovered, List<Send> others) {
        List<Send> failed = Stream.concat(sends.stream(), others.stream())
                .filter(send -> send.endMs() >= eventMs && !send.isAcknowledged())
                .toList();
        long[] acks = acknowledgementsMs(eventMs, nowMs);
        int longest = 1;
        for (int i = 2; i < acks.length; i++) {
            longest = acks[i] - acks[i - 1] > acks[longest] - acks[longest - 1] ? i : longest;
        }
        long resumedMs = marked("MASTER", eventMs).min().orElse(acks[longest]);
        return new Disruption(
                recovered,
                acks[longest] - acks[longest - 1],
                Math.max(0, (recovered ? disturbedUntilMs : nowMs) - eventMs),
                failed.stream().mapToLong(Send::endMs).max().orElse(eventMs) - eventMs,
                failed.stream()
                        .collect(
                                Collectors.groupingBy(DisruptionTracker::outcome, TreeMap::new, Collectors.counting())),
                marked("BUSY", eventMs).count(),
                marked("OPENED", eventMs).count(),
                marked("CLOSED", eventMs).count(),
                IntStream.range(1, acks.length)
                        .filter(i -> acks[i - 1] >= resumedMs)
                        .mapToLong(i -> (acks[i] - acks[i - 1]) / 1_000)
                        .sum(),
                longestDelayMs(eventMs, nowMs));
    }

    /** Begins with the last one before the event. Ends with the present, so that a pause counts before it has ended. */
    private long[] acknowledgementsMs(long eventMs, long nowMs) {
        long[] all = sends.stream()
                .filter(Send::isAcknowledged)
                .mapToLong(Send::endMs)
                .toArray();
        long beforeMs = LongStream.of(all).filter(ms -> ms < eventMs).max().orElse(eventMs);
        return LongStream.concat(
                        LongStream.of(beforeMs, nowMs), LongStream.of(all).filter(ms -> ms >= eventMs))
                .sorted()
                .toArray();
    }

    /** The longest time since the event in which the consumer received no new message. */
    long deliveryPauseMs(long eventMs, long nowMs) {
        long[] times = LongStream.concat(
                        LongStream.of(eventMs, nowMs),
                        receivedMs.values().stream().mapToLong(Long::longValue))
                .filter(ms -> ms >= eventMs)
                .sorted()
                .toArray();
        return IntStream.range(1, times.length)
                .mapToLong(i -> times[i] - times[i - 1])
                .max()
                .orElse(0);
    }

    private long longestDelayMs(long eventMs, long nowMs) {
        long pendingMs = undeliveredSinceMs.values().stream()
                .filter(atMs -> atMs >= eventMs)
                .mapToLong(atMs -> nowMs - atMs)
                .max()
                .orElse(0);
        return Math.max(pendingMs, history.longestDelayMs(sends, eventMs));
    }

    private LongStream marked(String word, long sinceMs) {
        return marks.stream()
                .filter(mark -> mark.word().equals(word) && mark.atMs() >= sinceMs)
                .mapToLong(History.Mark::atMs);
    }

    private static String outcome(Send send) {
        return send.detail().substring(0, Math.min(OUTCOME_LENGTH, send.detail().length()));
    }
}
