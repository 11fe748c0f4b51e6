package io.mqcontroller.it.scenario.lifecycles;

import io.mqcontroller.it.process.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Changes the files of a broker store as operators and time do. */
record StoreFiles(Path root) {
    /** Longer than the group's {@code fileReservedTime}. */
    private static final Duration EXPIRED_AGE = Duration.ofDays(4);

    void emptyExceptIdentity() throws IOException {
        delete(entry -> !isIdentity(entry));
    }

    void deleteIdentity() throws IOException {
        delete(StoreFiles::isIdentity);
    }

    void deleteCommitLog() {
        Folders.delete(root.resolve("commitlog"));
    }

    /** The companion's files stay behind, because they name a process that belongs to this store. */
    void copyTo(StoreFiles target) throws IOException {
        copy(target, entry -> !entry.getFileName().toString().startsWith("companion"));
    }

    void restoreFrom(StoreFiles backup) throws IOException {
        emptyExceptIdentity();
        backup.copy(this, entry -> !isIdentity(entry));
    }

    /** Backdates the commit log's files before an offset, so that RocketMQ deletes them. */
    void age(long before) throws IOException {
        for (Path file : entriesOf(root.resolve("commitlog"))) {
            try {
                if (Long.parseLong(file.getFileName().toString()) < before) {
                    Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(EXPIRED_AGE)));
                }
            } catch (NoSuchFileException deleted) {
                // RocketMQ has just deleted it.
            }
        }
    }

    private void delete(Predicate<Path> chosen) throws IOException {
        for (Path entry : entriesOf(root).stream().filter(chosen).toList()) {
            Folders.delete(entry);
        }
    }

    private void copy(StoreFiles target, Predicate<Path> chosen) throws IOException {
        Files.createDirectories(target.root);
        for (Path entry : entriesOf(root).stream().filter(chosen).toList()) {
            try (Stream<Path> tree = Files.walk(entry)) {
                for (Path path : tree.toList()) {
                    Files.copy(path, target.root.resolve(root.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }

    private static boolean isIdentity(Path entry) {
        return entry.getFileName().toString().startsWith("brokerIdentity");
    }

    private static List<Path> entriesOf(Path directory) throws IOException {
        try (Stream<Path> entries = Files.exists(directory) ? Files.list(directory) : Stream.empty()) {
            return entries.toList();
        }
    }
}
