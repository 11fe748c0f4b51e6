package io.mqcontroller.raft.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lock on a store's folder, taken before anything in it is read: what another process is just writing looks torn. It is
 * a lock on the same file that RocksDB locks, so it also holds against processes that know only RocksDB's, and
 * RocksDB's own joins it.
 */
final class StoreLock implements AutoCloseable {
    /**
     * The folders that this process has locked: closing any channel to the file would give up all locks that the
     * process has on it.
     */
    private static final Set<Path> LOCKED_HERE = ConcurrentHashMap.newKeySet();

    private final Path directory;
    private final FileChannel file;

    private StoreLock(Path directory, FileChannel file) {
        this.directory = directory;
        this.file = file;
    }

    /** @throws IOException if the store is open already, in this process or another one */
    static StoreLock take(Path directory) throws IOException {
        Path real = Files.createDirectories(directory).toRealPath();
        if (!LOCKED_HERE.add(real)) {
            throw inUse(directory);
        }
        try {
            FileChannel file =
                    FileChannel.open(real.resolve("LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (file.tryLock() == null) {
                file.close();
                throw inUse(directory);
            }
            return new StoreLock(real, file);
        } catch (IOException | RuntimeException failed) {
            LOCKED_HERE.remove(real);
            throw failed;
        }
    }

    private static IOException inUse(Path directory) {
        return new IOException("the store " + directory
                + " is in use by another process; stop that process, or use another store directory");
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException failed) {
            throw new UncheckedIOException("the lock of the store " + directory + " could not be released", failed);
        } finally {
            LOCKED_HERE.remove(directory);
        }
    }
}
