package io.mqcontroller.agent.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.StorePathConfigHelper;
import org.jspecify.annotations.NullMarked;

/**
 * Finds a torn message that RocketMQ's recovery has accepted. A power failure leaves one, as does a kill during an append, or a slave
 * that stops between two batches.
 */
@NullMarked
public final class TornTail {
    /** RocketMQ distrusts its checkpoint by as much. */
    private static final long CHECKPOINT_MARGIN_MS = 3_000;

    private static final long STRIDE_BYTES = 1 << 20;
    private static final long MAX_CHECKED_BYTES = 1 << 30;

    private final DefaultMessageStore store;
    private final LogRanges log;
    private final long flushedWallMs;

    /** @param flushedWallMs the store time of the last flushed message, by the checkpoint */
    public TornTail(DefaultMessageStore store, long flushedWallMs) {
        this.store = store;
        log = new LogRanges(store);
        this.flushedWallMs = flushedWallMs - CHECKPOINT_MARGIN_MS;
    }

    /** Where the first torn message begins. For a store that is loaded, and has not finished its start. */
    public OptionalLong find() throws IOException, InterruptedException {
        long end = log.end();
        boolean crashed = Files.exists(Path.of(
                StorePathConfigHelper.getAbortFile(store.getMessageStoreConfig().getStorePathRootDir())));
        if (!crashed && store.getConfirmOffset() >= end) {
            return OptionalLong.empty();
        }
        long offset = crashed ? beforeUnflushed() : log.lastIntactMessage(end).orElse(end);
        while (offset < end) {
            long size = LogTail.sizeAt(store.getCommitLog(), offset, false);
            if (size <= 0) {
                // Corruption in a file that the recovery has skipped is left to the comparison of logs.
                offset += log.fileSize() - offset % log.fileSize();
                continue;
            }
            MessageBytes message = new MessageBytes(log.read(offset, (int) size));
            boolean last = offset + size == end;
            if ((last || message.storedWallMs() >= flushedWallMs) && message.isTorn(offset, last)) {
                return OptionalLong.of(offset);
            }
            offset += size;
        }
        return OptionalLong.empty();
    }

    /** The beginning of a message before which everything was flushed. */
    private long beforeUnflushed() throws IOException, InterruptedException {
        long offset = log.end();
        do {
            offset = MessageSearch.lastBeginning(log::read, log.begin(), offset - STRIDE_BYTES)
                    .orElse(log.begin());
        } while (offset > log.begin()
                && log.end() - offset < MAX_CHECKED_BYTES
                && log.storedWallMs(offset) >= flushedWallMs);
        return offset;
    }
}
