package io.mqcontroller.shared.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the processes that have a file open. Linux shows only those of this user, or all to root, and none of another container. */
@NullMarked
public final class OpenFiles {
    private OpenFiles() {}

    /** The id of another process that has this file open for writing. Opens no descriptor of the file. */
    public static OptionalLong otherWriter(Path file) {
        long own = ProcessHandle.current().pid();
        try (Stream<ProcessHandle> processes = ProcessHandle.allProcesses()) {
            return processes
                    .mapToLong(ProcessHandle::pid)
                    .filter(pid -> pid != own && writes(pid, file))
                    .findFirst();
        }
    }

    private static boolean writes(long pid, Path file) {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
            return descriptors.anyMatch(descriptor -> writes(descriptor, file));
        } catch (IOException | UncheckedIOException goneOrHidden) {
            return false;
        }
    }

    /** Compares the names first, because another file may lie on a volume that hangs. */
    private static boolean writes(Path descriptor, Path file) {
        try {
            return Files.readSymbolicLink(descriptor).endsWith(String.valueOf(file.getFileName()))
                    && Files.getPosixFilePermissions(descriptor, LinkOption.NOFOLLOW_LINKS)
                            .contains(PosixFilePermission.OWNER_WRITE)
                    && Files.isSameFile(descriptor, file);
        } catch (IOException closed) {
            return false;
        }
    }
}
