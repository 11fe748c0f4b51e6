package io.mqcontroller.agent.metadata.locks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.clients.consumers.ConsumerClaims;
import io.mqcontroller.agent.compat.FifoBatches;
import io.mqcontroller.agent.compat.LockInternals;
import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.metadata.tables.Table;
import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.mqcontroller.agent.replication.StoreReplica;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.message.MessageQueue;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves claims from one broker to another, with the tables of the release on the class path. */
@Tag("stores")
@NullMarked
class StandbyTablesTest {
    private static final MessageQueue QUEUE = new MessageQueue("t", "b", 3);

    private final BrokerController master;
    private final BrokerController slave;
    private long nowMs;

    StandbyTablesTest(@TempDir Path folder) {
        master = UnstartedBroker.in(folder.resolve("master"));
        slave = UnstartedBroker.in(folder.resolve("slave"));
    }

    @AfterEach
    void stop() {
        UnstartedBroker.stop(master);
        UnstartedBroker.stop(slave);
    }

    private static void switchOver(StandbyTable from, StandbyTable to) {
        Map<String, String> entries = from.entries();
        to.entries().keySet().forEach(to::remove);
        entries.forEach(to::put);
        from.follow();
        to.lead();
        assertEquals(entries, from.entries(), "a former master can be elected again");
    }

    @Test
    void aLockMovesWithTheRoleAndSoDoesItsRelease() {
        QueueLockTable first = new QueueLockTable(master.getRebalanceLockManager());
        QueueLockTable second = new QueueLockTable(slave.getRebalanceLockManager());
        first.lead();
        master.getRebalanceLockManager().tryLock("g", QUEUE, "x");
        master.getRebalanceLockManager().tryLock("g".repeat(70_000), QUEUE, "x");
        assertEquals(1, first.entries().size());

        switchOver(first, second);
        assertFalse(slave.getRebalanceLockManager().tryLock("g", QUEUE, "y"));
        assertTrue(slave.getRebalanceLockManager().tryLock("g", QUEUE, "x"));

        slave.getRebalanceLockManager().unlockBatch("g", Set.of(QUEUE), "x");
        switchOver(second, first);
        assertTrue(master.getRebalanceLockManager().tryLock("g", QUEUE, "y"));
    }

    @Test
    void aBatchMovesWithItsOffsetAndStaysWhileItIsOpen() {
        FifoTable first = fifo(master);
        FifoTable second = fifo(slave);
        popped(0, 7, 1);
        popped(1, 9, 3);
        popped(2, 500, 0);
        first.lead();

        switchOver(first, second);
        assertEquals(9, slave.getConsumerOffsetManager().queryOffset("g", "t", 1));
        assertEquals(Set.of("0@t@g", "1@t@g"), second.entries().keySet(), "the third lies beyond its queue");
        assertEquals(first.get("0@t@g"), second.get("0@t@g"));

        nowMs = FifoTable.ACKNOWLEDGED_KEPT_MS + 1;
        assertEquals(Set.of("0@t@g"), second.entries().keySet());
    }

    private void popped(int queue, long offset, int acknowledgedBits) {
        FifoBatches.of(master)
                .put(
                        "t@g",
                        queue,
                        "{\"popTime\":5,\"i\":60000,\"o\":[7,1],\"oc\":{7:2},\"cm\":" + acknowledgedBits + "}");
        master.getConsumerOffsetManager().commitOffset("test", "g", "t", queue, offset);
    }

    private FifoTable fifo(BrokerController broker) {
        return new FifoTable(
                "fifo", FifoBatches.of(broker), broker.getConsumerOffsetManager(), (topic, queue) -> 100, () -> nowMs);
    }

    @Test
    void aLockKeepsItsAgeThroughRoleChanges() {
        ConsumerTables first = new ConsumerTables(master);
        ConsumerTables second = new ConsumerTables(slave);
        first.claims.lead();
        master.getRebalanceLockManager().tryLock("g", QUEUE, "dead");
        LockInternals.setAge(master.getRebalanceLockManager(), "g", QUEUE, 20_000);

        first.handOverTo(second);
        second.handOverTo(first);

        assertTrue(LockInternals.ageMs(master.getRebalanceLockManager(), "g", QUEUE)
                        .orElseThrow()
                >= 20_000);
        assertFalse(master.getRebalanceLockManager().tryLock("g", QUEUE, "next"));
    }

    @Test
    void aLockFromAClockThatWasAheadAgesFromNow() {
        ConsumerTables tables = new ConsumerTables(master);
        tables.claims.lead();
        master.getRebalanceLockManager().tryLock("g", QUEUE, "dead");
        LockInternals.setAge(master.getRebalanceLockManager(), "g", QUEUE, -3_600_000);

        tables.claims.followClock();

        assertTrue(LockInternals.ageMs(master.getRebalanceLockManager(), "g", QUEUE)
                        .orElseThrow()
                >= 0);
        assertFalse(master.getRebalanceLockManager().tryLock("g", QUEUE, "next"));
    }

    @Test
    void aBatchFromAClockThatWasAheadBlocksForItsInvisibleTimeOnly() throws Exception {
        long futureMs = System.currentTimeMillis() + 3_600_000;
        String batch = "{\"popTime\":%d,\"l\":%d,\"i\":%d,\"o\":[7,1],\"cm\":0%s}";
        FifoBatches batches = FifoBatches.of(master);
        batches.put("t@g", 0, batch.formatted(futureMs, futureMs, 1, ""));
        batches.put("t@g", 1, batch.formatted(futureMs, futureMs, 600_000, ""));
        // Only its invisible time was changed under the wrong clock.
        batches.put("t@g", 2, batch.formatted(5, futureMs, 1, ",\"ot\":{8:" + (futureMs + 1) + "}"));
        FifoTable table = fifo(master);
        table.lead();
        assertTrue(isBlocked(0) && isBlocked(1) && isBlocked(2));

        table.followClock();

        StoreReplica.within("the short batches are visible").until(() -> !isBlocked(0) && !isBlocked(2));
        assertTrue(isBlocked(1));
        assertTrue(batches.encode("t@g", 1).orElseThrow().contains("\"popTime\":" + futureMs), "receipts stay valid");
    }

    /** The manager has another type from 5.4 on. */
    private boolean isBlocked(int queue) throws ReflectiveOperationException {
        Object manager =
                BrokerController.class.getMethod("getConsumerOrderInfoManager").invoke(master);
        return (Boolean) manager.getClass()
                .getMethod("checkBlock", String.class, String.class, String.class, int.class, long.class)
                .invoke(manager, "attempt", "t", "g", queue, 1L);
    }

    private static final class ConsumerTables {
        final List<Table<?>> tables = new ArrayList<>();
        final ConsumerClaims claims;

        @SuppressWarnings("NullAway") // No request is served, so no table needs its replication.
        ConsumerTables(BrokerController broker) {
            claims = new ConsumerClaims(broker, table -> {
                tables.add(table);
                return null;
            });
        }

        void handOverTo(ConsumerTables next) {
            claims.beforeFollow(new SlaveRole(2, 1, 1, "master:10911", ""));
            for (int i = 0; i < tables.size(); i++) {
                ((StandbyTable) tables.get(i)).entries().forEach(next.tables.get(i)::put);
            }
            next.claims.lead();
        }
    }
}
