package io.mqcontroller.agent.compat;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.replication.StoreTruncation;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class DispatcherLoopTest extends StoreScenario {
    @Test
    void dispatchesUnannouncedAppendsAndContinuesAfterATruncation() throws Exception {
        StoreReplica master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        master.lead(1, Set.of(1L));
        master.write("kept", 5);
        long kept = master.ranges().end();
        master.write("truncated", 3);
        long end = master.ranges().end();
        StoreReplica slave = new StoreReplica(folder.resolve("2"), 2, replicas);
        slave.restart(false);
        slave.copy(master, end, end);
        slave.awaitAllReadable();
        Thread first = loopOf(slave);

        StoreTruncation.cut(slave.store(), kept);
        slave.copy(master, end, end);

        slave.awaitAllReadable();
        assertFalse(first.isAlive());
        Thread second = loopOf(slave);
        slave.close();
        assertFalse(second.isAlive());
    }

    private static Thread loopOf(StoreReplica replica) {
        return assertInstanceOf(
                DispatcherLoop.class, StoreInternals.threadOf(StoreInternals.dispatcher(replica.store())));
    }
}
