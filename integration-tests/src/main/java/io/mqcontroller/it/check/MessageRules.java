package io.mqcontroller.it.check;

import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.Delivery;
import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.history.Receipt;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.history.Stored;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the sends of a history with its deliveries, and with what a reader found at the end. */
final class MessageRules {
    private final History history;
    private final List<Send> sends;
    private final Map<String, Send> sendsByKey = new HashMap<>();
    private final List<Delivery> deliveries;
    private final Map<Receipt, Delivery> firstDeliveries = new LinkedHashMap<>();
    private final List<List<Stored>> topics;
    private final Set<String> storedKeys;

    MessageRules(History history) {
        this.history = history;
        sends = history.sends();
        sends.forEach(send -> sendsByKey.put(send.key(), send));
        deliveries = history.deliveries().stream()
                .sorted(Comparator.comparingLong(Delivery::startMs))
                .toList();
        deliveries.forEach(delivery -> firstDeliveries.putIfAbsent(delivery.receipt(), delivery));
        topics = history.topics();
        storedKeys = topics.stream().flatMap(List::stream).map(Stored::key).collect(Collectors.toSet());
    }

    List<Send> sends() {
        return sends;
    }

    Stream<Send> acknowledged() {
        return sends.stream().filter(Send::isAcknowledged);
    }

    List<Delivery> deliveries() {
        return deliveries;
    }

    Optional<Send> sendOf(Delivery delivery) {
        return Optional.ofNullable(sendsByKey.get(delivery.key()));
    }

    Optional<Delivery> firstDelivery(Receipt receipt) {
        return Optional.ofNullable(firstDeliveries.get(receipt));
    }

    Stream<Receipt> receiptsOf(Send send) {
        return history.consumersOf(send).stream().map(consumer -> new Receipt(send.key(), consumer));
    }

    List<Receipt> outstanding() {
        Checker.require(!history.consumers().isEmpty(), "a consumer");
        return acknowledged().flatMap(this::outstanding).toList();
    }

    private Stream<Receipt> outstanding(Send send) {
        return receiptsOf(send).filter(receipt -> !firstDeliveries.containsKey(receipt));
    }

    List<Violation> failedSends() {
        return sends.stream()
                .filter(send -> !send.isAcknowledged())
                .map(send -> new Violation(Rule.FAILED_SEND, send, send.detail()))
                .toList();
    }

    List<Send> lost() {
        Checker.require(!topics.isEmpty() || !history.consumers().isEmpty(), "a consumer or a reading of the topic");
        return acknowledged()
                .filter(send -> isGone(send) || outstanding(send).findAny().isPresent())
                .toList();
    }

    private boolean isGone(Send send) {
        return !topics.isEmpty()
                && !storedKeys.contains(send.key())
                && MessageKind.of(send.key()) != MessageKind.ROLLED_BACK;
    }

    List<Violation> losses() {
        return lost().stream()
                .map(send -> {
                    List<ConsumerKind> missedBy =
                            outstanding(send).map(Receipt::consumer).toList();
                    return new Violation(
                            Rule.LOST,
                            send,
                            (isGone(send) ? "acknowledged and gone" : "acknowledged")
                                    + (missedBy.isEmpty() ? "" : ", missed by " + missedBy) + ": " + send);
                })
                .toList();
    }

    List<Violation> rejectedAndStored() {
        Checker.require(!topics.isEmpty(), "a reading of the topic");
        return sends.stream()
                .filter(send -> send.outcome() == Send.Outcome.REFUSED && storedKeys.contains(send.key()))
                .map(send -> new Violation(Rule.REJECTED_AND_STORED, send, send.toString()))
                .toList();
    }

    /** Queues are known by their ids alone, so this holds only for topics of one broker group. */
    List<Violation> wrongOffsets() {
        Checker.require(!topics.isEmpty(), "a reading of the topic");
        List<Violation> found = new ArrayList<>();
        for (List<Stored> topic : topics) {
            SortedMap<Integer, SortedSet<Long>> offsets = new TreeMap<>();
            for (Stored message : topic) {
                if (!offsets.computeIfAbsent(message.queue(), _ -> new TreeSet<>())
                        .add(message.offset())) {
                    found.add(new Violation(Rule.WRONG_OFFSET, message.key(), 0, "offset read twice: " + message));
                }
            }
            offsets.forEach((queue, seen) -> {
                if (seen.last() - seen.first() + 1 != seen.size()) {
                    found.add(new Violation(
                            Rule.WRONG_OFFSET,
                            "gap in queue %d: %d messages from %d to %d"
                                    .formatted(queue, seen.size(), seen.first(), seen.last())));
                }
            });
        }
        return found;
    }

    /** A repeat belongs to the event of its send, because a pop or a transaction check can repeat a minute later. */
    List<Violation> repeated() {
        List<Violation> found = new ArrayList<>();
        Map<Receipt, Long> seenMs = new HashMap<>();
        for (Delivery delivery : deliveries) {
            Long firstMs = seenMs.putIfAbsent(delivery.receipt(), delivery.startMs());
            Send send = sendsByKey.get(delivery.key());
            if (firstMs != null && send != null) {
                found.add(new Violation(
                        Rule.REPEATED,
                        send,
                        delivery.consumer() + " got it again after " + (delivery.startMs() - firstMs) + " ms"));
            }
        }
        return found;
    }

    /** A failed send has no place in the order: it may be stored at any later time. */
    List<Violation> reordered() {
        List<Violation> found = new ArrayList<>();
        Map<String, Long> highestByQueue = new HashMap<>();
        for (Delivery delivery : firstDeliveries.values()) {
            Send send = sendsByKey.get(delivery.key());
            if (delivery.consumer() == ConsumerKind.ORDERLY && send != null && send.isAcknowledged()) {
                long highest = highestByQueue.merge(delivery.queue(), send.number(), Math::max);
                if (send.number() < highest) {
                    found.add(new Violation(
                            Rule.REORDERED, delivery, "after number " + highest + " in " + delivery.queue()));
                }
            }
        }
        return found;
    }

    List<Violation> heldConcurrently() {
        List<Violation> found = new ArrayList<>();
        List<Delivery> held = new ArrayList<>();
        for (Delivery delivery : deliveries) {
            if (delivery.consumer() == ConsumerKind.ORDERLY) {
                held.removeIf(earlier -> earlier.endMs() <= delivery.startMs());
                for (Delivery other : held) {
                    if (other.queue().equals(delivery.queue()) && other.instance() != delivery.instance()) {
                        found.add(new Violation(
                                Rule.HELD_CONCURRENTLY,
                                delivery,
                                "consumer " + other.instance() + " held " + other.key() + " of " + other.queue()));
                    }
                }
                held.add(delivery);
            }
        }
        return found;
    }

    List<Violation> phantoms() {
        return firstDeliveries.values().stream()
                .filter(delivery ->
                        sendOf(delivery).isEmpty() || MessageKind.of(delivery.key()) == MessageKind.ROLLED_BACK)
                .map(delivery -> new Violation(Rule.PHANTOM, delivery, "delivered to " + delivery.consumer()))
                .toList();
    }
}
