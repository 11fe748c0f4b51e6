package io.mqcontroller.raft.log;

import static io.mqcontroller.raft.log.Entries.append;
import static io.mqcontroller.raft.log.Entries.chainOf;
import static io.mqcontroller.raft.log.Entries.hardState;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mqcontroller.raft.core.Entry;
import io.mqcontroller.raft.core.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests on a log that RocksDB wrote: two blocks, of which the second begins within a batch and holds some more. */
@Tag("extended")
class WriteAheadLogTest {
    private static final int SECTOR_BYTES = 512;

    @TempDir
    private Path temp;

    private Path copy;
    private byte[] written;

    /** Where the log ended when it was new, and after each synced batch. */
    private final TreeSet<Integer> batchEnds = new TreeSet<>();

    @BeforeEach
    void writeLog() throws IOException {
        Path directory = temp.resolve("store");
        try (RocksLogStore store = RocksLogStore.open(directory, new StoreOwner("cluster-a", new NodeId("n0")))) {
            Path log = theLogIn(directory);
            batchEnds.add((int) Files.size(log));
            while (batchEnds.last() <= WalBlock.BYTES) {
                writeBatch(store, log, 10);
            }
            for (int count : new int[] {1, 1, 1, 25}) {
                writeBatch(store, log, count);
            }
            written = Files.readAllBytes(log);
        }
        copy = Files.createDirectory(temp.resolve("copy")).resolve("000004.log");
    }

    private void writeBatch(LogStore store, Path log, int entries) throws IOException {
        int batch = batchEnds.size();
        store.write(List.of(
                hardState(batch, 7, "n1", batch), append(batch, chainOf(Entry.CHAIN_START, 7, 100L * batch, entries))));
        batchEnds.add((int) Files.size(log));
    }

    private static Path theLogIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private int lengthAfterCheckOf(byte[] log) throws IOException {
        // Not emptied before: file systems write out at once what replaces a file, which takes milliseconds.
        try (FileChannel file = FileChannel.open(copy, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(log));
            file.truncate(log.length);
        }
        WriteAheadLog.cutTornTails(copy.getParent());
        return (int) Files.size(copy);
    }

    @Test
    void anyFlippedBitOfTheLastBlockIsRefused() throws IOException {
        assertEquals(written.length, lengthAfterCheckOf(written));
        for (int at = WalBlock.BYTES; at < written.length; at++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] flipped = written.clone();
                flipped[at] ^= (byte) (1 << bit);
                assertThrows(
                        DamagedStoreException.class,
                        () -> lengthAfterCheckOf(flipped),
                        "bit " + bit + " of byte " + at);
                assertEquals(written.length, Files.size(copy));
            }
        }
    }

    @Test
    void aLogThatEndsAnywhereIsCutToItsWholeBatches() throws IOException {
        for (int length = WalBlock.BYTES - SECTOR_BYTES; length <= written.length; length++) {
            assertEquals(batchEnds.floor(length), lengthAfterCheckOf(Arrays.copyOf(written, length)));
        }
    }

    @Test
    void sectorsThatWereNeverWrittenAtTheEndAreCutOff() throws IOException {
        for (int sector = SECTOR_BYTES; sector < written.length; sector += SECTOR_BYTES) {
            byte[] rest = Arrays.copyOf(Arrays.copyOf(written, sector), written.length + 5000);
            assertEquals(batchEnds.floor(sector), lengthAfterCheckOf(rest), "written up to " + sector);
        }
    }

    @Test
    void aSectorThatIsMissingInTheLastBatchIsOneThatWasNotSynced() throws IOException {
        int lastBatch = batchEnds.lower(written.length);
        byte[] torn = withoutSector(lastBatch / SECTOR_BYTES + 1);
        assertEquals(lastBatch, lengthAfterCheckOf(torn));
    }

    @Test
    void aSectorThatIsMissingBeforeAnotherBatchIsRefused() throws IOException {
        for (int sector = 0; (sector + 1) * SECTOR_BYTES <= batchEnds.lower(written.length); sector++) {
            byte[] damaged = withoutSector(sector);
            assertThrows(DamagedStoreException.class, () -> lengthAfterCheckOf(damaged), "sector " + sector);
        }
    }

    private byte[] withoutSector(int sector) {
        byte[] without = written.clone();
        Arrays.fill(without, sector * SECTOR_BYTES, (sector + 1) * SECTOR_BYTES, (byte) 0);
        return without;
    }
}
