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

    /** Tells the master where the log ends; false: the connection is broken. */
    @FunctionalInterface
    public interface Confirmation {
        boolean send() throws IOException;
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

    /** Sends it now, or at a later {@link #afterRead}; false: the connection is broken. */
    boolean offer(Confirmation confirmation) throws IOException {
        if (!copying) {
            // The master sends nothing before the first one, so no read would release it.
            sync();
            copying = true;
        }
        if (logEnd.getAsLong() <= syncedUntil) {
            return confirmation.send();
        }
        held = confirmation;
        return true;
    }

    /**
     * Syncs and confirms, unless this read has brought more. All earlier reads must be in the log.
     *
     * @throws UncheckedIOException if disk or connection fail
     */
    void afterRead(int bytes) {
        if (held == null || (bytes > 0 && logEnd.getAsLong() - syncedUntil < MAX_UNSYNCED_BYTES)) {
            return;
        }
        Confirmation confirmation = held;
        held = null;
        sync();
        try {
            if (!confirmation.send()) {
                throw new IOException("the master takes no confirmation");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void sync() {
        long end = logEnd.getAsLong();
        disk.sync(syncedUntil, end);
        syncedUntil = end;
    }
}
