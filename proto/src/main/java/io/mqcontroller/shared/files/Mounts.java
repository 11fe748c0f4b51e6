package io.mqcontroller.shared.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Recognises mount points. */
@NullMarked
public final class Mounts {
    private static final Path TABLE = Path.of("/proc/self/mounts");

    private Mounts() {}

    /** True also for a bind mount within one file system, which only Linux's table shows. False for a link. */
    public static boolean isMountPoint(Path directory) throws IOException {
        if (Files.isSymbolicLink(directory) || !Files.isDirectory(directory)) {
            return false;
        }
        if (!Files.isReadable(TABLE)) {
            return !Files.getFileStore(directory).equals(Files.getFileStore(directory.resolve("..")));
        }
        String escaped = directory
                .toRealPath()
                .toString()
                .replace("\\", "\\134")
                .replace(" ", "\\040")
                .replace("\t", "\\011");
        return new String(Files.readAllBytes(TABLE), StandardCharsets.UTF_8).contains(" " + escaped + " ");
    }
}
