package io.mqcontroller.raft.log;

import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Classifies RocksDB's errors: damage, a full disk, or a disk that fails. */
final class RocksFailure {
    private RocksFailure() {}

    static IOException whileInUse(Path directory, RocksDBException failed) {
        if (isOfCode(failed, Status.Code.Corruption)) {
            return new DamagedStoreException("the store " + directory + " is corrupt: " + failed.getMessage(), failed);
        }
        String what = "the store " + directory + " failed: " + failed.getMessage();
        return isDiskFull(directory, failed) ? new DiskFullException(what, failed) : new IOException(what, failed);
    }

    static IOException whileOpened(Path directory, RocksDBException refused) {
        String what = "the store " + directory + " cannot be opened: " + refused.getMessage();
        if (isDiskFull(directory, refused)) {
            return new DiskFullException(what, refused);
        }
        boolean diskFailed = isOfCode(refused, Status.Code.IOError) && !says("No such file", directory, refused);
        return diskFailed ? new IOException(what, refused) : new DamagedStoreException(what, refused);
    }

    private static boolean isOfCode(RocksDBException failed, Status.Code code) {
        return failed.getStatus() != null && failed.getStatus().getCode() == code;
    }

    /** A sync that finds no room may have lost what was written before it, like any sync that fails. */
    private static boolean isDiskFull(Path directory, RocksDBException failed) {
        boolean noRoom = failed.getStatus() != null && failed.getStatus().getSubCode() == Status.SubCode.NoSpace;
        return noRoom && !says("sync", directory, failed);
    }

    /** Whether RocksDB's message contains these words, outside the name of the folder, which may be called anything. */
    private static boolean says(String words, Path directory, RocksDBException failed) {
        return String.valueOf(failed.getMessage())
                .replace(directory.toString(), "")
                .contains(words);
    }
}
