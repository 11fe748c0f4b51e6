package io.mqcontroller.agent.replication;

import static io.mqcontroller.agent.replication.StoreReplica.within;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts what a failover or a start reads, which must not grow with the store. */
@NullMarked
@Tag("stores")
class AgedStoreTest extends StoreScenario {
    private static final int ENTRIES_PER_FILE = 1_000;

    private final AtomicInteger reads = new AtomicInteger();

    @ParameterizedTest(name = "restarted: {0}")
    @ValueSource(booleans = {false, true})
    void aFailoverThatTruncatesReadsNoQuietQueue(boolean restarted) throws Exception {
        StoreReplica master = startWithCountedQueue(1, "quiet");
        StoreReplica next = startWithCountedQueue(2, "quiet");
        StoreReplica ahead = startWithCountedQueue(3, "quiet");
        master.lead(1, Set.of(1L));
        write(master, "quiet", 50);
        master.write("busy", 5);
        for (StoreReplica slave : Set.of(next, ahead)) {
            slave.follow(master, 1);
            slave.awaitAllOf(master);
            within("it has compared its queues").until(slave.queues().compareNow()::getAsBoolean);
            slave.queues().checkpoint();
            if (restarted) {
                slave.restart(false);
                slave.follow(master, 1);
                slave.awaitAllOf(master);
            }
        }
        next.disconnect();
        master.write("only on one slave", 5);
        ahead.awaitAllOf(master);
        within("it has dispatched them").until(() -> ahead.store().getMaxOffsetInQueue("t", 0) == 10);
        master.close();
        reads.set(0);

        next.lead(2, Set.of(2L));
        ahead.follow(next, 2);
        ahead.awaitAllOf(next);
        within("it has compared its queues").until(ahead.queues().compareNow()::getAsBoolean);

        assertEquals(5, ahead.store().getMaxOffsetInQueue("t", 0));
        assertEquals(0, reads.get());
    }

    @ParameterizedTest(name = "{0} entries remain")
    @ValueSource(ints = {ENTRIES_PER_FILE - 1, ENTRIES_PER_FILE, ENTRIES_PER_FILE + 1})
    void aTruncationReadsOnlyTheEndOfAQueue(int kept) throws Exception {
        StoreReplica replica = startWithCountedQueue(1, "t");
        replica.lead(1, Set.of(1L));
        write(replica, "t", kept);
        long end = replica.ranges().end();
        write(replica, "t", 3);
        replica.awaitAllReadable();
        reads.set(0);

        StoreTruncation.cut(replica.store(), end);

        assertTrue(reads.get() < 20, reads + " entries were read");
        assertEquals(kept, replica.store().getMaxOffsetInQueue("t", 0));
        replica.write("another message under the same offset", 1);
        replica.awaitAllReadable();
        replica.restart(false);
        assertEquals(kept + 1, replica.store().getMaxOffsetInQueue("t", 0));
    }

    /** The log's first file is made unreadable, so a replay from the first message would lose its entries. */
    @Test
    void aQueueThatLacksItsEndIsReplayedFromItsLastIntactEntry() throws Exception {
        StoreReplica replica = new StoreReplica(folder, 1, replicas);
        replica.restart(false);
        replica.lead(1, Set.of(1L));
        replica.write("m".repeat(1_000), 400);
        replica.awaitAllReadable();
        // RocketMQ's own recovery reads only the last files of the log.
        write(replica, "other", 3_000);
        long last = replica.store().getCommitLogOffsetInQueue("t", 0, 399);
        long second = replica.store().getCommitLogOffsetInQueue("t", 0, 1);
        replica.close();
        zero("consumequeue/t/0", 390 * ConsumeQueue.CQ_STORE_UNIT_SIZE, 10 * ConsumeQueue.CQ_STORE_UNIT_SIZE);
        zero("commitlog", second, 100);

        replica.restart(false);

        assertEquals(400, replica.store().getMaxOffsetInQueue("t", 0));
        assertEquals(second, replica.store().getCommitLogOffsetInQueue("t", 0, 1));
        assertEquals(last, replica.store().getCommitLogOffsetInQueue("t", 0, 399));
    }

    private void zero(String directory, long from, int bytes) throws Exception {
        Path first = folder.resolve(directory).resolve("0".repeat(20));
        assertTrue(Files.exists(first));
        try (RandomAccessFile file = new RandomAccessFile(first.toFile(), "rw")) {
            file.seek(from);
            file.write(new byte[bytes]);
        }
    }

    private static void write(StoreReplica master, String topic, int messages) {
        for (int i = 0; i < messages; i++) {
            MessageExtBrokerInner message = StoreReplica.message("m", Map.of());
            message.setTopic(topic);
            assertTrue(master.store().putMessage(message).isOk());
        }
    }

    private StoreReplica startWithCountedQueue(long id, String topic) throws Exception {
        StoreReplica replica = new StoreReplica(folder.resolve("replica-" + id), id, replicas);
        replica.afterLoad(store -> {
            CountedQueue queue = new CountedQueue(topic, replica.folder().resolve("consumequeue"), store);
            assertTrue(queue.load());
            queue.recover();
            store.getConsumeQueueTable().put(topic, new ConcurrentHashMap<>(Map.of(0, queue)));
        });
        replica.restart(false);
        return replica;
    }

    /** Counts the entries that are read from its files. */
    private final class CountedQueue extends ConsumeQueue {
        CountedQueue(String topic, Path directory, DefaultMessageStore store) {
            super(topic, 0, directory.toString(), ENTRIES_PER_FILE * CQ_STORE_UNIT_SIZE, store);
        }

        @Override
        public CqUnit get(long offset) {
            reads.incrementAndGet();
            return super.get(offset);
        }

        @Override
        public void correctMinOffset(long logBegin) {
            reads.addAndGet(2);
            super.correctMinOffset(logBegin);
        }

        @Override
        public void truncateDirtyLogicFiles(long position) {
            reads.addAndGet(ENTRIES_PER_FILE);
            super.truncateDirtyLogicFiles(position);
        }
    }
}
