package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.rocketmq.store.RunningFlags;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@link StoreHealth} with RocketMQ's own flags, by which it refuses to store messages. */
class StoreHealthTest {
    @TempDir
    Path folder;

    private final RunningFlags flags = new RunningFlags();

    private final List<StoreHealth> opened = new ArrayList<>();
    private boolean lacksNextLogFile;

    @AfterEach
    void close() throws IOException {
        for (StoreHealth health : opened) {
            health.close();
        }
    }

    private StoreHealth healthOf(Path root) {
        opened.add(new StoreHealth(root, () -> flags, () -> false, () -> false, () -> lacksNextLogFile));
        return opened.get(opened.size() - 1);
    }

    private Optional<String> problem() {
        return healthOf(folder).problem();
    }

    /** The causes for which RocketMQ refuses messages, each with a word from the expected text. */
    enum Trouble {
        DISK_FULL(RunningFlags::getAndMakeDiskFull, "fuller"),
        DISK_OF_QUEUES_FULL(RunningFlags::getAndMakeLogicDiskFull, "fuller"),
        FLUSH_FAILED(RunningFlags::getAndMakeNotWriteable, "flushed"),
        QUEUE_FAILED(RunningFlags::makeLogicsQueueError, "queue"),
        INDEX_FAILED(RunningFlags::makeIndexFileError, "index");

        private final Consumer<RunningFlags> mark;
        private final String word;

        Trouble(Consumer<RunningFlags> mark, String word) {
            this.mark = mark;
            this.word = word;
        }
    }

    @ParameterizedTest
    @EnumSource(Trouble.class)
    void storeThatRocketMqDoesNotWriteToIsAProblem(Trouble trouble) {
        trouble.mark.accept(flags);
        assertTrue(problem().orElseThrow().contains(trouble.word), problem().toString());
    }

    @Test
    void storeThatIsWrittenIsNone() {
        assertEquals(Optional.empty(), problem());
    }

    /** As without a free file descriptor, the probe's path cannot be opened again. */
    @Test
    void theProbeNeedsNoNewDescriptor() throws IOException {
        StoreHealth health = healthOf(folder);
        health.problem();
        Files.delete(folder.resolve("agent-probe"));
        Files.createDirectory(folder.resolve("agent-probe"));
        assertEquals(Optional.empty(), health.problem());
    }

    @Test
    void aLogWithoutItsNextFileIsUnfitButTakesWritesWhileItHasRoom() {
        lacksNextLogFile = true;
        StoreHealth health = healthOf(folder);
        assertTrue(health.problem().orElseThrow().contains("next file"));
        assertTrue(health.takesWrites());
    }

    @Test
    void diskThatHasRoomAgainIsNone() {
        flags.getAndMakeDiskFull();
        flags.getAndMakeDiskOK();
        assertEquals(Optional.empty(), problem());
    }

    /** Otherwise no broker could have its first role. */
    @Test
    void fenceIsNone() {
        flags.makeFenced(true);
        assertEquals(Optional.empty(), problem());
    }

    @Test
    void diskThatTakesNoByteIsAProblem() {
        folder = folder.resolve("missing");
        assertTrue(
                problem().orElseThrow().contains("cannot be written"), problem().toString());
    }

    /** RocketMQ 5.3 would acknowledge what it could not flush, and a master stays if no other replica is fit. */
    @Test
    void diskThatTakesNoByteGetsNoMessageUntilItDoesAgain() throws IOException {
        Path missing = folder.resolve("missing");
        StoreHealth health = healthOf(missing);
        assertTrue(health.problem().isPresent());
        assertFalse(health.takesWrites());

        Files.createDirectory(missing);

        assertEquals(Optional.empty(), health.problem());
        assertTrue(health.takesWrites());
    }
}
