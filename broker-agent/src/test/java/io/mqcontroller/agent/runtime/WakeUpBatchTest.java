package io.mqcontroller.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class WakeUpBatchTest {
    private final WakeUpBatch batch = new WakeUpBatch();
    private final AtomicInteger woken = new AtomicInteger();
    private final Runnable wakeUp = woken::incrementAndGet;

    @Test
    void aSeriesWakesEachThreadOnce() {
        batch.collect(() -> WakeUpBatch.runOrDefer(wakeUp));
        batch.collect(() -> WakeUpBatch.runOrDefer(wakeUp));
        assertEquals(0, woken.get());

        batch.release();
        batch.release();

        assertEquals(1, woken.get());
    }

    @Test
    void aFailedTaskDefersNoLaterWakeUp() {
        assertThrows(
                IllegalStateException.class,
                () -> batch.collect(() -> {
                    throw new IllegalStateException();
                }));

        WakeUpBatch.runOrDefer(wakeUp);

        assertEquals(1, woken.get());
    }
}
