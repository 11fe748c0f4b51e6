package io.mqcontroller.agent.log;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Remembers, across restarts, up to which offset a truncation of the commit log would remove acknowledged messages.
 *
 * <p>Without all-ack there is no such limit. With it, a cleanly elected master has every acknowledged message, so a truncated one is
 * harmless unless it is older than that setting, or the whole SyncStateSet was seen to confirm it. The latter happens after an unclean
 * election, or when the new master has lost unflushed messages. The offset lags, so the controllers have the last word.
 */
public final class AckWatermark {
    private static final long UNLIMITED = Long.MAX_VALUE;

    private final Path file;
    private final AtomicLong offset;
    private volatile long written;

    public AckWatermark(Path storeRoot) {
        file = storeRoot.resolve("ackWatermark");
        written = read(file);
        offset = new AtomicLong(written);
    }

    private static long read(Path file) {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            long value = in.readLong();
            return in.readLong() == ~value ? value : UNLIMITED;
        } catch (IOException absentOrCorrupt) {
            return UNLIMITED;
        }
    }

    public long offset() {
        return offset.get();
    }

    /** Whether the file claims all-ack. The broker must not use a weaker rule until it no longer does. Any thread. */
    public boolean claimsAllAck() {
        return written != UNLIMITED;
    }

    /** Any thread. */
    public void onTruncation(long logEnd) {
        offset.updateAndGet(now -> now == UNLIMITED ? now : Math.min(now, logEnd));
    }

    /**
     * Records the broker's state. From one thread at a time.
     *
     * @param confirmed what the whole SyncStateSet is known to have of this log
     */
    public void update(boolean allAck, long confirmed, long logEnd) throws IOException {
        long next = offset.updateAndGet(now -> allAck ? Math.min(Math.max(now, confirmed), logEnd) : UNLIMITED);
        if (next == written) {
            return;
        }
        // In place, which needs no free space.
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.write(ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(next)
                    .putLong(~next)
                    .array());
            if (next == UNLIMITED || next < written) {
                out.getFD().sync();
            }
        }
        written = next;
    }
}
