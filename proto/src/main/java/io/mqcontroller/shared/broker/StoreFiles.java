package io.mqcontroller.shared.broker;

import io.mqcontroller.shared.files.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The paths of the parts of a broker's store, and the length of its files, by the keys and defaults of RocketMQ.
 *
 * @param commitLogs the folders of the commit log; usually one
 */
public record StoreFiles(
        Path root,
        List<Path> commitLogs,
        Path identity,
        Path epochs,
        long commitLogFileBytes,
        long consumeQueueFileBytes,
        long timerLogFileBytes) {
    public static final long DEFAULT_COMMIT_LOG_FILE_BYTES = 1L << 30;
    static final long DEFAULT_CONSUME_QUEUE_FILE_BYTES = 6_000_000;

    private static final long DEFAULT_TIMER_LOG_FILE_BYTES = 100L << 20;
    private static final Pattern SEGMENT = Pattern.compile("0[0-9]{19}");
    private static final int CONSUME_QUEUE_ENTRY_BYTES = 20;

    /**
     * The store that a broker with this configuration opens.
     *
     * @throws IllegalArgumentException that names a path which can't be written in this JVM's encoding of names
     */
    public static StoreFiles of(Properties conf) {
        return of(conf, System.getProperty("user.home"));
    }

    /** The same for a broker whose user has this home directory. */
    public static StoreFiles of(Properties conf, String home) {
        String root = conf.getProperty("storePathRootDir", home + "/store");
        List<Path> logs = new ArrayList<>(paths(conf.getProperty("storePathCommitLog", root + "/commitlog")));
        logs.addAll(paths(conf.getProperty("readOnlyCommitLogStorePaths", "")));
        long queueBytes = bytes(conf, "mappedFileSizeConsumeQueue", DEFAULT_CONSUME_QUEUE_FILE_BYTES);
        return new StoreFiles(
                path(root),
                List.copyOf(logs),
                path(conf.getProperty("storePathBrokerIdentity", root + "/brokerIdentity")),
                path(conf.getProperty("storePathEpochFile", root + "/epochFileCheckpoint")),
                commitLogFileBytes(conf),
                // RocketMQ rounds up to whole entries.
                (queueBytes + CONSUME_QUEUE_ENTRY_BYTES - 1) / CONSUME_QUEUE_ENTRY_BYTES * CONSUME_QUEUE_ENTRY_BYTES,
                bytes(conf, "mappedFileSizeTimerLog", DEFAULT_TIMER_LOG_FILE_BYTES));
    }

    /** The size of the commit log's files that this configuration asks for. */
    public static long commitLogFileBytes(Properties conf) {
        return bytes(conf, "mappedFileSizeCommitLog", DEFAULT_COMMIT_LOG_FILE_BYTES);
    }

    public Path config() {
        return root.resolve("config");
    }

    public Path consumeQueues() {
        return root.resolve("consumequeue");
    }

    /** The file that exists while the broker runs, and after it has crashed. */
    public Path abortMarker() {
        return root.resolve("abort");
    }

    /** Closes each part of the store to other users, wherever it lies. */
    public void closeWith(PrivateFiles files) {
        Stream.of(Stream.of(root, directoryOf(identity), directoryOf(epochs)), commitLogs.stream())
                .flatMap(directories -> directories)
                .map(StoreFiles::absolute)
                .distinct()
                .forEach(directory -> files.closeDirectory(directory, name -> has(directory.resolve(name))));
    }

    private boolean has(Path entry) {
        Path directory = directoryOf(entry);
        boolean named = Stream.concat(Stream.of(config(), identity, epochs), commitLogs.stream())
                .map(StoreFiles::absolute)
                .anyMatch(part -> entry.equals(part) || entry.toString().startsWith(part + "."));
        boolean ofLog = isSegment(entry)
                && commitLogs.stream().map(StoreFiles::absolute).anyMatch(directory::equals);
        // A rebuild sets each part aside in that part's own directory.
        return named
                || ofLog
                || BrokerState.ofFile(directory.relativize(entry))
                        .filter(item -> item == BrokerState.TRUNCATED_MESSAGES || directory.equals(absolute(root)))
                        .isPresent();
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private static Path directoryOf(Path file) {
        return absolute(file.resolve(".."));
    }

    /**
     * The directory of a log that RocketMQ's DLedger mode has written, if there is one.
     *
     * @throws UncheckedIOException if the store can't be read
     */
    public Optional<Path> dledgerLog() {
        return list(root, Files::isDirectory).stream()
                .filter(directory -> directory.getFileName().toString().startsWith("dledger-"))
                .findFirst();
    }

    /**
     * The size of the commit log's files on disk, if there are any and all have the same size.
     *
     * @throws UncheckedIOException if a directory can't be read
     */
    public Optional<Long> commitLogFileBytesInUse() {
        List<Long> lengths = commitLogs.stream()
                .flatMap(directory -> list(directory, Files::isRegularFile).stream())
                .map(file -> file.toFile().length())
                .filter(length -> length > 0)
                .distinct()
                .toList();
        return lengths.size() == 1 ? Optional.of(lengths.get(0)) : Optional.empty();
    }

    /**
     * The wanted entries of a directory, sorted; empty if the directory does not exist.
     *
     * @throws UncheckedIOException if it can't be read
     */
    public static List<Path> list(Path directory, Predicate<Path> wanted) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(wanted).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(directory + " can't be read: " + e, e);
        }
    }

    /** Whether the file is named after an offset, as those of a commit log or a consume queue are. */
    public static boolean isSegment(Path file) {
        return SEGMENT.matcher(String.valueOf(file.getFileName())).matches();
    }

    /** False for the directory that a new file system has, which only root may read. */
    public static boolean isData(Path entry) {
        return !entry.endsWith("lost+found");
    }

    private static List<Path> paths(String text) {
        String separator = System.getProperty("rocketmq.broker.multiPathSplitter", ",");
        return Stream.of(text.split(separator))
                .map(String::strip)
                .filter(path -> !path.isEmpty())
                .map(StoreFiles::path)
                .toList();
    }

    private static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException(
                    "the path " + text
                            + " has letters that Java can't write under this locale; start with LC_ALL=C.UTF-8",
                    e);
        }
    }

    /** What is no number counts as not written, as RocketMQ has it. */
    private static long bytes(Properties conf, String key, long byDefault) {
        try {
            return Integer.parseInt(conf.getProperty(key, "").strip());
        } catch (NumberFormatException e) {
            return byDefault;
        }
    }
}
