package io.mqcontroller.agent.compat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.nio.file.Files;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("stores")
class DispatcherStopTest extends StoreScenario {
    /** A master of 5.3.3 did not end within a minute in the campaign of seed 14100. */
    @Test
    void storeClosesInOrderThoughAPartOfItsLogIsNotConfirmed() throws Exception {
        StoreReplica master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        master.lead(1, Set.of(1L));
        master.write("confirmed", 5);
        long confirmed = master.ranges().end();
        master.write("open", 3);
        StoreReplica slave = new StoreReplica(folder.resolve("2"), 2, replicas);
        slave.restart(false);
        slave.copy(master, master.ranges().end(), confirmed);
        StoreReplica.within("what is confirmed is in the queue")
                .untilAsserted(() -> assertEquals(5, slave.store().getMaxOffsetInQueue("t", 0)));
        Thread dispatcher = StoreInternals.threadOf(StoreInternals.dispatcher(slave.store()));

        slave.close();

        assertFalse(dispatcher.isAlive(), "RocketMQ gave up waiting for the thread that builds the queues");
        assertFalse(Files.exists(folder.resolve("2/abort")), "the next start would take it for a crash");
        slave.restart(false);
        slave.store().setConfirmOffset(slave.ranges().end());
        slave.awaitAllReadable();
    }
}
