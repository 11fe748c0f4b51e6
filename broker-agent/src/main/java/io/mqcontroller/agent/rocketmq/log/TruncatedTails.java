package io.mqcontroller.agent.rocketmq.log;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.logfile.MappedFile;

/**
 * Keeps the truncated ends of a slave's log in files beside the store, for as long as the store keeps messages: they
 * may hold the only copy of something that was acknowledged without waiting for other replicas. A file is named after
 * the offset of its first byte.
 */
public final class TruncatedTails {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final int PIECE_BYTES = 1 << 20;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final DefaultMessageStore store;
    private final LogRanges log;
    private final Path folder;
    private volatile String kept = "";

    public TruncatedTails(DefaultMessageStore store) {
        this.store = store;
        log = new LogRanges(store);
        folder = Path.of(store.getMessageStoreConfig().getStorePathRootDir(), "cut-off");
        removeExpired(Instant.now());
    }

    /** Describes, for people, what is kept, and where; empty: nothing is. */
    public Optional<String> kept() {
        return kept.isEmpty() ? Optional.empty() : Optional.of(kept);
    }

    /**
     * @return the folder that has the log from there to its end now
     * @throws IOException if it could not be kept whole, as for want of room
     */
    public Path keep(long from, Instant now) throws IOException {
        removeExpired(now);
        Path tail = folder.resolve(TIME.format(now) + "-from-" + from);
        Files.createDirectories(tail);
        for (MappedFile file :
                List.copyOf(store.getCommitLog().getMappedFileQueue().getMappedFiles())) {
            if (file.getFileFromOffset() > from) {
                // The log removes its name of the file only; the file in which it ends it erases.
                link(tail.resolve(name(file.getFileFromOffset())), Path.of(file.getFileName()));
            } else if (file.getFileFromOffset() + file.getFileSize() > from) {
                copy(
                        from,
                        Math.min(log.end(), file.getFileFromOffset() + file.getFileSize()),
                        tail.resolve(name(from)));
            }
        }
        describe(tails());
        return tail;
    }

    private static String name(long offset) {
        return String.format(Locale.ROOT, "%020d", offset);
    }

    private static void link(Path link, Path file) throws IOException {
        Files.deleteIfExists(link);
        Files.createLink(link, file);
    }

    private void copy(long from, long end, Path to) throws IOException {
        try (OutputStream out = Files.newOutputStream(to)) {
            for (long offset = from; offset < end; offset += PIECE_BYTES) {
                out.write(log.read(offset, (int) Math.min(PIECE_BYTES, end - offset)));
            }
        }
    }

    /** Removes ends that are older than the store keeps messages. */
    public void removeExpired(Instant now) {
        Instant oldest =
                now.minus(Duration.ofHours(store.getMessageStoreConfig().getFileReservedTime()));
        try {
            List<Path> left = new ArrayList<>();
            for (Path tail : tails()) {
                if (Files.getLastModifiedTime(tail).toInstant().isBefore(oldest)) {
                    remove(tail);
                } else {
                    left.add(tail);
                }
            }
            describe(left);
        } catch (IOException e) {
            LOG.warn("agent: can't remove what is expired in " + folder, e);
        }
    }

    /** The oldest first. */
    private List<Path> tails() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> tails = Files.list(folder)) {
            return tails.sorted().toList();
        }
    }

    private void describe(List<Path> tails) {
        if (tails.isEmpty()) {
            kept = "";
            return;
        }
        String others = tails.size() == 1 ? "" : " and " + (tails.size() - 1) + " older beside it";
        kept = "messages that its master did not have are kept in " + tails.get(tails.size() - 1) + others;
    }

    private static void remove(Path tail) throws IOException {
        try (Stream<Path> files = Files.list(tail)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(tail);
    }
}
