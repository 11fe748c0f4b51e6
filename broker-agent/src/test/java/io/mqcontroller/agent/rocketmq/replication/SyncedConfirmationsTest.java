package io.mqcontroller.agent.rocketmq.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SyncedConfirmationsTest {
    private final List<String> happened = new ArrayList<>();
    private long end = 100;
    private boolean diskWorks = true;
    private final SyncedConfirmations confirmations = new SyncedConfirmations(60, () -> end, this::sync);

    @Test
    void whatTheLogHeldBeforeIsSyncedAndConfirmedAtOnce() throws IOException {
        copy(0);
        assertEquals(List.of("synced 60 to 100", "confirmed 100"), happened);
    }

    @Test
    void oneSyncServesAllBatchesOfARead() throws IOException {
        copy(0);
        happened.clear();
        copy(10);
        copy(20);
        assertEquals(List.of(), happened);

        confirmations.release();
        confirmations.release();

        assertEquals(List.of("synced 100 to 130", "confirmed 130"), happened);
    }

    @Test
    void whatADiskDoesNotTakeIsNotConfirmed() throws IOException {
        copy(0);
        happened.clear();
        diskWorks = false;
        copy(10);

        assertThrows(UncheckedIOException.class, confirmations::release);
        copy(0);

        assertEquals(List.of(), happened);
    }

    private void copy(int bytes) throws IOException {
        end += bytes;
        long confirmed = end;
        assertTrue(confirmations.offer(() -> happened.add("confirmed " + confirmed)));
    }

    private void sync(long from, long to) {
        if (!diskWorks) {
            throw new UncheckedIOException(new IOException("Input/output error"));
        }
        happened.add("synced " + from + " to " + to);
    }
}
