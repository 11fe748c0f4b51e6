package io.mqcontroller.it.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Records what the clients of one load saw, and what else is known about that time. All times are those of the machine's wall clock.
 * The lists that it returns are copies.
 */
public final class History {
    /** A line {@code WORD time} of a producer: {@code BUSY}, {@code OPENED}, {@code CLOSED} or {@code MASTER}. */
    public record Mark(String word, long atMs) {}

    /** The time between two consecutive acknowledgements. */
    public record Silence(Send before, Send after) {
        public long lengthMs() {
            return after.endMs() - before.endMs();
        }
    }

    /** A broker's clock was off by this much between two times. */
    public record WrongClock(long fromMs, long untilMs, Duration offset) {
        public boolean overlaps(long beginMs, long endMs) {
            return fromMs <= endMs && beginMs <= untilMs;
        }
    }

    /** Says whether all groups were ok at some moment between two times. */
    public record Health(long startMs, long endMs, boolean ok) {}

    /** Several threads consume a queue, so its messages overtake each other by less. */
    private static final long OVERTAKEN_WITHIN_MS = 1_000;

    private final List<ConsumerKind> consumers;
    private final List<Send> sends = new ArrayList<>();
    private final List<Delivery> deliveries = new ArrayList<>();
    private final List<Mark> marks = new ArrayList<>();
    private List<List<Stored>> topics = List.of();
    private List<Seen> masters = List.of();
    private Map<String, OptionalLong> brokers = Map.of();
    private List<WrongClock> wrongClocks = List.of();
    private List<Health> health = List.of();

    /** Creates a history in which no consumer is owed a plain message. */
    public History() {
        this(List.of());
    }

    /** @param consumers the consumer groups that must receive each {@link MessageKind#PLAIN} message */
    public History(List<ConsumerKind> consumers) {
        this.consumers = List.copyOf(consumers);
    }

    /** Returns the history of these lines of a driver. */
    public static History of(List<String> lines) {
        return new History().addLines(lines);
    }

    /** Adds the next lines of a driver. */
    public synchronized History addLines(List<String> lines) {
        for (String line : lines) {
            switch (line.substring(0, Math.max(0, line.indexOf(' ')))) {
                case "SEND" -> sends.add(Send.parse(line));
                case "DELIVERY" -> deliveries.add(Delivery.parse(line));
                case "BUSY", "OPENED", "CLOSED", "MASTER" -> {
                    String[] words = line.split(" ", 3);
                    marks.add(new Mark(words[0], Long.parseLong(words[1])));
                }
                default -> {
                    // Responses to instructions, and the output of RocketMQ's logger.
                }
            }
        }
        return this;
    }

    /** Adds sends from elsewhere, such as those of an earlier load on the same topic. */
    public synchronized History addSends(List<Send> more) {
        sends.addAll(more);
        return this;
    }

    /** Sets what a new reader found in each topic, from its first to its last message. */
    public synchronized History setTopics(List<List<Stored>> topics) {
        this.topics = List.copyOf(topics);
        return this;
    }

    /** Sets each change of the group's master or epoch, beginning with the state before the first send. */
    public synchronized History setMasters(List<Seen> masters) {
        this.masters = List.copyOf(masters);
        return this;
    }

    /** Sets the group's brokers: each address, with the id if the broker has one. */
    public synchronized History setBrokers(Map<String, OptionalLong> brokers) {
        this.brokers = Map.copyOf(brokers);
        return this;
    }

    public synchronized History setWrongClocks(List<WrongClock> wrongClocks) {
        this.wrongClocks = List.copyOf(wrongClocks);
        return this;
    }

    public synchronized History setHealth(List<Health> health) {
        this.health = List.copyOf(health);
        return this;
    }

    /** The sends that have an outcome, in the order of their outcomes. */
    public List<Send> sends() {
        return sendsFrom(0);
    }

    public synchronized List<Send> sendsFrom(int index) {
        return List.copyOf(sends.subList(index, sends.size()));
    }

    public List<Delivery> deliveries() {
        return deliveriesFrom(0);
    }

    public synchronized List<Delivery> deliveriesFrom(int index) {
        return List.copyOf(deliveries.subList(index, deliveries.size()));
    }

    public synchronized List<Mark> marksFrom(int index) {
        return List.copyOf(marks.subList(index, marks.size()));
    }

    public List<ConsumerKind> consumers() {
        return consumers;
    }

    /** Empty until the topics have been read. */
    public synchronized List<List<Stored>> topics() {
        return topics;
    }

    public synchronized List<Seen> masters() {
        return masters;
    }

    public synchronized Map<String, OptionalLong> brokers() {
        return brokers;
    }

    public synchronized List<WrongClock> wrongClocks() {
        return wrongClocks;
    }

    public synchronized List<Health> health() {
        return health;
    }

    public List<Send> acknowledged() {
        return sends().stream().filter(Send::isAcknowledged).toList();
    }

    /** The acknowledged sends that began after this time. */
    public List<Send> acknowledgedSince(long sinceMs) {
        return sends().stream()
                .filter(send -> send.isAcknowledged() && send.startMs() > sinceMs)
                .toList();
    }

    public List<Send> sendsEndedSince(long sinceMs) {
        return sends().stream().filter(send -> send.endMs() >= sinceMs).toList();
    }

    /** The sends that ended without an acknowledgement at this time or later. */
    public List<Send> failedSince(long sinceMs) {
        return sendsEndedSince(sinceMs).stream()
                .filter(send -> !send.isAcknowledged())
                .toList();
    }

    /** The consumer groups that must receive this message if it was acknowledged. */
    public List<ConsumerKind> consumersOf(Send send) {
        MessageKind kind = MessageKind.of(send.key());
        return kind == MessageKind.PLAIN ? consumers : kind.consumers();
    }

    /** Returns the part of the history with the direct sends of the broker at this address. */
    public History at(String broker) {
        return new History()
                .addSends(sends().stream()
                        .filter(send -> send.broker().equals(broker))
                        .toList());
    }

    /** Returns the part of the history with all sends, and the deliveries to one consumer group. */
    public History seenBy(ConsumerKind consumer) {
        History part = new History(List.of(consumer)).addSends(sends());
        deliveries().stream()
                .filter(delivery -> delivery.consumer() == consumer)
                .forEach(part.deliveries::add);
        return part;
    }

    /** When each key was first delivered. */
    public Map<String, Long> receivedAtMs() {
        return deliveries().stream().collect(Collectors.toMap(Delivery::key, Delivery::startMs, Math::min));
    }

    /** The number of deliveries that repeat a key. */
    public synchronized int repeats() {
        return deliveries.size() - receivedAtMs().size();
    }

    /** The longest silence that ended after this time. */
    public Optional<Silence> longestSilence(long sinceMs) {
        List<Send> byEnd = acknowledged().stream()
                .sorted(Comparator.comparingLong(Send::endMs))
                .toList();
        return IntStream.range(1, byEnd.size())
                .mapToObj(i -> new Silence(byEnd.get(i - 1), byEnd.get(i)))
                .filter(silence -> silence.after().endMs() > sinceMs)
                .max(Comparator.comparingLong(Silence::lengthMs));
    }

    /** Its length; 0 if there is none. */
    public long longestSilenceMs(long sinceMs) {
        return longestSilence(sinceMs).map(Silence::lengthMs).orElse(0L);
    }

    /** The longest time from acknowledgement to delivery, of those of these messages that have arrived since this time. */
    public long longestDelayMs(List<Send> sent, long sinceMs) {
        Map<String, Long> firstAtMs = receivedAtMs();
        long longestMs = 0;
        for (Send send : sent) {
            Long atMs = firstAtMs.get(send.key());
            if (send.isAcknowledged() && atMs != null && atMs >= sinceMs) {
                longestMs = Math.max(longestMs, atMs - send.endMs());
            }
        }
        return longestMs;
    }

    /**
     * Measures how far these broker groups put the consumer back: the longest time between a message and the last new one of its queue
     * before the message came again. An outage in between does not count.
     */
    public long longestStepBackMs(Set<String> brokerGroups) {
        Map<String, Long> firstMs = new HashMap<>();
        Map<String, NavigableSet<Long>> newMs = new HashMap<>();
        long longestMs = 0;
        for (Delivery delivery : deliveries()) {
            if (!brokerGroups.contains(delivery.brokerGroup())) {
                continue;
            }
            NavigableSet<Long> ofQueue = newMs.computeIfAbsent(delivery.queue(), _ -> new TreeSet<>());
            Long before = firstMs.putIfAbsent(delivery.key(), delivery.startMs());
            if (before == null) {
                ofQueue.add(delivery.startMs());
                continue;
            }
            Long last = ofQueue.floor(delivery.startMs() - OVERTAKEN_WITHIN_MS);
            longestMs = last == null ? longestMs : Math.max(longestMs, last - before);
        }
        return longestMs;
    }

    /** The time from this moment until a controller showed another master than this broker, or -1. */
    public long electedAfterMs(long sinceMs, long oldMaster) {
        return masters().stream()
                .filter(seen -> seen.atMs() >= sinceMs && seen.master().orElse(oldMaster) != oldMaster)
                .mapToLong(seen -> seen.atMs() - sinceMs)
                .findFirst()
                .orElse(-1);
    }

    /** The time from this moment until the first acknowledgement of a later send, or -1. */
    public long firstAcknowledgedAfterMs(long sinceMs) {
        return acknowledgedSince(sinceMs).stream()
                .mapToLong(send -> send.endMs() - sinceMs)
                .min()
                .orElse(-1);
    }

    /** The time from this moment until the last acknowledgement, or -1. */
    public long lastAcknowledgedAfterMs(long sinceMs) {
        return acknowledged().stream()
                .filter(send -> send.endMs() > sinceMs)
                .mapToLong(send -> send.endMs() - sinceMs)
                .max()
                .orElse(-1);
    }

    /**
     * Whether an acknowledgement at this moment may be among the last of this broker before the group got another master or epoch. That
     * may come much later, because nobody is elected without controllers.
     */
    public boolean isAmongTheLastOf(String broker, long acknowledgedMs, long withinMs) {
        OptionalLong changedAtMs = masters().stream()
                .skip(1)
                .mapToLong(Seen::atMs)
                .filter(atMs -> atMs >= acknowledgedMs - withinMs)
                .min();
        return changedAtMs.isPresent()
                && at(broker).acknowledged().stream()
                        .mapToLong(Send::endMs)
                        .filter(endMs -> endMs <= Math.max(changedAtMs.getAsLong(), acknowledgedMs))
                        .max()
                        .stream()
                        .anyMatch(lastMs -> Math.abs(lastMs - acknowledgedMs) <= withinMs);
    }
}
