package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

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
    void oneSyncServesAllThatHasArrived() throws IOException {
        copy(0);
        happened.clear();
        copy(10);
        confirmations.afterRead(20);
        copy(20);
        assertEquals(List.of(), happened);

        confirmations.afterRead(0);
        confirmations.afterRead(0);

        assertEquals(List.of("synced 100 to 130", "confirmed 130"), happened);
    }

    @Test
    void whatADiskDoesNotTakeIsNotConfirmed() throws IOException {
        copy(0);
        happened.clear();
        diskWorks = false;
        copy(10);

        assertThrows(UncheckedIOException.class, () -> confirmations.afterRead(0));
        copy(0);

        assertEquals(List.of(), happened);
    }

    @Test
    void anEndlessStreamIsConfirmedInParts() throws IOException {
        copy(0);
        happened.clear();
        copy(SyncedConfirmations.MAX_UNSYNCED_BYTES);

        confirmations.afterRead(1);

        assertEquals(List.of("synced 100 to " + end, "confirmed " + end), happened);
    }

    private void copy(int bytes) throws IOException {
        end += bytes;
        long confirmed = end;
        confirmations.offer(() -> happened.add("confirmed " + confirmed));
    }

    private void sync(long from, long to) {
        if (!diskWorks) {
            throw new UncheckedIOException(new IOException("Input/output error"));
        }
        happened.add("synced " + from + " to " + to);
    }
}
