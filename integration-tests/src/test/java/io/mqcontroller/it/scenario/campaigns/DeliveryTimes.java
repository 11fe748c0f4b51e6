package io.mqcontroller.it.scenario.campaigns;

import io.mqcontroller.it.delivery.ConsumerKind;
import io.mqcontroller.it.delivery.Delivery;
import io.mqcontroller.it.delivery.MessageKind;
import io.mqcontroller.it.delivery.Receipt;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.scenario.campaigns.HealthWatch.Sample;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Checks when the reference application got its messages. All times are those of the machine's own clock. */
@NullMarked
record DeliveryTimes(List<Send> sends, List<Delivery> deliveries) {
    private static final long OVERDUE_MS = 60_000;

    /** RocketMQ's defaults: the longest check interval of any release, and a pop's invisible time. */
    private static final long CHECK_INTERVAL_MS = 60_000;

    private static final long INVISIBLE_MS = 60_000;

    /** The first retry level. */
    private static final long RETRY_MS = 10_000;

    /** A consumer can wait this long for a poll that a lost master was holding, although the group has recovered. */
    private static final long POLL_MS = 30_000;

    /** A broker's clock was off by this much between two times. */
    record WrongClock(long fromMs, long untilMs, Duration offset) {
        boolean overlaps(long beginMs, long endMs) {
            return fromMs <= endMs && beginMs <= untilMs;
        }
    }

    /** The first delivery that was not due by any clock that a broker had at the time. */
    Optional<Delivery> early(List<WrongClock> clocks) {
        Map<String, Send> byKey = sends.stream().collect(Collectors.toMap(Send::key, Function.identity()));
        return deliveries.stream()
                .filter(delivery -> {
                    Send send = byKey.get(delivery.key());
                    return send != null
                            && delivery.startMs()
                                    < send.startMs()
                                            + MessageKind.of(send.key()).delayMs()
                            && clocks.stream().noneMatch(clock -> madeDue(clock, send, delivery));
                })
                .findFirst();
    }

    /** A delay level counts from the store time. A timed message carries its client's time. */
    private static boolean madeDue(WrongClock clock, Send send, Delivery delivery) {
        return clock.offset().isNegative()
                ? MessageKind.of(send.key()) == MessageKind.DELAYED && clock.overlaps(send.startMs(), send.endMs())
                : clock.overlaps(send.startMs(), delivery.startMs());
    }

    /** The first delivery that was a minute overdue while the groups were ok. */
    Optional<Receipt> overdueUnreported(List<Sample> samples) {
        Map<Receipt, Long> firstMs = deliveries.stream()
                .collect(Collectors.toMap(
                        delivery -> new Receipt(delivery.key(), delivery.consumer()), Delivery::startMs, Math::min));
        return sends.stream()
                .filter(Send::isAcknowledged)
                .sorted(Comparator.comparingLong(Send::endMs))
                .flatMap(send -> MessageKind.of(send.key()).consumers().stream()
                        // An orderly consumer also waits for its locks.
                        .filter(consumer -> consumer != ConsumerKind.ORDERLY)
                        .map(consumer -> new Receipt(send.key(), consumer))
                        .filter(receipt -> wasOkBetween(
                                samples,
                                dueMs(send, receipt) + OVERDUE_MS,
                                firstMs.getOrDefault(receipt, Long.MAX_VALUE))))
                .findFirst();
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
    private static boolean wasOkBetween(List<Sample> samples, long fromMs, long untilMs) {
        if (fromMs >= untilMs) {
            return false;
        }
        long okSinceMs = Long.MAX_VALUE;
        for (Sample sample : samples) {
            okSinceMs = sample.ok() ? Math.min(okSinceMs, sample.endMs()) : Long.MAX_VALUE;
            if (sample.startMs() >= fromMs && sample.endMs() < untilMs && okSinceMs <= sample.startMs() - POLL_MS) {
                return true;
            }
        }
        return false;
    }
}
