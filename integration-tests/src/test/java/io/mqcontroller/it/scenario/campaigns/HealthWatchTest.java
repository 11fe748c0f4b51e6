package io.mqcontroller.it.scenario.campaigns;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.history.History;
import io.mqcontroller.it.history.Send;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class HealthWatchTest {
    private static boolean isViolated(long outageSeconds, long reportedFromSecond) {
        return HealthWatch.unreportedOutage(
                        LongStream.range(0, 30)
                                .mapToObj(s -> new History.Health(s * 1_000, s * 1_000 + 10, s < reportedFromSecond))
                                .toList(),
                        LongStream.range(0, 30)
                                .mapToObj(s -> new Send(
                                        s * 1_000,
                                        s * 1_000 + 10,
                                        s < outageSeconds ? Send.Outcome.REFUSED : Send.Outcome.ACKNOWLEDGED,
                                        "key",
                                        ""))
                                .toList())
                .isPresent();
    }

    @Test
    void onlyALongOutageThatIsNotReportedInTimeViolates() {
        assertTrue(isViolated(20, 11));
        assertFalse(isViolated(20, 10));
        assertFalse(isViolated(7, 30));
    }
}
