package io.mqcontroller.agent.metadata.tables;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TableWarmUpTest {
    @Test
    void theScratchSlaveJoins() throws Exception {
        assertTrue(TableWarmUp.run());
    }
}
