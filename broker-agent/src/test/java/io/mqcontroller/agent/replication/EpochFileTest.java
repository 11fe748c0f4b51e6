package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.remoting.protocol.EpochEntry;
import org.apache.rocketmq.store.ha.autoswitch.EpochFileCache;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what RocketMQ makes of the epoch file: where the log of an old master, with 50 bytes that no other replica has,
 * parts from its successor's.
 */
class EpochFileTest {
    private static final List<EpochEntry> BOTH = List.of(new EpochEntry(4, 50), new EpochEntry(5, 100));

    private static EpochFileCache log(List<EpochEntry> entries, long end) {
        EpochFileCache cache = new EpochFileCache();
        cache.initCacheFromEntries(entries);
        cache.setLastEpochEntryEndOffset(end);
        return cache;
    }

    @Test
    void byRocketMqsOwnRuleTheMessagesOfBothEpochsPassForTheSame() {
        EpochFileCache successor = new EpochFileCache();
        successor.initCacheFromEntries(BOTH);
        assertFalse(successor.appendEntry(new EpochEntry(6, 100)));
        assertEquals(150, log(BOTH, 150).findConsistentPoint(log(successor.getAllEntries(), 300)));
    }

    @Test
    void aTruncationWritesTheFileOnlyIfItRemovesAnEpoch(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("epochs");
        EpochFile epochs = new EpochFile(file.toString());
        epochs.initCacheFromEntries(BOTH);
        Files.delete(file);

        epochs.truncateSuffixByOffset(101);
        assertFalse(Files.exists(file));

        epochs.truncateSuffixByOffset(100);
        assertEquals(4, epochs.newest().orElseThrow().epoch());
        assertEquals("4-50", Files.readAllLines(file).getLast());
    }

    @Test
    void logsPartWhereTheNewEpochBegan() {
        EpochFileCache successor = log(EpochFile.begin(BOTH, new EpochEntry(6, 100)), 300);
        assertEquals(100, log(BOTH, 150).findConsistentPoint(successor));
        assertEquals(6, successor.findEpochEntryByOffset(100).getEpoch());
    }

    @Test
    void logsPartAtTheBeginningIfNothingWasEverCopied() {
        List<EpochEntry> first = List.of(new EpochEntry(1, 0));
        EpochFileCache successor = log(EpochFile.begin(first, new EpochEntry(2, 0)), 300);
        assertEquals(0, log(first, 70).findConsistentPoint(successor));
        assertEquals(2, successor.findEpochEntryByOffset(0).getEpoch(), "what slaves are sent");
    }

    @Test
    void theNewestEpochFollowsEachChange(@TempDir Path directory) {
        String path = directory.resolve("epochs").toString();
        new EpochFile(path).initCacheFromEntries(BOTH);
        EpochFile file = new EpochFile(path);
        file.initCacheFromFile();
        assertEquals(5, file.newest().orElseThrow().epoch());
        file.appendEntry(new EpochEntry(6, 200));
        assertEquals(6, file.newest().orElseThrow().epoch());
        file.truncateSuffixByEpoch(5);
        assertEquals(4, file.newest().orElseThrow().epoch());
        file.truncateSuffixByOffset(0);
        assertEquals(Optional.empty(), file.newest());
    }

    @Test
    void theNewestEpochIsKnownWhileTheFileIsWritten(@TempDir Path directory) throws Exception {
        EpochFile file = new EpochFile(directory.resolve("epochs").toString());
        file.initCacheFromEntries(BOTH);
        CompletableFuture<Void> writing = new CompletableFuture<>();
        CompletableFuture<Void> disk = new CompletableFuture<>();
        // RocketMQ reads the entries under the lock under which it writes the file.
        List<EpochEntry> slow = new AbstractList<>() {
            @Override
            public EpochEntry get(int index) {
                writing.complete(null);
                disk.join();
                return new EpochEntry(6, 200);
            }

            @Override
            public int size() {
                return 1;
            }
        };
        Thread writer = new Thread(() -> file.initCacheFromEntries(slow));
        writer.start();
        try {
            writing.get(30, TimeUnit.SECONDS);
            assertEquals(
                    5,
                    assertTimeoutPreemptively(Duration.ofSeconds(30), file::newest)
                            .orElseThrow()
                            .epoch());
        } finally {
            disk.complete(null);
            writer.join();
        }
    }
}
