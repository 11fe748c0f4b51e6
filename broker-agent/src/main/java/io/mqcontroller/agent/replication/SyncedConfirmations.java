package io.mqcontroller.agent.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.LongSupplier;

/**
 * Holds back what a slave confirms over one connection until that is on its disk. RocketMQ confirms each batch at once, even with
 * {@code SYNC_FLUSH}. A sync for each would not keep up, so one serves all that have arrived.
 */
final class SyncedConfirmations {
    /** A socket that never runs empty must not hold back confirmations. */
    static final int MAX_UNSYNCED_BYTES = 4 << 20;

    /** Tells the master where the log ends. */
    @FunctionalInterface
    interface Confirmation {
        void send() throws IOException;
    }

    /** Returns when this part of the log is on the disk. */
    @FunctionalInterface
    interface Disk {
        void sync(long from, long to);
    }

    private final LongSupplier logEnd;
    private final Disk disk;
    private long syncedUntil;
    private boolean copying;
    /** The newest says all that those before it do. Null: none waits. */
    private Confirmation held;

    SyncedConfirmations(long syncedUntil, LongSupplier logEnd, Disk disk) {
        this.syncedUntil = syncedUntil;
        this.logEnd = logEnd;
        this.disk = disk;
    }

    /** Sends it now, or at a later {@link #afterRead}. */
    void offer(Confirmation confirmation) throws IOException {
        if (!copying) {
            // The master sends nothing before the first one, so no read would release it.
            sync();
            copying = true;
        }
        if (logEnd.getAsLong() <= syncedUntil) {
            confirmation.send();
        } else {
            held = confirmation;
        }
    }

    /**
     * Syncs and confirms, unless this read has brought more. All earlier reads must be in the log.
     *
     * @throws UncheckedIOException if the disk fails
     */
    void afterRead(int bytes) throws IOException {
        if (held == null || (bytes > 0 && logEnd.getAsLong() - syncedUntil < MAX_UNSYNCED_BYTES)) {
            return;
        }
        Confirmation confirmation = held;
        held = null;
        sync();
        confirmation.send();
    }

    private void sync() {
        long end = logEnd.getAsLong();
        disk.sync(syncedUntil, end);
        syncedUntil = end;
    }
}
