package io.mqcontroller.shared.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Replaces files atomically, and syncs files and directories to the disk. */
public final class FileSync {
    private FileSync() {}

    /** Replaces the content of a file atomically and durably. */
    public static void replace(Path file, byte[] content) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        // Some JDKs reject a link to a directory there.
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
        publish(Files.write(draftOf(file), content), file);
    }

    /** Where the next content of a file is written. */
    public static Path draftOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".new");
    }

    /** Puts a complete draft in the place of a file. After a power cut, the file has its old content or all of the new one. */
    public static void publish(Path draft, Path file) throws IOException {
        sync(draft);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        sync(file.toAbsolutePath().getParent());
    }

    /** Blocks until the content of a file, or the names in a directory, would survive a power cut. */
    public static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
