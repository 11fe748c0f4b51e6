package io.mqcontroller.agent.queues.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Gives the agent a store whose unmodified broker has not moved the confirm offset since it began the log. */
@NullMarked
@Tag("stores")
class ConversionTest extends StoreScenario {
    private static final int MESSAGES = 1_000;
    private static final int LOGICS_TIME_IN_CHECKPOINT = 8;
    private static final int CONFIRM_OFFSET_IN_CHECKPOINT = 32;

    /** The lowest position that a started store has dispatched. */
    private final AtomicLong dispatchedFrom = new AtomicLong(Long.MAX_VALUE);

    /** A master without slaves under RocketMQ's controller has epochs, and does not move that offset either. */
    @ParameterizedTest(name = "killed: {0}, with epochs: {1}")
    @CsvSource({"false, false", "false, true", "true, false"})
    void theFirstPromotionAndJoinReadOnlyTheTail(boolean killed, boolean withEpochs) throws Exception {
        StoreReplica master = unmodifiedStore(withEpochs);
        StoreReplica slave = new StoreReplica(folder.resolve("2"), 2, replicas);
        slave.copyOf(master);
        startCounting(master, killed);
        startCounting(slave, killed);
        long end = master.ranges().end();

        master.lead(2, Set.of(1L));
        slave.follow(master, 2);
        master.write("new", 1);
        slave.awaitAllOf(master);

        master.awaitAllReadable();
        slave.awaitAllReadable();
        assertEquals(MESSAGES + 1, slave.store().getMaxOffsetInQueue("t", 0));
        assertTrue(dispatchedFrom.get() >= end - (killed ? StoreReplica.FILE_BYTES : 0), dispatchedFrom + " of " + end);
    }

    @Test
    void entriesThatACrashMayHaveLostAreDispatchedAgain() throws Exception {
        StoreReplica master = unmodifiedStore(false);
        setInCheckpoint(master, LOGICS_TIME_IN_CHECKPOINT, 1);
        startCounting(master, true);

        master.lead(1, Set.of(1L));

        assertEquals(0, dispatchedFrom.get());
    }

    private StoreReplica unmodifiedStore(boolean withEpochs) throws Exception {
        StoreReplica replica = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        if (withEpochs) {
            replica.lead(1, Set.of(1L));
        }
        replica.write("m".repeat(1_000), MESSAGES);
        replica.awaitAllReadable();
        replica.close();
        Files.delete(replica.folder().resolve("queueCheckpoint"));
        setInCheckpoint(replica, CONFIRM_OFFSET_IN_CHECKPOINT, 0);
        // As if the queues had been flushed well after the last message.
        setInCheckpoint(replica, LOGICS_TIME_IN_CHECKPOINT, System.currentTimeMillis() + 10_000);
        return replica;
    }

    private static void setInCheckpoint(StoreReplica replica, int position, long value) throws Exception {
        Path checkpoint = replica.folder().resolve("checkpoint");
        try (RandomAccessFile file = new RandomAccessFile(checkpoint.toFile(), "rw")) {
            file.seek(position);
            file.writeLong(value);
        }
    }

    private void startCounting(StoreReplica replica, boolean killed) throws Exception {
        replica.afterLoad(store -> store.getDispatcherList()
                .add(message -> dispatchedFrom.accumulateAndGet(message.getCommitLogOffset(), Math::min)));
        replica.restart(killed);
    }
}
