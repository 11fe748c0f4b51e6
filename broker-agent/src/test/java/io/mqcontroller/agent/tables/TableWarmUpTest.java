package io.mqcontroller.agent.tables;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.Test;

class TableWarmUpTest {
    @Test
    void theScratchSlaveJoins() throws Exception {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        try {
            assertTrue(TableWarmUp.run(thread));
        } finally {
            thread.shutdownNow();
        }
    }
}
