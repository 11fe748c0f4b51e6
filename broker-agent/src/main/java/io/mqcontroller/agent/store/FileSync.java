package io.mqcontroller.agent.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Syncs files and directories of a broker store to the disk. */
public final class FileSync {
    private FileSync() {}

    /** Blocks until the content of a file, or the names in a directory, would survive a power cut. */
    public static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
