package io.mqcontroller.agent.services.timer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.rocketmq.store.timer.TimerMetrics;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("stores")
class LazyMetricsTest {
    @Test
    void savesOnlyChanges(@TempDir Path store) throws IOException {
        Path file = store.resolve("timermetrics");
        TimerMetrics metrics = new LazyMetrics(file.toString());
        metrics.persist();
        Files.delete(file);

        metrics.persist();
        assertFalse(Files.exists(file));

        metrics.getTopicPair("t").getCount().set(3);
        metrics.persist();
        TimerMetrics loaded = new TimerMetrics(file.toString());
        assertTrue(loaded.load());
        assertEquals(3, loaded.getTimingCount("t"));
    }
}
