package io.mqcontroller.agent.rocketmq.replication;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

/** Tests that a former master saves what it truncates. */
@Tag("stores")
class SavedTailTest extends StoreScenario {
    private StoreReplica old;
    private StoreReplica next;
    private byte[] tail;

    /** Makes directories in shared memory, which is a file system of its own. */
    static final class OtherFileSystem implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test) throws IOException {
            return Files.createTempDirectory(Path.of("/dev/shm"), "commitlog");
        }
    }

    @Test
    void aTailOfSeveralFilesIsSavedFromAnotherFileSystem(@TempDir(factory = OtherFileSystem.class) Path elsewhere)
            throws Exception {
        Files.createSymbolicLink(Files.createDirectories(folder.resolve("1")).resolve("commitlog"), elsewhere);
        diverge();

        old.follow(next, 2);

        old.awaitAllOf(next);
        assertTailIsSavedOnce();
    }

    @Test
    void aTailThatCannotBeSavedIsNotTruncated() throws Exception {
        diverge();
        long end = old.ranges().end();
        Path obstacle = Files.createFile(folder.resolve("1/cut-off"));

        old.follow(next, 2);

        StoreReplica.within("it names the cause").until(() -> {
            old.roles().connectNow();
            return old.replication().logProblem().orElse("").contains("cannot be saved first");
        });
        assertEquals(end, old.ranges().end());

        Files.delete(obstacle);
        old.awaitAllOf(next);
        assertTailIsSavedOnce();
    }

    /** Without the master's responses RocketMQ's own comparison of epochs decides. */
    @Test
    void aTailIsSavedWhenOnlyTheReplicationPortIsReachable() throws Exception {
        diverge();
        next.fallSilent();

        old.follow(next, 2);

        old.awaitAllOf(next);
        assertTailIsSavedOnce();
    }

    private void diverge() throws Exception {
        old = new StoreReplica(folder.resolve("1"), 1, replicas).open();
        next = new StoreReplica(folder.resolve("2"), 2, replicas).open();
        old.lead(1, Set.of(1L));
        old.write("common", 10);
        next.follow(old, 1);
        next.awaitAllOf(old);
        next.lead(2, Set.of(2L));
        long common = old.ranges().end();
        old.write("x".repeat(10_000), 15);
        tail = old.ranges().read(common, (int) (old.ranges().end() - common));
        assertTrue(tail.length > 2 * StoreReplica.FILE_BYTES);
        next.write("new", 3);
    }

    private void assertTailIsSavedOnce() throws IOException {
        List<Path> saved = list(folder.resolve("1/cut-off"));
        assertEquals(1, saved.size(), saved::toString);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (Path file : list(saved.get(0))) {
            bytes.write(Files.readAllBytes(file));
        }
        // A linked file has its full length.
        assertArrayEquals(tail, Arrays.copyOf(bytes.toByteArray(), tail.length));
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }
}
