package io.mqcontroller.agent.log.comparison;

import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Finds the blocks in which two logs differ, by their checksums. */
final class LogDiff {
    /** A page of memory, and of most disks. */
    static final int BLOCK_BYTES = 4_096;

    /** For how many blocks checksums are asked for at once. */
    private static final int BLOCKS = 256;

    private final LogCopy own;
    private final LogCopy other;
    private final long fileSize;
    private final KnownChecksums known;

    /** @param known gets the checksums of equal blocks */
    LogDiff(LogCopy own, LogCopy other, long fileSize, KnownChecksums known) {
        this.own = own;
        this.other = other;
        this.fileSize = fileSize;
        this.known = known;
    }

    /**
     * The ranges that differ. Blocks that lie beside each other in a file are one range. A block that is missing in
     * either log differs.
     */
    List<ByteRange> in(ByteRange range) throws IOException, InterruptedException {
        List<ByteRange> found = new ArrayList<>();
        long offset = range.from();
        while (offset < range.to()) {
            // File by file: behind a missing one there may be others.
            long left = Math.min(range.to(), (offset / fileSize + 1) * fileSize) - offset;
            int blockBytes = (int) Math.min(left, BLOCK_BYTES - offset % fileSize % BLOCK_BYTES);
            boolean wholeBlocks = blockBytes == BLOCK_BYTES;
            int blocks = wholeBlocks ? (int) Math.min(BLOCKS, left / blockBytes) : 1;
            List<Integer> mine = own.checksums(offset, blockBytes, blocks);
            List<Integer> theirs = other.checksums(offset, blockBytes, blocks);
            if (wholeBlocks && mine.size() == blocks && mine.equals(theirs)) {
                known.remember(offset, mine);
            }
            for (int i = 0; i < blocks; i++) {
                boolean equal =
                        i < mine.size() && i < theirs.size() && mine.get(i).equals(theirs.get(i));
                if (!equal) {
                    long from = offset + (long) i * blockBytes;
                    add(found, new ByteRange(from, from + blockBytes));
                }
            }
            offset += (long) blocks * blockBytes;
        }
        return found;
    }

    private void add(List<ByteRange> found, ByteRange block) {
        int last = found.size() - 1;
        boolean beginsFile = block.from() % fileSize == 0;
        if (last >= 0 && !beginsFile && found.get(last).to() == block.from()) {
            found.set(last, new ByteRange(found.get(last).from(), block.to()));
        } else {
            found.add(block);
        }
    }
}
