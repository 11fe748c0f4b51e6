package io.mqcontroller.agent.clients.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.runtime.WritePermit;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

class WritesInProgressTest {
    private final WritePermit permit = new WritePermit();
    private final WritesInProgress writes = new WritesInProgress(permit);

    @Test
    void aWriteThatSawThePermitIsWaitedFor() {
        permit.grantWithoutEnd(4);
        duringWrite(ticket -> {
            permit.revoke();
            assertFalse(writes.awaitNone(20));
            assertFalse(writes.mayAcknowledge(ticket));
        });
        assertTrue(writes.awaitNone(20));
    }

    @Test
    void aRefusedWriteIsCountedOffToo() {
        duringWrite(ticket -> assertEquals(WritePermit.REFUSED, ticket));
        assertTrue(writes.awaitNone(0));
    }

    @Test
    void aRejectedWriteDoesNotSuspendAPause() {
        permit.grantWithoutEnd(4);
        permit.pause();
        duringWrite(_ -> assertFalse(writes.mayAppend()));
    }

    @Test
    void aWriteThatHasBegunOutlastsAPauseButNotThePermit() {
        permit.grantWithoutEnd(4);
        duringWrite(_ -> {
            permit.pause();
            assertTrue(writes.mayAppend());
            permit.revoke();
            assertFalse(writes.mayAppend());
        });
    }

    @Test
    void aWriteIsAcknowledgedUnderItsOwnEpochOnly() {
        permit.grantWithoutEnd(4);
        duringWrite(ticket -> {
            assertTrue(writes.mayAcknowledge(ticket));
            permit.grantWithoutEnd(6);
            assertFalse(writes.mayAcknowledge(ticket));
        });
    }

    private void duringWrite(LongConsumer checks) {
        boolean ran = writes.run(false, ticket -> {
            checks.accept(ticket);
            return true;
        });
        assertTrue(ran);
    }
}
