package io.mqcontroller.agent.log;

import io.mqcontroller.agent.config.AgentStoreConfig;
import io.mqcontroller.shared.files.FileSync;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.logfile.MappedFile;

/**
 * Saves parts of the commit log before they are truncated or overwritten: they may be the only copy of a message. Each part gets
 * a directory in {@code cut-off}. A file is named after the offset of its first byte.
 */
public final class SavedRanges {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final int PIECE_BYTES = 1 << 20;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final String TRUNCATED = "-from-";
    private static final String OVERWRITTEN = "-overwritten-";
    /** Ends the name of a directory until all of its content is on the disk. */
    private static final String INCOMPLETE = ".incomplete";

    private final DefaultMessageStore store;
    private final LogRanges log;
    private final Path folder;
    private volatile String truncated = "";

    @FunctionalInterface
    private interface Content {
        void writeTo(Path directory) throws IOException;
    }

    /** Must be made before anything is saved in this store: it removes what a crash has left incomplete. */
    public SavedRanges(DefaultMessageStore store) {
        this.store = store;
        log = new LogRanges(store);
        folder = folderOf(store.getMessageStoreConfig());
        removeAll(directory -> directory.toString().endsWith(INCOMPLETE));
        removeExpired(Instant.now(), tail -> false);
    }

    public static Path folderOf(MessageStoreConfig config) {
        return Path.of(config.getStorePathRootDir(), "cut-off");
    }

    /** Describes, for people, where truncated messages are kept; empty: there are none. */
    public Optional<String> truncatedMessages() {
        return truncated.isEmpty() ? Optional.empty() : Optional.of(truncated);
    }

    /**
     * Saves the log from this offset to its end, durably.
     *
     * @return the directory that holds it
     * @throws IOException if it cannot be saved completely; nothing is left of the attempt
     */
    public Path saveTail(long from, TailOrigin origin, Instant now) throws IOException {
        Path saved = save(TIME.format(now) + TRUNCATED + from, directory -> {
            origin.writeTo(directory);
            for (MappedFile file :
                    List.copyOf(store.getCommitLog().getMappedFileQueue().getMappedFiles())) {
                long begin = Math.max(from, file.getFileFromOffset());
                long end = Math.min(log.end(), file.getFileFromOffset() + file.getFileSize());
                // A truncation only unlinks later files. It erases within the file in which the log then ends.
                if (begin < end && !(begin > from && link(directory.resolve(name(begin)), file))) {
                    copy(begin, end, directory);
                }
            }
        });
        removeExpired(now, tail -> false);
        return saved;
    }

    /** As {@link #saveTail}, for a range that a repair is about to overwrite. */
    public Path saveRange(long from, long to, Instant now) throws IOException {
        return save(TIME.format(now) + OVERWRITTEN + from, directory -> copy(from, to, directory));
    }

    private Path save(String name, Content content) throws IOException {
        Path incomplete = Files.createDirectories(folder.resolve(name + INCOMPLETE));
        Path complete = folder.resolve(name);
        // The same offset can be truncated again within a second, with other messages behind it.
        for (int number = 2; Files.exists(complete); number++) {
            complete = folder.resolve(name + "." + number);
        }
        try {
            content.writeTo(incomplete);
            FileSync.sync(incomplete);
            Files.move(incomplete, complete);
        } finally {
            if (Files.exists(incomplete)) {
                remove(incomplete);
            }
        }
        FileSync.sync(folder);
        FileSync.sync(folder.getParent());
        return complete;
    }

    private static String name(long offset) {
        return String.format(Locale.ROOT, "%020d", offset);
    }

    /** False: no hard link can be made, as when the commit log has a file system of its own. */
    private static boolean link(Path link, MappedFile file) throws IOException {
        try {
            Files.createLink(link, Path.of(file.getFileName()));
        } catch (IOException | UnsupportedOperationException noLink) {
            return false;
        }
        FileSync.sync(link);
        return true;
    }

    private void copy(long from, long end, Path directory) throws IOException {
        try (FileOutputStream out =
                new FileOutputStream(directory.resolve(name(from)).toFile())) {
            for (long offset = from; offset < end; offset += PIECE_BYTES) {
                out.write(log.read(offset, (int) Math.min(PIECE_BYTES, end - offset)));
            }
            out.getFD().sync();
        }
    }

    /**
     * Removes what has not changed for as long as the store keeps messages.
     *
     * @param isDisposable whether the truncated messages in this directory are harmless, resent or dismissed; the others stay
     */
    public void removeExpired(Instant now, Predicate<Path> isDisposable) {
        removeAll(directory -> !directory.toString().endsWith(INCOMPLETE)
                && hasExpired(directory, now)
                && (!isTail(directory) || isDisposable.test(directory)));
    }

    private static boolean isTail(Path directory) {
        return directory.getFileName().toString().contains(TRUNCATED);
    }

    /** Up to where the commit log is older than the store keeps messages. */
    public long expiredUntil(Instant now) {
        long until = log.begin();
        for (MappedFile file : store.getCommitLog().getMappedFileQueue().getMappedFiles()) {
            if (!hasExpired(Path.of(file.getFileName()), now)) {
                break;
            }
            until = file.getFileFromOffset() + file.getFileSize();
        }
        return until;
    }

    private boolean hasExpired(Path path, Instant now) {
        Duration kept = AgentStoreConfig.retentionOf(store);
        return Instant.ofEpochMilli(path.toFile().lastModified()).isBefore(now.minus(kept));
    }

    private void removeAll(Predicate<Path> which) {
        try {
            for (Path directory : directories()) {
                if (which.test(directory)) {
                    remove(directory);
                    LOG.info("agent: deleted {}", directory);
                }
            }
            describe(directories().stream().filter(SavedRanges::isTail).toList());
        } catch (IOException e) {
            LOG.warn("agent: cannot delete the expired files in " + folder, e);
        }
    }

    /** The oldest first. */
    private List<Path> directories() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.sorted().toList();
        }
    }

    private void describe(List<Path> tails) {
        if (tails.isEmpty()) {
            truncated = "";
            return;
        }
        String others = tails.size() == 1 ? "" : " and " + (tails.size() - 1) + " older beside it";
        truncated = "messages that its master did not have are kept in " + tails.get(tails.size() - 1) + others;
    }

    private static void remove(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
