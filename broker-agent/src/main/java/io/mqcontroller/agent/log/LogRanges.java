package io.mqcontroller.agent.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.SelectMappedBufferResult;

/** Reads ranges of a broker's own commit log, byte by byte as they are stored. */
public final class LogRanges implements OwnLog {
    /** Several of the largest messages that RocketMQ takes by default. */
    private static final long MAX_SEARCHED_BYTES = 32 << 20;

    private final DefaultMessageStore store;

    public LogRanges(DefaultMessageStore store) {
        this.store = store;
    }

    @Override
    public long begin() {
        return Math.max(0, store.getMinPhyOffset());
    }

    @Override
    public long end() {
        return Math.max(0, store.getMaxPhyOffset());
    }

    @Override
    public long fileSize() {
        return store.getMessageStoreConfig().getMappedFileSizeCommitLog();
    }

    /** See {@link CopiedFiles#agesMs}. */
    public NavigableMap<Long, Long> fileAgesMs(long from) {
        return CopiedFiles.agesMs(store, from);
    }

    /** The bytes from there on, at most {@code length}; fewer where the log ends or a file is missing. */
    public byte[] read(long from, int length) {
        byte[] bytes = new byte[length];
        int filled = fill(bytes, from);
        return filled == length ? bytes : Arrays.copyOf(bytes, filled);
    }

    private int fill(byte[] bytes, long from) {
        int filled = 0;
        while (filled < bytes.length) {
            int more = readWithinFile(from + filled, bytes, filled);
            if (more == 0) {
                break;
            }
            filled += more;
        }
        return filled;
    }

    /** When the master stored the message that begins there. */
    long storedWallMs(long offset) {
        return new MessageBytes(read(offset, MessageBytes.IDENTITY_BYTES)).storedWallMs();
    }

    /** False also if some of them are not there. */
    boolean areZeros(long from, int length) {
        return Arrays.equals(read(from, length), new byte[length]);
    }

    private int readWithinFile(long offset, byte[] into, int at) {
        SelectMappedBufferResult part = store.getCommitLog().getData(offset, false);
        if (part == null) {
            return 0;
        }
        try {
            int size = Math.min(part.getSize(), into.length - at);
            part.getByteBuffer().get(into, at, size);
            return size;
        } finally {
            part.release();
        }
    }

    /**
     * Where the file begins that RocketMQ has flushed last. A start takes all that it finds for flushed, though a broker that was killed
     * may have left the last of it in memory.
     */
    public long surelySyncedUntil() {
        long flushed = Math.min(store.getFlushedWhere(), end());
        return flushed - flushed % fileSize();
    }

    /** Returns when this range is on the disk. Not by the file's channel, which an interrupt would close. */
    public void sync(long from, long to) {
        for (long offset = Math.max(from, begin()); offset < to; offset += fileSize() - offset % fileSize()) {
            SelectMappedBufferResult part = store.getCommitLog().getData(offset, false);
            if (part == null) {
                // It has expired meanwhile.
                continue;
            }
            try {
                part.getMappedFile().getMappedByteBuffer().force((int) (offset % fileSize()), part.getSize());
            } finally {
                part.release();
            }
        }
    }

    /** A CRC32C for each block from there on that is wholly there; none after the first that isn't. */
    public List<Integer> checksums(long from, int blockBytes, int blocks) {
        List<Integer> sums = new ArrayList<>();
        // Not over the mapping itself: there, a page that cannot be read would crash the JVM.
        byte[] block = new byte[blockBytes];
        for (int i = 0; i < blocks && fill(block, from + (long) i * blockBytes) == blockBytes; i++) {
            CRC32C sum = new CRC32C();
            sum.update(block);
            sums.add((int) sum.getValue());
        }
        return sums;
    }

    /**
     * RocketMQ's start takes a message for whole if its body and its lengths are, though properties follow them. What is missing of
     * those reads as zeros, with which hardly any whole message ends.
     */
    @Override
    public long surelyWholeUntil() {
        long end = end();
        if (end == begin() || !areZeros(end - 1, 1)) {
            return end;
        }
        long offset = end - end % fileSize();
        for (long size = sizeAt(offset); size > 0; size = sizeAt(offset)) {
            if (offset + size == end) {
                return offset;
            }
            offset += size;
        }
        return end;
    }

    @Override
    public OptionalLong lastIntactMessage(long end) throws IOException, InterruptedException {
        long lowest = Math.max(begin(), end - MAX_SEARCHED_BYTES);
        OptionalLong found = MessageSearch.lastBeginning(this::read, lowest, end - 1);
        while (found.isPresent()) {
            long size = LogTail.sizeAt(store.getCommitLog(), found.getAsLong(), true);
            if (size > 0 && found.getAsLong() + size <= end) {
                break;
            }
            found = MessageSearch.lastBeginning(this::read, lowest, found.getAsLong() - 1);
        }
        return found;
    }

    @Override
    public byte[] messageAt(long offset) {
        long size = sizeAt(offset);
        return size == LogTail.Reader.UNREADABLE
                ? new byte[0]
                : read(offset, (int) Math.max(size, MessageHeader.MIN_BYTES));
    }

    @Override
    public long sizeAt(long offset) {
        SelectMappedBufferResult part = store.getCommitLog().getData(offset, false);
        if (part == null) {
            return LogTail.Reader.UNREADABLE;
        }
        try {
            MessageHeader header = new MessageHeader(part.getByteBuffer());
            if (header.isRestOfFile()) {
                return LogTail.Reader.END_OF_FILE;
            }
            boolean whole =
                    header.isMessage() && header.size() > MessageHeader.MIN_BYTES && header.size() <= part.getSize();
            return whole ? header.size() : LogTail.Reader.UNREADABLE;
        } finally {
            part.release();
        }
    }
}
