package io.mqcontroller.agent.truncated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.proto.controller.TruncationRequest;
import io.mqcontroller.proto.controller.TruncationResponse;
import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.broker.StoreSetAside;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class RebuildRequestsTest {
    private static final String LOG_FILE = "0".repeat(20);
    private static final List<String> REPLACED = List.of(
            "abort",
            "commitlog/" + LOG_FILE,
            "config/timercheck",
            "config/topics.json.bak",
            "consumequeue/t/0/x",
            "epochFileCheckpoint");
    private static final List<String> KEPT = List.of(
            "broker.conf", "brokerIdentity", "centralSettings", "config/users/x", "cut-off/tail/x", "set-aside-1/x");

    private final Path root;
    private final Properties config = new Properties();
    private int restarts;

    RebuildRequestsTest(@TempDir Path root) throws IOException {
        this.root = root;
        config.setProperty("storePathRootDir", root.toString());
        for (String file : Stream.concat(REPLACED.stream(), KEPT.stream()).toList()) {
            Files.createDirectories(root.resolve(file).getParent());
            Files.writeString(root.resolve(file), file);
        }
    }

    @Test
    void anInterruptedMoveIsCompletedOnce() throws IOException {
        Path aside = request();
        assertEquals(1, restarts);
        Files.move(root.resolve("commitlog"), Files.createDirectory(aside).resolve("commitlog"));

        assertEquals(aside, request());
        assertEquals(Optional.of(aside), store().complete());
        assertEquals(Optional.empty(), store().complete());
        for (String file : REPLACED) {
            assertEquals(file, Files.readString(aside.resolve(file)));
            assertFalse(Files.exists(root.resolve(file)), file);
        }
        KEPT.forEach(file -> assertTrue(Files.exists(root.resolve(file)), file));
    }

    @Test
    void aDiscardDeletesOnlyTheOldStoreOnEveryDisk(@TempDir Path disk) throws IOException {
        Path log = Files.move(root.resolve("commitlog"), disk.resolve("log"));
        config.setProperty("storePathCommitLog", log.toString());
        TruncationResponse response =
                serve(false, TruncationRequest.newBuilder().setDiscard(true));

        store().complete();

        assertTrue(response.getDiscards());
        assertEquals(List.of(), StoreFiles.list(log, any -> true));
        assertEquals(
                List.of(root.resolve("set-aside-1")),
                StoreFiles.list(root, file -> file.toString().contains("set-aside")));
        REPLACED.forEach(file -> assertFalse(Files.exists(root.resolve(file)), file));
        KEPT.forEach(file -> assertTrue(Files.exists(root.resolve(file)), file));
    }

    @Test
    void aDiscardCountsTheOldLogAsFreeSpace() throws IOException {
        long tooMuch = Files.getFileStore(root).getTotalSpace();
        try (RandomAccessFile sparse =
                new RandomAccessFile(root.resolve("commitlog/" + LOG_FILE).toFile(), "rw")) {
            sparse.setLength(2 * tooMuch);
        }
        TruncationRequest.Builder request =
                TruncationRequest.newBuilder().setMasterLogBytes(tooMuch).setDryRun(true);

        assertTrue(serve(false, request).getError().contains("--discard"));
        assertEquals("", serve(false, request.setDiscard(true)).getError());
    }

    @Test
    void aLaterRequestWithoutDiscardKeepsTheStore() throws IOException {
        serve(false, TruncationRequest.newBuilder().setDiscard(true));
        Path aside = request();

        store().complete();

        assertTrue(Files.exists(aside.resolve("commitlog/" + LOG_FILE)));
    }

    @Test
    void aLinkedCommitLogStaysOnItsDisk(@TempDir Path disk) throws IOException {
        Path log = Files.move(root.resolve("commitlog"), disk.resolve("log"));
        Files.createSymbolicLink(root.resolve("commitlog"), log);
        Path aside = request();
        store().complete();

        assertTrue(Files.isSymbolicLink(root.resolve("commitlog")));
        assertTrue(Files.exists(log.resolve(aside.getFileName()).resolve(LOG_FILE)));
        assertEquals(Optional.empty(), StoreFiles.of(config).commitLogFileBytesInUse());
    }

    @Test
    void aMasterAFullDiskAndADryRunChangeNothing() {
        assertTrue(serve(true, TruncationRequest.newBuilder()).getError().contains("master"));
        assertTrue(serve(false, TruncationRequest.newBuilder().setMasterLogBytes(Long.MAX_VALUE))
                .getError()
                .contains("enlarge the disk"));
        assertEquals(
                "", serve(false, TruncationRequest.newBuilder().setDryRun(true)).getError());
        assertEquals(Optional.empty(), store().pending());
        assertEquals(0, restarts);
    }

    @Test
    void aRepeatedRequestJoinsTheRunningRebuild() {
        RebuildRequests requests =
                new RebuildRequests(store(), Optional.of(root), () -> false, Runnable::run, () -> restarts++);
        assertTrue(requests.serve(TruncationRequest.getDefaultInstance()).getRebuilding());
        assertEquals(0, restarts);
        requests.onCaughtUp();
        requests.serve(TruncationRequest.getDefaultInstance());
        assertEquals(1, restarts);
    }

    @Test
    void theResponsePrecedesTheRestartAndAnElectionCancelsIt() {
        AtomicBoolean master = new AtomicBoolean();
        List<Runnable> later = new ArrayList<>();
        new RebuildRequests(store(), Optional.empty(), master::get, later::add, () -> restarts++)
                .serve(TruncationRequest.getDefaultInstance());
        master.set(true);
        later.forEach(Runnable::run);

        assertEquals(0, restarts);
        assertEquals(Optional.empty(), store().pending());
    }

    private Path request() {
        return Path.of(serve(false, TruncationRequest.newBuilder()).getSetAsideDirectory());
    }

    private TruncationResponse serve(boolean master, TruncationRequest.Builder request) {
        return new RebuildRequests(store(), Optional.empty(), () -> master, Runnable::run, () -> restarts++)
                .serve(request.build());
    }

    private StoreSetAside store() {
        return new StoreSetAside(StoreFiles.of(config));
    }
}
