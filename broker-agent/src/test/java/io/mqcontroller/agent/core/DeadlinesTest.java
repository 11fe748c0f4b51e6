package io.mqcontroller.agent.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.core.Deadlines.Deadline;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class DeadlinesTest {
    private final Deadlines deadlines = new Deadlines();
    private long nowMs;

    private Deadline rejectAttempt() {
        Deadline deadline = deadlines.ofSend(() -> Optional.of("a"), 3_000, false, nowMs);
        nowMs = deadline.earliestRejectionMs();
        deadlines.onFailure("a", deadline, nowMs);
        return deadline;
    }

    @Test
    void rejectionsSlowDownAlsoBeyondTheFirstDeadlineUntilTheClientPauses() {
        List<Deadline> attempts = Stream.generate(this::rejectAttempt).limit(11).toList();

        assertEquals(
                List.of(0L, 0L, 0L, 50L, 100L, 200L, 400L, 800L, 800L, 800L, 800L),
                attempts.stream()
                        .map(each -> each.earliestRejectionMs() - each.arrivedMs())
                        .toList());
        assertEquals(new Deadline(2_500, true, 10, 2_350), attempts.get(9));
        assertEquals(new Deadline(5_650, false, 11, 3_150), attempts.get(10));

        nowMs += Deadlines.MARGIN_MS;
        assertEquals(Deadline.ofFirstAttempt(nowMs, 2_500), rejectAttempt());
    }
}
