package io.mqcontroller.it.lifecycle;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.operator.OperatorCommand;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class TemporaryRejectionsTest {
    @Test
    void aSwitchoverIsRetriedOnlyIfItDidNotBegin() {
        assertTrue(isAccepted(0, ""));
        assertFalse(isAccepted(4, "mqctl: NOT_CONNECTED: replica 2 is not replicating from the master 1\n"));
        assertThrows(AssertionError.class, () -> isAccepted(4, "mqctl: PROMOTION_FAILED: replica 2 was elected\n"));
        assertThrows(AssertionError.class, () -> isAccepted(4, "mqctl: OVERTAKEN: replica 3 was elected\n"));
        assertThrows(AssertionError.class, () -> isAccepted(3, "mqctl: no leader responded\n"));
    }

    private static boolean isAccepted(int exitCode, String errors) {
        return TemporaryRejections.SWITCHOVER.isAccepted(new OperatorCommand.Result(exitCode, "", errors));
    }
}
