package io.mqcontroller.agent.store;

import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Synced copies of the small files without which a broker does not start. RocketMQ overwrites such a file and its backup one after
 * the other, and older releases sync neither, so a power cut may leave both empty. For any thread.
 */
public final class SyncedCopies {
    /** A copy that is older than this was made before the store was used without the agent. */
    private static final Duration NOT_OLDER_BY = Duration.ofMinutes(10);

    private final Map<Path, SmallFile> files;
    /** Keeps an older content from replacing a newer copy. Each file has its own, so {@link #sync} waits for no other file. */
    private final Map<Path, Object> locks = new ConcurrentHashMap<>();

    private final Map<Path, FileTime> copied = new ConcurrentHashMap<>();

    public SyncedCopies(StoreFiles store) {
        files = StoreCheck.neededFiles(store);
    }

    /** Copies what has changed since the last call. Blocks for as long as the disk takes. */
    public void update() throws IOException {
        for (Map.Entry<Path, SmallFile> entry : files.entrySet()) {
            Path file = entry.getKey();
            // A file that is not intact is being written now, and the next call copies it.
            try {
                if (Files.isRegularFile(file)
                        && !Files.getLastModifiedTime(file).equals(copied.get(file))) {
                    copy(file, entry.getValue());
                }
            } catch (NoSuchFileException e) {
                // RocketMQ 5.5 moves the file away before it writes the next one.
                if (!file.toString().equals(e.getFile())) {
                    throw e;
                }
            }
        }
    }

    /** Returns when a table that is not being written would survive a power cut. A table in RocksDB has no file. */
    public void sync(Path table) throws IOException {
        if (Files.isRegularFile(table) && !copy(table, SmallFile.TABLE)) {
            throw new IOException(table + " is incomplete; check the disk");
        }
    }

    /** Returns whether the file was intact. */
    private boolean copy(Path file, SmallFile kind) throws IOException {
        synchronized (locks.computeIfAbsent(file, any -> new Object())) {
            FileTime modified = Files.getLastModifiedTime(file);
            byte[] content = Files.readAllBytes(file);
            if (!kind.isWhole(content)) {
                return false;
            }
            // Otherwise a power cut could bring an older intact content back, and the start would ignore the copy.
            FileSync.sync(file);
            FileSync.replace(copyOf(file), content);
            copied.put(file, modified);
            return true;
        }
    }

    static Path copyOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".synced");
    }

    /** Whether there is a whole copy of what a damaged file held last, or nearly last. */
    static boolean hasNewest(Path damaged, SmallFile kind) {
        Path copy = copyOf(damaged);
        try {
            return Files.isRegularFile(copy)
                    && Files.getLastModifiedTime(copy)
                                    .toInstant()
                                    .plus(NOT_OLDER_BY)
                                    .compareTo(
                                            Files.getLastModifiedTime(damaged).toInstant())
                            >= 0
                    && kind.isWhole(Files.readAllBytes(copy));
        } catch (IOException unreadable) {
            return false;
        }
    }
}
