package io.mqcontroller.it.delivery;

import io.mqcontroller.it.history.Send;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks a history of the reference application, and reports on each of its events. */
public final class DeliveryChecker {
    private final Map<String, Send> sends = new LinkedHashMap<>();
    private final List<Delivery> deliveries;
    private final Map<Receipt, Delivery> firstDeliveries = new LinkedHashMap<>();
    private final Predicate<String> isStored;

    /** @param isStored whether a new reader found the message with this key at the end */
    public DeliveryChecker(List<Send> sends, List<Delivery> deliveries, Predicate<String> isStored) {
        sends.forEach(send -> this.sends.put(send.key(), send));
        this.deliveries = deliveries.stream()
                .sorted(Comparator.comparingLong(Delivery::startMs))
                .toList();
        this.deliveries.forEach(
                delivery -> firstDeliveries.putIfAbsent(new Receipt(delivery.key(), delivery.consumer()), delivery));
        this.isStored = isStored;
    }

    /** Returns the deliveries that the brokers still owe. */
    public List<Receipt> outstanding() {
        return acknowledged().flatMap(this::outstanding).toList();
    }

    private Stream<Receipt> outstanding(Send send) {
        return MessageKind.of(send.key()).consumers().stream()
                .map(consumer -> new Receipt(send.key(), consumer))
                .filter(receipt -> !firstDeliveries.containsKey(receipt));
    }

    /** Returns the violations of the whole history, also those outside every event. */
    public List<Violation> violations() {
        return Stream.of(failedSends(), lost(), repeated(), reordered(), heldConcurrently(), phantoms())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the violations of these checks only. */
    public List<Violation> violations(Check first, Check... others) {
        Set<Check> checks = EnumSet.of(first, others);
        return violations().stream()
                .filter(violation -> checks.contains(violation.check()))
                .toList();
    }

    public List<EventReport> reports(List<EventWindow> events) {
        List<Violation> violations = violations();
        return events.stream().map(event -> report(event, violations)).toList();
    }

    private EventReport report(EventWindow event, List<Violation> violations) {
        List<Send> begun = sends.values().stream()
                .filter(send -> event.contains(send.startMs()))
                .toList();
        Map<Delay, Long> delaysMs = new EnumMap<>(Delay.class);
        for (Delay delay : Delay.values()) {
            begun.stream()
                    .filter(Send::isAcknowledged)
                    .flatMapToLong(send -> delayMs(delay, send).stream())
                    .max()
                    .ifPresent(longestMs -> delaysMs.put(delay, longestMs));
        }
        return new EventReport(
                event,
                begun.size(),
                pauseMs(event),
                delaysMs,
                violations.stream()
                        .filter(violation -> event.contains(violation.atMs()))
                        .toList());
    }

    private OptionalLong delayMs(Delay delay, Send send) {
        MessageKind kind = MessageKind.of(send.key());
        if (delay == Delay.REPLY && kind == MessageKind.REQUEST) {
            return OptionalLong.of(send.endMs() - send.startMs());
        }
        return delay.consumersOf(kind).stream()
                .flatMap(consumer -> Stream.ofNullable(firstDeliveries.get(new Receipt(send.key(), consumer))))
                .mapToLong(first -> Math.max(0, first.startMs() - send.endMs() - kind.delayMs()))
                .min();
    }

    /** The window's bounds count too, so that sends that never resume show as a pause. */
    private long pauseMs(EventWindow event) {
        long[] acknowledgedMs = acknowledged()
                .filter(send -> MessageKind.of(send.key()) == MessageKind.SYNC)
                .mapToLong(Send::endMs)
                .filter(event::contains)
                .sorted()
                .toArray();
        long previousMs = event.beginMs();
        long longestMs = 0;
        for (long atMs : acknowledgedMs) {
            longestMs = Math.max(longestMs, atMs - previousMs);
            previousMs = atMs;
        }
        return Math.max(longestMs, event.endMs() - previousMs);
    }

    private Stream<Send> acknowledged() {
        return sends.values().stream().filter(Send::isAcknowledged);
    }

    private List<Violation> failedSends() {
        return sends.values().stream()
                .filter(send -> !send.isAcknowledged())
                .map(send -> new Violation(Check.FAILED_SEND, send.key(), send.startMs(), send.detail()))
                .toList();
    }

    private List<Violation> lost() {
        List<Violation> found = new ArrayList<>();
        for (Send send : acknowledged().toList()) {
            List<ConsumerKind> missedBy =
                    outstanding(send).map(Receipt::consumer).toList();
            boolean gone = MessageKind.of(send.key()) != MessageKind.ROLLED_BACK && !isStored.test(send.key());
            if (gone || !missedBy.isEmpty()) {
                found.add(new Violation(
                        Check.LOST,
                        send.key(),
                        send.startMs(),
                        (gone ? "not stored, " : "") + "missed by " + missedBy));
            }
        }
        return found;
    }

    /** A repeat belongs to the event of its send, because a pop or a transaction check can repeat a minute later. */
    private List<Violation> repeated() {
        List<Violation> found = new ArrayList<>();
        Map<Receipt, Long> seenMs = new HashMap<>();
        for (Delivery delivery : deliveries) {
            Long firstMs = seenMs.putIfAbsent(new Receipt(delivery.key(), delivery.consumer()), delivery.startMs());
            Send send = sends.get(delivery.key());
            if (firstMs != null && send != null) {
                found.add(new Violation(
                        Check.REPEATED,
                        delivery.key(),
                        send.startMs(),
                        delivery.consumer() + " got it again after " + (delivery.startMs() - firstMs) + " ms"));
            }
        }
        return found;
    }

    /** A failed send has no place in the order: it may be stored at any later time. */
    private List<Violation> reordered() {
        List<Violation> found = new ArrayList<>();
        Map<String, Long> highestByQueue = new HashMap<>();
        for (Delivery delivery : firstDeliveries.values()) {
            Send send = sends.get(delivery.key());
            if (delivery.consumer() == ConsumerKind.ORDERLY && send != null && send.isAcknowledged()) {
                long number = Long.parseLong(send.key().substring(send.key().indexOf('-') + 1));
                long highest = highestByQueue.merge(delivery.queue(), number, Math::max);
                if (number < highest) {
                    found.add(new Violation(
                            Check.REORDERED,
                            send.key(),
                            delivery.startMs(),
                            "after number " + highest + " in " + delivery.queue()));
                }
            }
        }
        return found;
    }

    private List<Violation> heldConcurrently() {
        List<Violation> found = new ArrayList<>();
        List<Delivery> held = new ArrayList<>();
        for (Delivery delivery : deliveries) {
            if (delivery.consumer() == ConsumerKind.ORDERLY) {
                held.removeIf(earlier -> earlier.endMs() <= delivery.startMs());
                for (Delivery other : held) {
                    if (other.queue().equals(delivery.queue()) && other.instance() != delivery.instance()) {
                        found.add(new Violation(
                                Check.HELD_CONCURRENTLY,
                                delivery.key(),
                                delivery.startMs(),
                                "consumer " + other.instance() + " held " + other.key() + " of " + other.queue()));
                    }
                }
                held.add(delivery);
            }
        }
        return found;
    }

    private List<Violation> phantoms() {
        return firstDeliveries.values().stream()
                .filter(delivery ->
                        !sends.containsKey(delivery.key()) || MessageKind.of(delivery.key()) == MessageKind.ROLLED_BACK)
                .map(delivery -> new Violation(
                        Check.PHANTOM, delivery.key(), delivery.startMs(), "delivered to " + delivery.consumer()))
                .toList();
    }
}
