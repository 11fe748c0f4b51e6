package io.mqcontroller.proto.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Syncs files and directories of a broker store to the disk. */
public final class FileSync {
    private FileSync() {}

    /** Replaces the content of a file atomically and durably. */
    public static void replace(Path file, byte[] content) throws IOException {
        // Some JDKs reject a link to a directory there.
        if (!Files.isDirectory(file.getParent())) {
            Files.createDirectories(file.getParent());
        }
        Path draft = Files.write(file.resolveSibling(file.getFileName() + ".new"), content);
        sync(draft);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        sync(file.getParent());
    }

    /** Blocks until the content of a file, or the names in a directory, would survive a power cut. */
    public static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
