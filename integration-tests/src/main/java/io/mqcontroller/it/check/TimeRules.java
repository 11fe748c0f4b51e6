package io.mqcontroller.it.check;

import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.Delivery;
import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.history.Receipt;
import io.mqcontroller.it.history.Send;
import java.util.Comparator;
import java.util.List;

/** Compares the time of each delivery with the time at which its message was due. */
final class TimeRules {
    private static final long OVERDUE_MS = 60_000;

    /** RocketMQ's defaults: the longest check interval of any release, and a pop's invisible time. */
    private static final long CHECK_INTERVAL_MS = 60_000;

    private static final long INVISIBLE_MS = 60_000;

    /** The first retry level. */
    private static final long RETRY_MS = 10_000;

    /** A consumer can wait this long for a poll that a lost master was holding, although the group has recovered. */
    private static final long POLL_MS = 30_000;

    private final MessageRules messages;
    private final List<History.WrongClock> clocks;
    private final List<History.Health> health;

    TimeRules(History history, MessageRules messages) {
        this.messages = messages;
        clocks = history.wrongClocks();
        health = history.health();
    }

    List<Violation> early() {
        return messages.deliveries().stream()
                .filter(delivery -> messages.sendOf(delivery)
                        .filter(send -> isEarly(send, delivery))
                        .isPresent())
                .map(delivery -> new Violation(Rule.EARLY, delivery, "delivered to " + delivery.consumer()))
                .toList();
    }

    private boolean isEarly(Send send, Delivery delivery) {
        return delivery.startMs() < send.startMs() + MessageKind.of(send.key()).delayMs()
                && clocks.stream().noneMatch(clock -> madeDue(clock, send, delivery));
    }

    /** A delay level counts from the store time. A timed message carries its client's time. */
    private static boolean madeDue(History.WrongClock clock, Send send, Delivery delivery) {
        return clock.offset().isNegative()
                ? MessageKind.of(send.key()) == MessageKind.DELAYED && clock.overlaps(send.startMs(), send.endMs())
                : clock.overlaps(send.startMs(), delivery.startMs());
    }

    List<Violation> overdue() {
        Checker.require(!health.isEmpty(), "samples of the groups' health");
        return messages.acknowledged()
                .sorted(Comparator.comparingLong(Send::endMs))
                .flatMap(send -> messages.receiptsOf(send)
                        // An orderly consumer also waits for its locks.
                        .filter(receipt -> receipt.consumer() != ConsumerKind.ORDERLY)
                        .filter(receipt -> wasOkBetween(
                                dueMs(send, receipt) + OVERDUE_MS,
                                messages.firstDelivery(receipt)
                                        .map(Delivery::startMs)
                                        .orElse(Long.MAX_VALUE)))
                        .map(receipt -> new Violation(Rule.OVERDUE, send, "owed to " + receipt.consumer())))
                .toList();
    }

    /** The latest time that RocketMQ's own timers allow. */
    private static long dueMs(Send send, Receipt receipt) {
        MessageKind kind = MessageKind.of(send.key());
        long waitMs = switch (kind) {
            case TRANSACTION, CHECKED -> CHECK_INTERVAL_MS;
            case RETRIED -> RETRY_MS;
            default -> kind.delayMs();
        };
        return send.endMs() + waitMs + (receipt.consumer() == ConsumerKind.POP ? INVISIBLE_MS : 0);
    }

    /** Whether the groups were ok without a break, for as long as a consumer may need, until some moment in this span. */
    private boolean wasOkBetween(long fromMs, long untilMs) {
        if (fromMs >= untilMs) {
            return false;
        }
        long okSinceMs = Long.MAX_VALUE;
        for (History.Health sample : health) {
            okSinceMs = sample.ok() ? Math.min(okSinceMs, sample.endMs()) : Long.MAX_VALUE;
            if (sample.startMs() >= fromMs && sample.endMs() < untilMs && okSinceMs <= sample.startMs() - POLL_MS) {
                return true;
            }
        }
        return false;
    }
}
