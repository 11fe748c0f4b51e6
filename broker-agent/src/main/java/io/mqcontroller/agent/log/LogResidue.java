package io.mqcontroller.agent.log;

import java.io.IOException;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far there may be data behind the end of the commit log, and erases it. A search through the zeros that a power cut can leave
 * is made once at the start, so that it delays no failover. Calls must overlap neither each other nor a write.
 */
@NullMarked
public final class LogResidue {

    /** Nothing is looked for behind so many zeros: all of a file, a gibibyte, would be read. */
    private static final int MAX_GAP_BYTES = 32 << 20;

    private final DefaultMessageStore store;

    /** From here on, only data that directly follows other data can exist. */
    private volatile long gapsUntil = Long.MAX_VALUE;

    public LogResidue(DefaultMessageStore store) {
        this.store = store;
    }

    /** Erases nothing, because a replica that starts as master may have the only copy. */
    public void search() throws IOException {
        MappedFile last = lastFile();
        if (last != null) {
            int end = last.getWrotePosition();
            LogPreloader.load(
                    last.getMappedByteBuffer(), end, (int) Math.min(last.getFileSize(), (long) end + MAX_GAP_BYTES));
        }
        if (last == null || !LogEraser.hasDataBehind(last, MAX_GAP_BYTES)) {
            gapsUntil = 0;
        }
    }

    /** A message may contain zeros of any length. */
    public void beforeTruncation() {
        gapsUntil = Math.max(gapsUntil, store.getMaxPhyOffset());
    }

    /** Erases durably. */
    public void erase() throws IOException {
        MappedFile last = lastFile();
        if (last != null) {
            LogEraser.eraseBehind(last, (int)
                    Math.max(0, Math.min(MAX_GAP_BYTES, gapsUntil - store.getMaxPhyOffset())));
        }
        gapsUntil = 0;
    }

    /** Files behind it are deleted by a truncation, and by a start. */
    private @Nullable MappedFile lastFile() {
        return store.getCommitLog().getMappedFileQueue().getLastMappedFile();
    }
}
