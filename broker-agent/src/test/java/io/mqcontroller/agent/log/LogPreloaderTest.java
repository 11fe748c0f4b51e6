package io.mqcontroller.agent.log;

import static io.mqcontroller.agent.log.LogPreloader.AHEAD_BYTES;
import static io.mqcontroller.agent.log.LogPreloader.BULK_BYTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import org.apache.rocketmq.store.config.FlushDiskType;
import org.apache.rocketmq.store.logfile.DefaultMappedFile;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("stores")
@EnabledOnOs(OS.LINUX)
class LogPreloaderTest extends StoreScenario {
    private static final int FILE_BYTES = 4 * AHEAD_BYTES + 100;
    private static final int LARGEST_PAGE_BYTES = 64 << 10;
    private static final Path IO_COUNTERS = Path.of("/proc/thread-self/io");

    private MappedFile file;
    private final LogPreloader preloader = new LogPreloader(() -> file);

    @Test
    void aStoreWithSyncFlushPreloadsItsLog() throws Exception {
        StoreReplica master = new StoreReplica(folder, 1, replicas)
                .with(config -> {
                    config.setFlushDiskType(FlushDiskType.SYNC_FLUSH);
                    config.setMappedFileSizeCommitLog(FILE_BYTES);
                })
                .open();
        master.lead(1, Set.of(1L));
        master.write("before", 3);
        file = master.store().getCommitLog().getMappedFileQueue().getLastMappedFile();

        StoreReplica.within("the pages beyond the end are loaded").until(() -> isLoaded(0, AHEAD_BYTES));

        master.write("after", 3);
        master.awaitAllReadable();
    }

    /** Can fail only on a file system with large folios. */
    @Test
    void aSmallAppendDirtiesOnePageEvenAfterTheKernelHasBegunToReadAhead() throws IOException {
        assumeTrue(Files.isReadable(IO_COUNTERS), "the kernel has no I/O accounting");
        openFile(0);
        while (file.getWrotePosition() < 2 * AHEAD_BYTES) {
            assertTrue(file.appendMessage(new byte[BULK_BYTES]));
            preloader.preload();
        }
        file.flush(0);
        long before = dirtiedBytes();

        assertTrue(file.appendMessage(new byte[100]));

        long dirtied = dirtiedBytes() - before;
        assertTrue(dirtied <= LARGEST_PAGE_BYTES, dirtied + " bytes");
    }

    @Test
    void pausesWhileTheLogGrowsQuicklyAndStopsAtTheEndOfTheFile() throws IOException {
        openFile(0);
        file.setWrotePosition(FILE_BYTES - 1_000);

        preloader.preload();
        assertFalse(isLoaded(FILE_BYTES - 1_000, 1_000));

        preloader.preload();
        assertTrue(isLoaded(FILE_BYTES - 1_000, 1_000));
    }

    @Test
    void followsALogThatIsDeletedAndBeginsAtALowerOffset() throws IOException {
        preloader.preload();
        openFile(FILE_BYTES);
        preloader.preload();
        preloader.preload();
        assertTrue(isLoaded(0, AHEAD_BYTES));

        assertTrue(file.destroy(0), "the file is still held");
        preloader.preload();
        openFile(0);
        preloader.preload();

        assertTrue(isLoaded(0, AHEAD_BYTES));
        assertEquals(0, file.getWrotePosition());
    }

    private void openFile(long offset) throws IOException {
        file = new DefaultMappedFile(folder.resolve(Long.toString(offset)).toString(), FILE_BYTES);
    }

    private boolean isLoaded(int position, int bytes) {
        return file.getMappedByteBuffer().slice(position, bytes).isLoaded();
    }

    private static long dirtiedBytes() throws IOException {
        Properties counters = new Properties();
        try (Reader reader = Files.newBufferedReader(IO_COUNTERS)) {
            counters.load(reader);
        }
        return Long.parseLong(counters.getProperty("write_bytes"));
    }
}
