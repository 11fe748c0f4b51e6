package io.mqcontroller.agent.rocketmq.log;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Arrays;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.logfile.MappedFile;

/**
 * Overwrites with zeros what was cut off a log. RocketMQ only moves the log's end, and at its next start reads on for as long as it
 * finds messages: those that were cut off would be back, under the newest epoch, in the place of what the master has there.
 */
public final class LogEraser {
    private static final int PAGE_BYTES = 4_096;
    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    private LogEraser() {}

    /** Erases from the log's end up to its former one, durably. Nothing may be written meanwhile. */
    public static void eraseUpTo(DefaultMessageStore store, long formerEnd) throws IOException {
        long end = store.getMaxPhyOffset();
        // Files behind this one are deleted by the cut.
        MappedFile last = store.getCommitLog().getMappedFileQueue().getLastMappedFile();
        if (last == null || end >= formerEnd) {
            return;
        }
        long base = last.getFileFromOffset();
        try (RandomAccessFile file = new RandomAccessFile(last.getFileName(), "rw")) {
            erase(file, end - base, Math.min(formerEnd - base, last.getFileSize()));
            file.getFD().sync();
        }
    }

    /** From the back, so that the next start finds what a crash leaves, and it is cut once more. */
    private static void erase(RandomAccessFile file, long from, long until) throws IOException {
        byte[] page = new byte[PAGE_BYTES];
        for (long to = until; to > from; ) {
            long begin = Math.max(from, (to - 1) / PAGE_BYTES * PAGE_BYTES);
            int length = (int) (to - begin);
            file.seek(begin);
            file.readFully(page, 0, length);
            // A full disk has no room for a page that was never written.
            if (!Arrays.equals(page, 0, length, ZEROS, 0, length)) {
                file.seek(begin);
                file.write(ZEROS, 0, length);
            }
            to = begin;
        }
    }
}
