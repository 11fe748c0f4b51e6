package io.mqcontroller.agent.log.comparison.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class RepairDecisionTest {
    @Test
    void whoseMessagesAreWholeIsRight() {
        assertEquals(RepairDecision.COPY_FROM_MASTER, RepairDecision.of(false, true, false));
        assertEquals(RepairDecision.MASTER_IS_DAMAGED, RepairDecision.of(true, false, false));
        assertEquals(RepairDecision.COPY_FROM_OTHERS, RepairDecision.of(false, false, true));
    }

    @Test
    void ofTwoWholeLogsTheMastersCountsUnlessTheyAreTwoHistories() {
        assertEquals(RepairDecision.COPY_FROM_MASTER, RepairDecision.of(true, true, true));
        assertEquals(RepairDecision.OTHER_MESSAGES, RepairDecision.of(true, true, false));
    }
}
