package io.mqcontroller.agent.store;

import io.mqcontroller.proto.config.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Synced copies of the small files without which a broker does not start. RocketMQ overwrites such a file and its backup one after
 * the other and syncs neither, so a power cut may leave both empty.
 */
public final class SyncedCopies {
    /** A copy that is older than this was made before the store was used without the agent. */
    private static final Duration NOT_OLDER_BY = Duration.ofMinutes(10);

    private final Map<Path, SmallFile> files;
    private final Map<Path, FileTime> copied = new HashMap<>();

    public SyncedCopies(StoreFiles store) {
        files = StoreCheck.neededFiles(store);
    }

    /** Copies what has changed since the last call. Blocks for as long as the disk takes; one thread at a time. */
    public void update() throws IOException {
        for (Map.Entry<Path, SmallFile> entry : files.entrySet()) {
            Path file = entry.getKey();
            if (!Files.isRegularFile(file)) {
                continue;
            }
            FileTime modified = Files.getLastModifiedTime(file);
            if (modified.equals(copied.get(file))) {
                continue;
            }
            byte[] content = Files.readAllBytes(file);
            // Otherwise it is being written now, and the next call copies it.
            if (entry.getValue().isWhole(content)) {
                StoreRepair.replace(copyOf(file), content);
                copied.put(file, modified);
            }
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
