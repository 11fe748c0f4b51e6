package io.mqcontroller.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Collects the logs, configurations and event histories of this JVM's processes. A test deletes its directories before JUnit knows
 * whether it has failed, so their logs are collected at the deletion.
 */
@NullMarked
public final class ProcessLogs {
    /** RocksDB's write-ahead logs have only digits in their names. */
    private static final Pattern KEPT =
            Pattern.compile(".*\\D.*\\.log|.*\\.conf|history|epochFileCheckpoint|brokerIdentity");

    private static final Set<Path> WORKING_DIRECTORIES = ConcurrentHashMap.newKeySet();
    private static volatile Optional<Path> destination = Optional.empty();

    private ProcessLogs() {}

    /** Starts collecting. Nothing is collected by default. */
    public static void collectInto(Path directory) {
        destination = Optional.of(directory);
    }

    public static void stopCollecting() {
        destination = Optional.empty();
    }

    /** Collects from the directories that have not been deleted. */
    public static void collectRemaining() {
        WORKING_DIRECTORIES.forEach(ProcessLogs::collect);
    }

    static void onStart(Path workingDirectory) {
        WORKING_DIRECTORIES.add(workingDirectory);
    }

    static void beforeDeletion(Path directory) {
        if (WORKING_DIRECTORIES.removeIf(working -> working.startsWith(directory))) {
            collect(directory);
        }
    }

    private static void collect(Path directory) {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        if (directory.startsWith(temporary)) {
            destination.ifPresent(root -> copy(directory, root.resolve(temporary.relativize(directory))));
        }
    }

    /** Copies the logs below a directory, except those that vanish meanwhile or are on a disk that the test has broken. */
    public static void copy(Path from, Path to) {
        try {
            Files.walkFileTree(from, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (attributes.isRegularFile()
                            && KEPT.matcher(file.getFileName().toString()).matches()) {
                        copyFile(file, to.resolve(from.relativize(file)));
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException unreadable) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copyFile(Path file, Path copy) {
        try {
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException e) {
            System.err.println("cannot keep " + file + ": " + e);
        }
    }
}
