package io.mqcontroller.agent.jobs.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class UnfitNoticeTest {
    private final List<String> console = new ArrayList<>();
    private final UnfitNotice notice = new UnfitNotice(console::add);
    private long nowS;

    @Test
    void aLastingCauseIsPrintedOnceAndAShortOneNever() {
        lasts(Optional.empty(), 10);
        lasts(Optional.of("catching up"), 2);
        lasts(Optional.of("wrong\ncredentials"), 60);
        lasts(Optional.empty(), 10);
        assertEquals(
                List.of("mqbroker: not fit to be master: wrong credentials", "mqbroker: fit to be master again"),
                console);
    }

    private void lasts(Optional<String> cause, int seconds) {
        for (int i = 0; i < seconds; i++) {
            notice.update(cause, TimeUnit.SECONDS.toNanos(nowS++));
        }
    }
}
