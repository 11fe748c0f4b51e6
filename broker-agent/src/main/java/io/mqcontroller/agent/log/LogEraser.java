package io.mqcontroller.agent.log;

import static org.apache.rocketmq.store.logfile.DefaultMappedFile.OS_PAGE_SIZE;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Arrays;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.logfile.MappedFile;

/**
 * Overwrites with zeros what lies behind the end of a log or a queue: what was cut off, or what a power cut left behind a gap. RocketMQ
 * only moves the end, and at its next start reads on for as long as it finds entries: those would be back, in the place of what the
 * master has there.
 */
public final class LogEraser {
    /** Where an entry of a queue has the size of its message. */
    private static final int SIZE_IN_ENTRY = Long.BYTES;

    private static final int BLOCK_BYTES = 16 * OS_PAGE_SIZE;
    private static final byte[] ZEROS = new byte[BLOCK_BYTES];

    private LogEraser() {}

    /** Erases durably, while nothing is written. The files are opened only if an entry follows its end, for there may be very many queues. */
    public static void eraseBehindQueue(MappedFileQueue queue) throws IOException {
        MappedFile last = queue.getLastMappedFile();
        if (last != null
                && !last.isFull()
                && last.sliceByteBuffer().getInt(last.getWrotePosition() + SIZE_IN_ENTRY) != 0) {
            eraseBehind(last, 0);
        }
    }

    /** The same for other files whose entries have no gaps. */
    public static void eraseBehindEntries(MappedFileQueue files) throws IOException {
        MappedFile last = files.getLastMappedFile();
        if (last != null) {
            eraseBehind(last, 0);
        }
    }

    static boolean hasDataBehind(MappedFile last, int maxGapBytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(last.getFileName(), "r")) {
            return writtenUntil(file, last.getWrotePosition(), maxGapBytes) > last.getWrotePosition();
        }
    }

    static void eraseBehind(MappedFile last, int maxGapBytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(last.getFileName(), "rw")) {
            long end = last.getWrotePosition();
            long writtenUntil = writtenUntil(file, end, maxGapBytes);
            if (writtenUntil > end) {
                erase(file, end, writtenUntil);
                file.getFD().sync();
            }
        }
    }

    /** The end of the last block from there on that is not all zeros. */
    private static long writtenUntil(RandomAccessFile file, long from, int maxGapBytes) throws IOException {
        byte[] block = new byte[BLOCK_BYTES];
        long size = file.length();
        long until = from;
        file.seek(from);
        for (long at = from; at < size && at - until <= maxGapBytes; at += BLOCK_BYTES) {
            int length = (int) Math.min(BLOCK_BYTES, size - at);
            file.readFully(block, 0, length);
            if (!isBlank(block, length)) {
                until = at + length;
            }
        }
        return until;
    }

    /** From the back, so that the next start finds what a crash leaves, and it is cut once more. */
    private static void erase(RandomAccessFile file, long from, long until) throws IOException {
        byte[] page = new byte[OS_PAGE_SIZE];
        for (long to = until; to > from; ) {
            long begin = Math.max(from, (to - 1) / OS_PAGE_SIZE * OS_PAGE_SIZE);
            int length = (int) (to - begin);
            file.seek(begin);
            file.readFully(page, 0, length);
            // A full disk has no room for a page that was never written.
            if (!isBlank(page, length)) {
                file.seek(begin);
                file.write(ZEROS, 0, length);
            }
            to = begin;
        }
    }

    private static boolean isBlank(byte[] bytes, int length) {
        return Arrays.equals(bytes, 0, length, ZEROS, 0, length);
    }
}
