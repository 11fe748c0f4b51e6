package io.mqcontroller.agent.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.broker.StoreSetAside;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Removes and swaps the volumes of stores. A link stands for a mount point in the root, and each file of a log has one message. */
@NullMarked
class StorePartsTest {
    private static final String GROUP = "c#g";
    private static final int FILE_BYTES = 128;

    private final Path directory;
    private List<String> logs = List.of("log0", "log1");

    StorePartsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "log0", "log1", "id", "epochs", "root/config", "root/consumequeue", "root/index"})
    void aMissingVolumeIsRejectedUntilItIsMounted(String volume) throws IOException {
        write("a", "T", 0, 4);
        if (volume.startsWith("root/")) {
            Files.createSymbolicLink(at("a/" + volume), Files.move(at("a/" + volume), at("disk")));
        }
        label("a");
        Path mountPoint = at("a/" + volume).toRealPath();

        unmount(mountPoint);
        assertRejected(volume, false);

        mount(at("unmounted"), mountPoint);
        assertAccepted("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "log0", "log1", "id", "epochs", "root/config"})
    void aMissingVolumeIsRejectedWithoutLabels(String volume) throws IOException {
        write("a", "T", 0, 4);
        unmount(at("a/" + volume));
        assertRejected(volume, false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"log0", "log1", "id", "epochs", "root/config", "root/consumequeue", "root/index"})
    void aVolumeOfAnotherReplicaIsRejectedAndNeverReset(String volume) throws IOException {
        for (String replica : List.of("a", "b")) {
            write(replica, "T", 0, 4);
            label(replica);
        }
        mount(at("b/" + volume), at("a/" + volume));

        assertRejected(volume, true);
        assertThrows(IllegalArgumentException.class, this::reset);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100})
    void theLogOfAnotherGroupIsRejectedWithoutLabels(int firstFile) throws IOException {
        logs = List.of("log0");
        write("a", "T", 0, 4);
        write("b", "U", firstFile, firstFile + 4);
        mount(at("b/log0"), at("a/log0"));
        assertRejected("log0", true);
    }

    @Test
    void oneForeignDirectoryAmongSeveralIsRejectedWithoutLabels() throws IOException {
        write("a", "T", 0, 4);
        write("b", "U", 0, 4);
        mount(at("b/log1"), at("a/log1"));
        assertRejected("log1", true);
    }

    @Test
    void aVolumeThatIsMountedTwiceIsRejected() throws IOException {
        write("a", "T", 0, 4);
        label("a");
        mount(Files.createSymbolicLink(at("link"), at("a/log1")), at("a/log0"));
        assertRejected("log0", true);
    }

    @Test
    void theWholeStoreOfAnotherGroupIsRejected() throws IOException {
        write("a", "T", 0, 4);
        Files.writeString(store("a").identity(), "c#g2#1");
        assertRejected("id", true);
    }

    @Test
    void aLinkWithoutItsTargetIsRejected() throws IOException {
        write("a", "T", 0, 4);
        Files.createSymbolicLink(at("a/root/timerlog"), at("nowhere"));
        assertRejected("root/timerlog", false);
    }

    @Test
    void aLabelledDirectoryThatHasLostItsFilesIsRejected() throws IOException {
        write("a", "T", 0, 3);
        label("a");
        deleteLogFiles(1);
        assertRejected("log1", false);
        deleteLogFiles(0, 2);
        assertEquals(2, StoreParts.check(store("a"), GROUP).size());
    }

    @Test
    void aLogDirectoryMayBeAddedAndMayBeRemovedOnceItHasExpired() throws IOException {
        write("a", "T", 0, 3);
        label("a");
        logs = List.of("log0");
        assertRejected("log0", false);

        logs = List.of("log0", "log1", "log2");
        assertAccepted("a");
        deleteLogFiles(0, 1);
        assertAccepted("a");
        logs = List.of("log0", "log2");
        assertAccepted("a");
    }

    @Test
    void aStoreMayBeMovedOrCopiedWithOrWithoutItsLabels() throws IOException {
        write("a", "T", 0, 1);
        label("a");
        copy(at("a"), at("plain"));
        copy(at("a"), at("exact"), StandardCopyOption.COPY_ATTRIBUTES);
        copy(at("a/log0"), at("larger"));
        mount(at("larger"), at("a/log0"));
        Files.move(at("a"), at("moved"));
        for (String name : List.of("plain", "exact", "moved")) {
            assertAccepted(name);
        }
    }

    @Test
    void aBrokerThatIgnoresLabelsMayReplaceAllMessages() throws IOException {
        write("a", "T", 0, 4);
        label("a");
        deleteLogFiles(0, 1);
        write("a", "U", 2, 8);
        assertAccepted("a");
    }

    @Test
    void whatACrashLeavesIsAccepted() throws IOException {
        write("a", "T", 0, 4);
        label("a");
        deleteLogFiles(1, 2, 3);
        Files.write(logFile("a", 0), new byte[FILE_BYTES]);
        assertAccepted("a");

        // Within a truncation of the whole log.
        Files.move(at("a/root/consumequeue"), at("deleted"));
        deleteLogFiles(0);
        assertAccepted("a");
    }

    @Test
    void aCrashBetweenTheLabelsAndTheirListIsHarmless() throws IOException {
        write("a", "T", 0, 1);
        label("a");
        Path list = StoreLabels.fileOf(store("a"));
        Files.move(list, at("a/root/checkpoint-parts.new"));
        assertAccepted("a");

        byte[] shorter = Files.readAllBytes(list);
        logs = List.of("log0", "log1", "log2");
        label("a");
        for (byte[] content : List.of(shorter, new byte[shorter.length], new byte[0])) {
            Files.write(list, content);
            assertAccepted("a");
        }
    }

    @Test
    void aRebuildWaitsForItsVolumesAndMayBeInterrupted() throws IOException {
        write("a", "T", 0, 4);
        label("a");
        StoreSetAside rebuild = new StoreSetAside(store("a"));
        rebuild.request(rebuild.plan(0, false, Instant.EPOCH), false);
        unmount(at("a/log1"));
        assertRejected("log1", false);

        mount(at("unmounted"), at("a/log1"));
        deleteLogFiles(0, 2);
        assertAccepted("a");
        rebuild.complete();
        assertAccepted("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"root", "log1", "epochs", "root/config"})
    void onlyAStoreThatHasLostAVolumeIsReset(String volume) throws IOException {
        write("a", "T", 0, 4);
        label("a");
        assertThrows(IllegalArgumentException.class, this::reset);
        unmount(at("a/" + volume));

        Path kept = at("a/log0").resolve(reset().getFileName());

        assertAccepted("a");
        assertTrue(Files.exists(kept.resolve(fileName(0))));
        assertTrue(Files.exists(store("a").identity()));
        assertFalse(Files.exists(logFile("a", 0)));
    }

    private Path reset() throws IOException {
        return StoreParts.reset(store("a"), GROUP, Instant.EPOCH);
    }

    private void assertRejected(String volume, boolean foreign) throws IOException {
        List<String> before = listing();
        List<StoreParts.Fault> faults = StoreParts.check(store("a"), GROUP);
        assertEquals(1, faults.size(), faults::toString);
        assertTrue(faults.get(0).path().startsWith(at("a/" + volume)), faults::toString);
        assertEquals(foreign, faults.get(0).foreign(), faults::toString);
        assertEquals(before, listing());
    }

    /** At this start and the next. */
    private void assertAccepted(String name) throws IOException {
        assertEquals(List.of(), StoreParts.check(store(name), GROUP));
        label(name);
        assertEquals(List.of(), StoreParts.check(store(name), GROUP));
    }

    private void label(String name) throws IOException {
        assumeTrue(Files.getFileStore(directory).supportsFileAttributeView("user"), "needs extended attributes");
        assertEquals(List.of(), StoreParts.label(store(name)));
    }

    private StoreFiles store(String name) {
        Properties keys = new Properties();
        keys.setProperty("storePathRootDir", at(name) + "/root");
        keys.setProperty(
                "storePathCommitLog",
                logs.stream().map(log -> at(name) + "/" + log).collect(Collectors.joining(",")));
        keys.setProperty("storePathBrokerIdentity", at(name) + "/id/brokerIdentity");
        keys.setProperty("storePathEpochFile", at(name) + "/epochs/epochFileCheckpoint");
        return StoreFiles.of(keys);
    }

    /** As a broker that writes no labels leaves a store when it is killed. */
    private void write(String name, String topic, int fromFile, int untilFile) throws IOException {
        ByteBuffer queue = ByteBuffer.allocate(200);
        for (int file = fromFile; file < untilFile; file++) {
            long position = (long) file * FILE_BYTES;
            ByteBuffer message = ByteBuffer.wrap(topic.repeat(FILE_BYTES).getBytes(StandardCharsets.UTF_8));
            message.putInt(0, FILE_BYTES)
                    .putInt(12, 0)
                    .putLong(20, file - fromFile)
                    .putLong(28, position);
            put(logFile(name, file), message.array());
            queue.putLong(position).putInt(FILE_BYTES).putLong(0);
        }
        StoreFiles store = store(name);
        put(store.consumeQueues().resolve(topic + "/0/" + fileName(0)), queue.array());
        put(
                store.root().resolve("checkpoint"),
                ByteBuffer.allocate(64)
                        .putLong(32, (long) untilFile * FILE_BYTES)
                        .array());
        put(store.identity(), (GROUP + "#1").getBytes(StandardCharsets.UTF_8));
        put(store.epochs(), new byte[1]);
        for (String file : List.of("abort", "queueCheckpoint", "config/topics.json", "index/1")) {
            put(store.root().resolve(file), new byte[1]);
        }
    }

    private void deleteLogFiles(int... files) throws IOException {
        for (int file : files) {
            Files.delete(logFile("a", file));
        }
    }

    private Path logFile(String name, int file) {
        return at(name).resolve(logs.get(file % logs.size())).resolve(fileName(file));
    }

    private static String fileName(int file) {
        return String.format(Locale.ROOT, "%020d", file * FILE_BYTES);
    }

    private void unmount(Path mountPoint) throws IOException {
        Files.move(mountPoint, at("unmounted"));
        Files.createDirectories(mountPoint.resolve("lost+found"));
    }

    private void mount(Path volume, Path mountPoint) throws IOException {
        Files.move(mountPoint, at("covered"));
        Files.move(volume, mountPoint);
    }

    private static void put(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, content);
    }

    private static void copy(Path from, Path to, CopyOption... options) throws IOException {
        try (Stream<Path> tree = Files.walk(from)) {
            for (Path path : tree.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)), options);
            }
        }
    }

    private List<String> listing() throws IOException {
        try (Stream<Path> tree = Files.walk(directory)) {
            return tree.map(path -> path + " " + path.toFile().length() + " "
                            + path.toFile().lastModified())
                    .toList();
        }
    }

    private Path at(String path) {
        return directory.resolve(path);
    }
}
