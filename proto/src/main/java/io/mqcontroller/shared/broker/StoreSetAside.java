package io.mqcontroller.shared.broker;

import io.mqcontroller.shared.files.FileSync;
import io.mqcontroller.shared.files.Mounts;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Empties a broker store for a rebuild, by renaming its files into a directory within it. The store's own directory stays, because it
 * can be a mount point. A marker records the decision first, so that an interrupted move is completed before the store is opened.
 * A second marker makes the move end with the deletion of that directory.
 */
@NullMarked
public record StoreSetAside(StoreFiles store) {
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "'set-aside-'yyyyMMdd-HHmmss-SSS", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final String MARKER = ".pending";
    private static final String DISCARD_MARKER = ".discard";

    /** An unmodified slave does not replicate users and ACLs. */
    private static final Set<BrokerState> KEPT = EnumSet.of(
            BrokerState.IDENTITY,
            BrokerState.CONTROLLERS,
            BrokerState.CENTRAL_SETTINGS,
            BrokerState.TRUNCATED_MESSAGES,
            BrokerState.PROCESS_FILES,
            BrokerState.RUNTIME_SETTINGS,
            BrokerState.USERS,
            BrokerState.ACLS);

    /** The directory of a move that was requested and is not complete. */
    public Optional<Path> pending() {
        return StoreFiles.list(
                        store.root(),
                        file -> name(file).startsWith("set-aside-")
                                && name(file).endsWith(MARKER))
                .stream()
                .findFirst()
                .map(marker -> marker.resolveSibling(name(marker).replace(MARKER, "")));
    }

    /**
     * Returns the directory for the old store. Changes nothing.
     *
     * @throws IOException if the disks cannot hold a new commit log of this size
     */
    public Path plan(long logBytes, boolean discard, Instant now) throws IOException {
        Map<FileStore, Long> freedByDisk = new HashMap<>();
        for (Path log : store.commitLogs()) {
            freedByDisk.merge(
                    Files.getFileStore(Files.exists(log) ? log : store.root()), discard ? bytesIn(log) : 0, Long::sum);
        }
        long free = 0;
        for (Map.Entry<FileStore, Long> freed : freedByDisk.entrySet()) {
            FileStore disk = freed.getKey();
            // RocketMQ stops writing at 90% of the space that is not reserved for root.
            long capacity = disk.getTotalSpace() - disk.getUnallocatedSpace() + disk.getUsableSpace();
            free += Math.max(0, disk.getUsableSpace() + freed.getValue() - capacity / 10);
        }
        if (free < logBytes) {
            throw new IOException("the master's commit log needs " + (logBytes >> 20) + " MiB, but only " + (free >> 20)
                    + " MiB are usable " + (discard ? "without" : "beside") + " the old store in " + store.root() + "; "
                    + (discard ? "" : "add --discard to delete the old store, or ") + "enlarge the disk");
        }
        return pending().orElse(store.root().resolve(NAME.format(now)));
    }

    private static long bytesIn(Path log) {
        return StoreFiles.list(log, StoreFiles::isSegment).stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
    }

    /** Durable on return. The store may be open. */
    public void request(Path directory, boolean discard) throws IOException {
        if (discard) {
            Files.write(markerOf(directory, DISCARD_MARKER), new byte[0]);
        } else {
            Files.deleteIfExists(markerOf(directory, DISCARD_MARKER));
        }
        Files.write(markerOf(directory, MARKER), new byte[0]);
        FileSync.sync(store.root());
    }

    /** Whether the pending move to this directory ends with its deletion. */
    public boolean discards(Path directory) {
        return Files.exists(markerOf(directory, DISCARD_MARKER));
    }

    /** Removes the request. Durable on return. */
    public void withdraw(Path directory) throws IOException {
        Files.deleteIfExists(markerOf(directory, MARKER));
        Files.deleteIfExists(markerOf(directory, DISCARD_MARKER));
        FileSync.sync(store.root());
    }

    /** Carries out a requested move, and returns its directory. The store must be closed. Files that no broker wrote stay. */
    public Optional<Path> complete() throws IOException {
        Optional<Path> pending = pending();
        if (pending.isEmpty()) {
            return pending;
        }
        Path directory = pending.get();
        List<Path> separateLogs = new ArrayList<>();
        for (Path log : store.commitLogs()) {
            if (Files.exists(log) && !isPlainDefault(log)) {
                separateLogs.add(log);
                move(log, StoreFiles::isSegment, log.resolve(name(directory)));
            }
        }
        Path epochs = Objects.requireNonNull(store.epochs().toAbsolutePath().getParent());
        move(
                epochs,
                file -> name(file).matches(Pattern.quote(name(store.epochs())) + "(\\..*)?"),
                epochs.resolve(name(directory)));
        move(
                store.root(),
                file -> isReplaced(file) && separateLogs.stream().noneMatch(log -> log.startsWith(file)),
                directory);
        move(store.config(), this::isReplaced, directory.resolve("config"));
        if (discards(directory)) {
            for (Path parent : Stream.concat(Stream.of(store.root(), epochs), separateLogs.stream())
                    .toList()) {
                delete(parent.resolve(name(directory)));
            }
        }
        withdraw(directory);
        return pending;
    }

    /** Follows no link. */
    private static void delete(Path tree) throws IOException {
        if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : StoreFiles.list(tree, any -> true)) {
                delete(entry);
            }
        }
        Files.deleteIfExists(tree);
    }

    /** A commit log elsewhere must stay on its own disk. */
    private boolean isPlainDefault(Path log) throws IOException {
        return log.equals(store.root().resolve("commitlog")) && !Files.isSymbolicLink(log) && !Mounts.isMountPoint(log);
    }

    private boolean isReplaced(Path file) {
        return file.equals(store.abortMarker())
                || BrokerState.ofFile(store.root().relativize(file))
                        .filter(item -> !KEPT.contains(item))
                        .isPresent();
    }

    private void move(Path from, Predicate<Path> chosen, Path to) throws IOException {
        List<Path> files = StoreFiles.list(from, chosen);
        if (!files.isEmpty()) {
            Files.createDirectories(to);
            for (Path file : files) {
                moveEntry(file, to.resolve(name(file)));
            }
            FileSync.sync(to);
            FileSync.sync(from);
        }
    }

    /** A mount point stays, and its content is copied: RocketMQ would load a directory that is set aside within it. */
    private void moveEntry(Path from, Path to) throws IOException {
        if (Mounts.isMountPoint(from)) {
            evacuateContent(from, to);
        } else if (store.config().equals(from.getParent())
                && (Files.isSymbolicLink(store.config()) || Mounts.isMountPoint(store.config()))) {
            evacuate(from, to);
        } else {
            Files.move(from, to);
        }
    }

    /** Moves a file or a tree to another volume, over what an interrupted attempt has left there. */
    private static void evacuate(Path from, Path to) throws IOException {
        if (Files.isDirectory(from)) {
            evacuateContent(from, to);
        } else {
            FileSync.sync(Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING));
        }
        Files.delete(from);
    }

    private static void evacuateContent(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path entry : StoreFiles.list(from, StoreFiles::isData)) {
            evacuate(entry, to.resolve(name(entry)));
        }
        FileSync.sync(to);
        FileSync.sync(from);
    }

    private static Path markerOf(Path directory, String suffix) {
        return directory.resolveSibling(name(directory) + suffix);
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
