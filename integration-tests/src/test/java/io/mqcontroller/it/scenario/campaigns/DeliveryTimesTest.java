package io.mqcontroller.it.scenario.campaigns;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.delivery.Delivery;
import io.mqcontroller.it.delivery.MessageKind;
import io.mqcontroller.it.history.Send;
import io.mqcontroller.it.scenario.campaigns.DeliveryTimes.WrongClock;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Shows that both checks can fail. Each message is sent at second 10. */
@NullMarked
class DeliveryTimesTest {
    private static final Duration AHEAD = Duration.ofHours(1);
    private static final Duration BEHIND = Duration.ofDays(-1);

    @Test
    void onlyAClockThatIsWrongAtTheTimeExcusesAnEarlyDelivery() {
        assertFalse(isEarly(MessageKind.TIMED, 15));
        assertTrue(isEarly(MessageKind.TIMED, 14));
        assertFalse(isEarly(MessageKind.TIMED, 14, new WrongClock(12_000, 13_000, AHEAD)));
        assertTrue(isEarly(MessageKind.TIMED, 14, new WrongClock(0, 9_000, AHEAD)));
        assertTrue(isEarly(MessageKind.TIMED, 14, new WrongClock(0, 11_000, BEHIND)));
        assertFalse(isEarly(MessageKind.DELAYED, 14, new WrongClock(0, 11_000, BEHIND)));
        assertTrue(isEarly(MessageKind.DELAYED, 14, new WrongClock(12_000, 20_000, BEHIND)));
    }

    @Test
    void aDeliveryThatIsAMinuteOverdueMustBeReported() {
        assertTrue(isUnreported(80, 200));
        assertFalse(isUnreported(80, 70));
        assertFalse(isUnreported(74, 200));
    }

    private static boolean isEarly(MessageKind kind, long second, WrongClock... clocks) {
        return history(kind, second).early(List.of(clocks)).isPresent();
    }

    private static boolean isUnreported(long second, long reportedFromSecond) {
        return history(MessageKind.TIMED, second)
                .overdueUnreported(LongStream.range(0, 100)
                        .mapToObj(s -> new HealthWatch.Sample(s * 1_000, s * 1_000 + 10, s < reportedFromSecond))
                        .toList())
                .isPresent();
    }

    private static DeliveryTimes history(MessageKind kind, long second) {
        String key = kind + "-0";
        return new DeliveryTimes(
                List.of(new Send(10_000, 10_010, Send.Outcome.ACKNOWLEDGED, key, "")),
                kind.consumers().stream()
                        .map(consumer -> new Delivery(second * 1_000, second * 1_000, consumer, 1, key, "a/0"))
                        .toList());
    }
}
