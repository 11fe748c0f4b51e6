package io.mqcontroller.agent.queues.compaction;

import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.kv.CompactionStore;

/**
 * Names and moves the directories below {@code compaction} in a broker store. RocketMQ keeps each log in {@code compactionLog}, and its
 * index in {@code compactionCq}. The agent adds these:
 *
 * <ul>
 *   <li>{@code complete/TOPIC/QUEUE}: an empty file for each log that has missed no offset;
 *   <li>{@code drafts}: logs that are being built;
 *   <li>{@code discarded/TOPIC/QUEUE}: the {@code first} and the {@code last} log that was replaced.
 * </ul>
 */
final class LogDirectories {
    private static final int DISCARDED_DEPTH = 3;

    private final CompactionStore home;
    private final Path root;

    LogDirectories(CompactionStore home) {
        this.home = home;
        root = Path.of(home.getCompactionLogPath()).getParent();
    }

    /** The queues that have a log or an index. */
    List<QueueId> stored() throws IOException {
        return Stream.concat(
                        below(Path.of(home.getCompactionLogPath()), 2).stream(),
                        below(Path.of(home.getCompactionCqPath()), 2).stream())
                .filter(queue -> queue.getFileName().toString().matches("\\d{1,9}"))
                .map(queue -> new QueueId(
                        queue.getParent().getFileName().toString(),
                        Integer.parseInt(queue.getFileName().toString())))
                .distinct()
                .toList();
    }

    CompactionFiles filesOf(QueueId id) {
        List<Path> parts = partsOf(home, id);
        return new CompactionFiles(parts.get(0), parts.get(1));
    }

    /**
     * Replaces a closed log by a copy of what precedes the hole, and returns the new place of the original. A crash between the two
     * moves of a log leaves a hole at its beginning.
     */
    Path truncate(QueueId id, TornLogCheck.Hole hole) throws IOException {
        List<Path> parts = partsOf(home, id);
        Path draft = newDraft();
        List<Path> copies = List.of(draft.resolve("log"), draft.resolve("index"));
        copyUntil(parts.get(0), copies.get(0), hole.file(), hole.logBytes());
        copyUntil(parts.get(1), copies.get(1), hole.file(), hole.indexBytes());
        Path aside = discard(id);
        install(copies, id);
        Files.delete(draft);
        return aside;
    }

    /** Leaves out a last file without content, which RocketMQ could not recover. */
    private static void copyUntil(Path from, Path to, String lastFile, long lastBytes) throws IOException {
        Files.createDirectories(to);
        for (String name : TornLogCheck.fileNames(from)) {
            if (name.compareTo(lastFile) < 0 || (name.equals(lastFile) && lastBytes > 0)) {
                Path copy = Files.copy(from.resolve(name), to.resolve(name));
                if (name.equals(lastFile)) {
                    zeroFrom(copy, lastBytes);
                }
                FileSync.sync(copy);
            }
        }
    }

    private static void zeroFrom(Path path, long position) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            long length = file.length();
            file.setLength(position);
            file.setLength(length);
        }
    }

    boolean isComplete(QueueId id) {
        return Files.exists(mark(id));
    }

    /** A mark that a power cut loses only costs a copy. */
    void markComplete(QueueId id) throws IOException {
        Files.createDirectories(mark(id).getParent());
        Files.write(mark(id), new byte[0]);
    }

    /** Durable on return. */
    void markIncomplete(QueueId id) throws IOException {
        if (Files.deleteIfExists(mark(id))) {
            FileSync.sync(mark(id).getParent());
        }
    }

    Path newDraft() throws IOException {
        return Files.createTempDirectory(Files.createDirectories(root.resolve("drafts")), "");
    }

    void removeDrafts() {
        UtilAll.deleteFile(root.resolve("drafts").toFile());
    }

    /** Moves a log aside, and returns its new place. A series of replacements keeps the oldest log, and cannot fill the disk. */
    Path discard(QueueId id) throws IOException {
        markIncomplete(id);
        Path first = of(root.resolve("discarded"), id).resolve("first");
        Path aside = Files.exists(first) ? first.resolveSibling("last") : first;
        UtilAll.deleteFile(aside.toFile());
        Files.createDirectories(aside);
        for (Path part : partsOf(home, id)) {
            move(part, aside.resolve(part.getParent().getParent().getFileName()));
        }
        return aside;
    }

    /** Moves a draft into the place of a discarded log. */
    void install(CompactionStore draft, QueueId id) throws IOException {
        install(partsOf(draft, id), id);
    }

    private void install(List<Path> from, QueueId id) throws IOException {
        List<Path> to = partsOf(home, id);
        for (int i = 0; i < from.size(); i++) {
            UtilAll.deleteFile(to.get(i).toFile());
            move(from.get(i), to.get(i));
        }
    }

    void removeDiscardedBefore(Instant limit) throws IOException {
        for (Path log : below(root.resolve("discarded"), DISCARDED_DEPTH)) {
            if (Files.getLastModifiedTime(log).compareTo(FileTime.from(limit)) < 0) {
                UtilAll.deleteFile(log.toFile());
            }
        }
    }

    private Path mark(QueueId id) {
        return of(root.resolve("complete"), id);
    }

    private static List<Path> partsOf(CompactionStore store, QueueId id) {
        return List.of(of(Path.of(store.getCompactionLogPath()), id), of(Path.of(store.getCompactionCqPath()), id));
    }

    private static Path of(Path directory, QueueId id) {
        return directory.resolve(id.topic()).resolve(Integer.toString(id.number()));
    }

    private static void move(Path from, Path to) throws IOException {
        if (Files.exists(from)) {
            FileSync.sync(from);
            Files.createDirectories(to.getParent());
            Files.move(from, to);
            FileSync.sync(to.getParent());
        }
    }

    private static List<Path> below(Path directory, int depth) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(directory, depth)) {
            return all.filter(
                            path -> path.getNameCount() == directory.getNameCount() + depth && Files.isDirectory(path))
                    .toList();
        }
    }
}
