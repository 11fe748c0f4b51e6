package io.mqcontroller.raft.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks RocksDB's write-ahead log before RocksDB reads it. It tells what a power cut left, which is cut off, from
 * damage, which is refused. RocksDB can't: a record whose length has a flipped bit seems to go beyond the end of the
 * file, like a torn one, and is dropped with all that follows, votes and acknowledged entries among them.
 *
 * <p>The first record that is not whole decides. It is damaged if one flipped bit explains it, or if another batch
 * begins behind it, for batches are synced in order. It is torn if the file ends within it, or a sector of it was never
 * written. Anything else is damage.
 *
 * <p>Why not a mark beside the log that says how far it goes: it would cost another write for each one, and a sync for
 * each one if it is to survive a power cut. Reading costs nothing until the store is opened, and then less than
 * RocksDB's own reading. What it can't tell from a torn record is the very last one if it lost a whole sector after it
 * was synced.
 */
final class WriteAheadLog {
    private final Path path;
    private final FileChannel file;

    private WriteAheadLog(Path path, FileChannel file) {
        this.path = path;
        this.file = file;
    }

    /**
     * Leaves only whole batches in the logs of a store. The store must be locked.
     *
     * @throws DamagedStoreException if something is missing that may have been synced; that log is left as it is
     */
    static void cutTornTails(Path directory) throws IOException {
        List<Path> logs;
        try (Stream<Path> files = Files.list(directory)) {
            logs = files.filter(file -> file.getFileName().toString().endsWith(".log"))
                    .toList();
        }
        for (Path log : logs) {
            try (FileChannel file = FileChannel.open(log, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                new WriteAheadLog(log, file).cutTornTail();
            }
        }
    }

    private void cutTornTail() throws IOException {
        long end = endOfWholeBatches();
        if (end < file.size()) {
            file.truncate(end);
        }
    }

    private long endOfWholeBatches() throws IOException {
        long end = 0;
        for (long start = 0; start < file.size(); start += WalBlock.BYTES) {
            WalBlock block = read(start);
            for (int at = 0; block.mayHoldRecord(at); at = block.endOf(at)) {
                if (!block.isWhole(at)) {
                    requireTorn(start, block, at);
                    return end;
                }
                if (block.endsBatch(at)) {
                    end = start + block.endOf(at);
                }
            }
        }
        return end;
    }

    private WalBlock read(long start) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(WalBlock.BYTES);
        int read = 0;
        while (read >= 0 && bytes.hasRemaining()) {
            read = file.read(bytes, start + bytes.position());
        }
        return new WalBlock(bytes.flip());
    }

    private void requireTorn(long start, WalBlock block, int at) throws IOException {
        if (block.isOneBitFromWhole(at)) {
            throw damaged(start + at, "has a flipped bit");
        }
        if (!block.isTorn(at)) {
            throw damaged(start + at, "differs from what was written");
        }
        if (block.holdsBatchBehind(at) || holdsBatchFrom(start + WalBlock.BYTES)) {
            throw damaged(start + at, "is incomplete, and other records follow it");
        }
    }

    private DamagedStoreException damaged(long at, String how) {
        return new DamagedStoreException(
                "the write-ahead log " + path + " is corrupt: the record at byte " + at + " " + how);
    }

    private boolean holdsBatchFrom(long next) throws IOException {
        for (long start = next; start < file.size(); start += WalBlock.BYTES) {
            WalBlock block = read(start);
            for (int at = 0; block.isWhole(at); at = block.endOf(at)) {
                if (block.beginsBatch(at)) {
                    return true;
                }
            }
        }
        return false;
    }
}
