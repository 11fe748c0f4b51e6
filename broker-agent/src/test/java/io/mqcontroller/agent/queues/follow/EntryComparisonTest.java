package io.mqcontroller.agent.queues.follow;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.store.CheckedBlocks;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.rocketmq.store.ConsumeQueue;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damages the queue of a slave that has already been compared, as a second process on its store does. */
@NullMarked
@Tag("stores")
class EntryComparisonTest extends StoreScenario {
    private static final int MESSAGES = 300;

    private StoreReplica master;
    private StoreReplica slave;

    @BeforeEach
    void replicate() throws Exception {
        master = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        slave = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        master.lead(1, Set.of(1L));
        master.write("m", MESSAGES);
        follow();
        slave.awaitAllReadable();
    }

    @Test
    void damageAfterAPassIsFoundByTheNext() throws Exception {
        zero(100, 121);
        awaitCorrected(100, 121);
        zero(250, MESSAGES - 250);
        awaitCorrected(250, MESSAGES - 250);
        slave.awaitAllReadable();
    }

    @Test
    void aRestartResumesThePassAndThenComparesTheRest() throws Exception {
        slave.close();
        Path position = slave.folder().resolve("queueCheckpoint-compared");
        Files.write(position, CheckedBlocks.encode(1, out -> {
            out.writeUTF("t");
            out.writeInt(0);
            out.writeLong(200);
        }));
        slave.restart(false);
        zero(10, 1);
        zero(220, 1);
        AtomicBoolean resumed = new AtomicBoolean();
        slave.host().afterCall = () -> resumed.compareAndSet(false, isIntact(220) && !isIntact(10));
        follow();

        awaitCorrected(10, 1);

        assertTrue(resumed.get());
        StoreReplica.within("the pass has ended").until(() -> Files.notExists(position));
    }

    private void follow() throws Exception {
        slave.follow(master, 1);
        slave.awaitAllOf(master);
    }

    private void zero(int from, int entries) throws IOException {
        Path queue = slave.folder().resolve("consumequeue/t/0").resolve("0".repeat(20));
        try (RandomAccessFile file = new RandomAccessFile(queue.toFile(), "rw")) {
            file.seek((long) from * ConsumeQueue.CQ_STORE_UNIT_SIZE);
            file.write(new byte[entries * ConsumeQueue.CQ_STORE_UNIT_SIZE]);
        }
    }

    private void awaitCorrected(int from, int entries) {
        StoreReplica.within("the entries are corrected").until(() -> {
            slave.queues().compareEntries();
            return IntStream.range(from, from + entries).allMatch(this::isIntact);
        });
    }

    private boolean isIntact(int offset) {
        return slave.store().getCommitLogOffsetInQueue("t", 0, offset)
                == master.store().getCommitLogOffsetInQueue("t", 0, offset);
    }
}
