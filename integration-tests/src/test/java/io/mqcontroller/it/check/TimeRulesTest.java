package io.mqcontroller.it.check;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.history.ConsumerKind;
import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.History.WrongClock;
import io.mqcontroller.it.history.MessageKind;
import io.mqcontroller.it.history.Send;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Shows that both rules can fail. Each message is sent at second 10. */
@NullMarked
class TimeRulesTest {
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
        return !new Checker(history(kind, second).setWrongClocks(List.of(clocks)))
                .violations(Rule.EARLY)
                .isEmpty();
    }

    private static boolean isUnreported(long second, long reportedFromSecond) {
        History history = history(MessageKind.TIMED, second)
                .setHealth(LongStream.range(0, 100)
                        .mapToObj(s -> new History.Health(s * 1_000, s * 1_000 + 10, s < reportedFromSecond))
                        .toList());
        return !new Checker(history).violations(Rule.OVERDUE).isEmpty();
    }

    private static History history(MessageKind kind, long second) {
        String key = kind + "-0";
        return new History(ConsumerKind.OF_APPLICATION)
                .addSends(List.of(new Send(10_000, 10_010, Send.Outcome.ACKNOWLEDGED, key, "")))
                .addLines(kind.consumers().stream()
                        .map(consumer ->
                                "DELIVERY %d %d %s 1 %s a/0 0".formatted(second * 1_000, second * 1_000, consumer, key))
                        .toList());
    }
}
