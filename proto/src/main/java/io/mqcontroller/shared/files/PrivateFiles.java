package io.mqcontroller.shared.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Closes existing files and directories to other users; the launchers' umask closes new ones. It changes only a path that this process's
 * user owns and that is open to everybody, because an operator has chosen any other mode. A failure never prevents a start.
 *
 * @param log is told each change, and each path that stays open
 */
@NullMarked
public record PrivateFiles(Consumer<String> log) {
    /** For a file of a tool, which runs under its user's umask. */
    public static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    /** Unlike the POSIX view, this attribute keeps the setgid bit. */
    private static final String MODE = "unix:mode";

    private static final int PERMISSIONS = 07777;
    private static final int SETGID = 02000;
    private static final int STICKY = 01000;
    private static final int GROUP = 070;
    private static final int OTHERS = 07;
    private static final int OTHERS_ENTER = 01;

    /** It has the user and the group of this process. */
    private static final Path PROCESS = Path.of("/proc/self");

    /**
     * Closes a store's directory, without descending into it. If the directory is shared or has another owner, as the root of a volume
     * has, the store's entries are closed instead.
     *
     * @param isOfStore whether the entry with this name belongs to the store
     */
    public void closeDirectory(Path directory, Predicate<String> isOfStore) {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (Stream<Path> listing = Files.list(directory)) {
            List<Path> entries =
                    listing.filter(entry -> !entry.endsWith("lost+found")).toList();
            List<Path> ofStore = entries.stream()
                    .filter(entry -> isOfStore.test(entry.getFileName().toString()))
                    .toList();
            boolean whole = ofStore.size() == entries.size() && isOwn(directory, "unix:uid") && !isCommon(directory);
            if (whole) {
                close(directory);
            }
            // A link leads out of the closed directory.
            ofStore.stream()
                    .filter(entry -> !whole || Files.isSymbolicLink(entry))
                    .forEach(this::close);
        } catch (IOException | UncheckedIOException e) {
            reportOpen(directory, e.toString());
        }
    }

    /** Where RocketMQ's programs log by default. */
    public static Path rocketMqLogs() {
        return Path.of(System.getProperty("user.home"), "logs", "rocketmqlogs");
    }

    /** Closes the logs of earlier runs, which may hold secrets. The directory may be a link to one that other programs use too. */
    public void closeRocketMqLogs() {
        Path logs = rocketMqLogs();
        boolean linked = Files.isSymbolicLink(logs);
        closeDirectory(
                logs, name -> !linked || name.matches("otherdays|(broker|namesrv|proxy|remoting|store).*\\.log"));
    }

    /** Closes one file or directory, if it exists. */
    public void close(Path path) {
        try {
            if (!(Files.isRegularFile(path) || Files.isDirectory(path)) || (modeOf(path) & OTHERS) == 0) {
                return;
            }
            if (isOwn(path, "unix:uid")) {
                restrict(path);
            } else if (isReachable(path)) {
                reportOpen(path, "it belongs to " + Files.getOwner(path).getName());
            }
        } catch (IOException e) {
            reportOpen(path, e.toString());
        }
    }

    private void restrict(Path path) throws IOException {
        int mode = modeOf(path);
        // Such a group was chosen, by an operator or by Kubernetes' fsGroup.
        boolean keepsGroup = (mode & SETGID) != 0 || !isOwn(path, "unix:gid");
        int closed = mode & ~(keepsGroup ? OTHERS : GROUP | OTHERS);
        Files.setAttribute(path, MODE, closed);
        log.accept("closed %s to other users: its mode was %o, and is now %o".formatted(path, mode, closed));
    }

    private void reportOpen(Path path, String reason) {
        log.accept("cannot close " + path + " to other users (" + reason
                + "); give it to this service's user or group, and run: chmod o= " + path);
    }

    /** Whether it is a home directory or one like {@code /tmp}, which others use even if it holds only the store now. */
    private static boolean isCommon(Path directory) throws IOException {
        Path home = Path.of(System.getProperty("user.home"));
        return (modeOf(directory) & STICKY) != 0 || (Files.exists(home) && Files.isSameFile(directory, home));
    }

    private static boolean isReachable(Path path) throws IOException {
        for (Path above = path.toRealPath().getParent(); above != null; above = above.getParent()) {
            if ((modeOf(above) & OTHERS_ENTER) == 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean isOwn(Path path, String id) throws IOException {
        return Files.getAttribute(path, id).equals(Files.getAttribute(PROCESS, id));
    }

    private static int modeOf(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, MODE) & PERMISSIONS;
    }
}
