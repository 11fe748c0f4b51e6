package io.mqcontroller.agent.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.replication.StoreTruncation;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks how far behind the end of the commit log a truncation looks. */
@NullMarked
@Tag("stores")
class LogResidueTest extends StoreScenario {

    /** More than one block of the search. */
    private static final int GAP_BYTES = 140_000;

    @Test
    void onlyAStartSearchesThroughZeros() throws Exception {
        StoreReplica replica = open();
        replica.lead(1, Set.of(1L));
        replica.write("m", 1);
        long end = replica.ranges().end();
        try (RandomAccessFile file = firstFile()) {
            file.seek(end + GAP_BYTES);
            file.write(1);
        }

        StoreTruncation.cut(replica.store(), end);
        assertEquals(1, read(end + GAP_BYTES, 1)[0], "a failover has searched");

        replica.restart(false);
        assertEquals(1, read(end + GAP_BYTES, 1)[0], "a start has erased");
        StoreTruncation.cut(replica.store(), end);
        assertEquals(0, read(end + GAP_BYTES, 1)[0]);
    }

    @Test
    void aTruncationErasesWhatFollowsAMessageOfZeros() throws Exception {
        StoreReplica replica = open();
        replica.lead(1, Set.of(1L));
        replica.write("m", 1);
        long kept = replica.ranges().end();
        replica.write("\0".repeat(GAP_BYTES), 1);
        replica.write("m", 1);
        int truncated = (int) (replica.ranges().end() - kept);

        StoreTruncation.cut(replica.store(), kept);

        assertArrayEquals(new byte[truncated], read(kept, truncated));
    }

    private StoreReplica open() throws Exception {
        return new StoreReplica(folder, 1, replicas)
                .with(config -> config.setMappedFileSizeCommitLog(1 << 20))
                .open();
    }

    private byte[] read(long offset, int length) throws IOException {
        try (RandomAccessFile file = firstFile()) {
            byte[] bytes = new byte[length];
            file.seek(offset);
            file.readFully(bytes);
            return bytes;
        }
    }

    private RandomAccessFile firstFile() throws IOException {
        return new RandomAccessFile(
                folder.resolve("commitlog").resolve("0".repeat(20)).toFile(), "rw");
    }
}
