package io.mqcontroller.agent.compat;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.replication.StoreTruncation;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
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

    @Test
    void anAppendWakesAMasterThatIsAlone() throws Exception {
        StoreReplica master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        master.lead(1, Set.of(1L));

        assertDispatchedWithoutPolling(master, () -> master.write("m", 1));
    }

    @Test
    void aConfirmationWakesAMaster() throws Exception {
        StoreReplica master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        StoreReplica slave = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        master.lead(1, Set.of(1L));
        master.write("first", 1);
        slave.follow(master, 1);
        slave.awaitAllOf(master);
        master.store().getMessageStoreConfig().setAllAckInSyncStateSet(true);
        master.replication().setSyncStateSet(Set.of(1L, 2L));

        assertDispatchedWithoutPolling(master, () -> master.write("m"));
    }

    private static void assertDispatchedWithoutPolling(StoreReplica replica, Runnable write) {
        DispatcherLoop loop = loopOf(replica);
        loop.restFor(TimeUnit.HOURS.toNanos(1));
        try {
            for (int message = 0; message < 3; message++) {
                within("the dispatcher rests").until(() -> loop.equals(LockSupport.getBlocker(loop)));
                write.run();
                long end = replica.store().getMaxPhyOffset();
                within("the message is dispatched").until(() -> replica.store().getReputFromOffset() == end);
            }
        } finally {
            loop.restFor(TimeUnit.MILLISECONDS.toNanos(100));
            DispatcherLoop.wake(replica.store());
        }
    }

    private static DispatcherLoop loopOf(StoreReplica replica) {
        return assertInstanceOf(
                DispatcherLoop.class, StoreInternals.threadOf(StoreInternals.dispatcher(replica.store())));
    }
}
