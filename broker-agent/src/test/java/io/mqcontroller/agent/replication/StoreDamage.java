package io.mqcontroller.agent.replication;

import static io.mqcontroller.shared.broker.BrokerState.COMMIT_LOG;
import static io.mqcontroller.shared.broker.BrokerState.COMPACTION_LOGS;
import static io.mqcontroller.shared.broker.BrokerState.EPOCHS;

import io.mqcontroller.shared.broker.BrokerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.rocketmq.common.UtilAll;

/**
 * Damages one item of the {@linkplain BrokerState inventory} in a stopped store.
 *
 * @param choice decides which part of the item is hit
 */
public record StoreDamage(BrokerState item, Fault fault, long choice) {
    enum Fault {
        LOST,
        /** Replaced by its version in a backup. */
        STALE,
        /** The end of a file's content reads as zeros. */
        TORN
    }

    /** Draws among the items that this store has, with more weight on its consume queues. */
    static StoreDamage draw(Path store, Random random) {
        Random own = new Random(random.nextLong());
        List<BrokerState> present = Arrays.stream(BrokerState.values())
                .filter(item -> item == BrokerState.CONSUME_QUEUES
                        || !rootsOf(item, store).isEmpty())
                .toList();
        return new StoreDamage(
                own.nextInt(4) == 0 ? BrokerState.CONSUME_QUEUES : pick(present, own),
                pick(List.of(Fault.values()), own),
                own.nextLong());
    }

    /** Whether only another replica can restore the item, or find the damage. */
    boolean needsMaster(Path store) throws IOException {
        return item == COMMIT_LOG || item == EPOCHS || item == COMPACTION_LOGS || hitsOldEntries(store);
    }

    /** A start reads only the last three files of a queue. Damage to the synced ones before them is left to the comparison of entries. */
    boolean hitsOldEntries(Path store) throws IOException {
        if (fault != Fault.TORN
                || item != BrokerState.CONSUME_QUEUES
                || rootsOf(item, store).isEmpty()) {
            return false;
        }
        Path part = partOf(store, new Random(choice));
        List<Path> files = children(part.getParent());
        return Files.isRegularFile(part) && files.indexOf(part) < files.size() - 3;
    }

    private Path partOf(Path store, Random random) throws IOException {
        Path part = pick(rootsOf(item, store), random);
        while (item != COMMIT_LOG && !isDatabase(part) && !children(part).isEmpty() && random.nextInt(3) > 0) {
            part = pick(children(part), random);
        }
        return part;
    }

    /** Returns what was hit. */
    String apply(Path store, Optional<Path> backup) throws IOException {
        if (rootsOf(item, store).isEmpty()) {
            return "nothing";
        }
        Random random = new Random(choice);
        Path part = partOf(store, random);
        if (fault == Fault.TORN) {
            return tear(store, part, random);
        }
        UtilAll.deleteFile(part.toFile());
        if (fault == Fault.STALE && backup.isPresent()) {
            copy(backup.get().resolve(store.relativize(part)), part);
        }
        return store.relativize(part).toString();
    }

    /** Does nothing if the source is missing. */
    public static void copy(Path source, Path target) throws IOException {
        if (Files.isDirectory(source)) {
            Files.createDirectories(target);
            for (Path child : children(source)) {
                copy(child, target.resolve(child.getFileName()));
            }
        } else if (Files.exists(source)) {
            Files.copy(source, target);
        }
    }

    /** A power cut tears what was written last: the newest file of a sequence, and the write-ahead log of a database. */
    private static String tear(Path store, Path part, Random random) throws IOException {
        Map<Path, Path> newest = new TreeMap<>();
        try (Stream<Path> tree = Files.walk(part)) {
            for (Path file : tree.filter(Files::isRegularFile).sorted().toList()) {
                if ((!isDatabase(part) || file.toString().endsWith(".log"))
                        && usedBytes(Files.readAllBytes(file)) > 0) {
                    newest.put(file.getParent(), file);
                }
            }
        }
        if (newest.isEmpty()) {
            return "nothing";
        }
        Path file = pick(List.copyOf(newest.values()), random);
        byte[] content = Files.readAllBytes(file);
        int from = random.nextInt(usedBytes(content)) / Integer.BYTES * Integer.BYTES;
        Arrays.fill(content, from, content.length, (byte) 0);
        Files.write(file, content);
        return store.relativize(file) + " from " + from;
    }

    private static int usedBytes(byte[] content) {
        int used = content.length;
        while (used > 0 && content[used - 1] == 0) {
            used--;
        }
        return used;
    }

    private static boolean isDatabase(Path directory) {
        return Files.exists(directory.resolve("CURRENT"));
    }

    private static List<Path> rootsOf(BrokerState item, Path store) {
        return item.paths().stream()
                .map(store::resolve)
                .filter(path -> path.toFile().length() > 0)
                .toList();
    }

    private static List<Path> children(Path path) throws IOException {
        try (Stream<Path> children = Files.isDirectory(path) ? Files.list(path) : Stream.empty()) {
            return children.sorted().toList();
        }
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
