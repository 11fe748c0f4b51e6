package io.mqcontroller.agent.truncated;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.core.Unfitness;
import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import io.mqcontroller.agent.runtime.PrintingListener;
import io.mqcontroller.proto.controller.DurabilitySettings;
import io.mqcontroller.proto.controller.TruncationSummary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest(name = "all-ack {0}")
    @ValueSource(booleans = {false, true})
    void aTailIsCountedAndExpiresOnlyIfItIsHarmless(boolean allAck) throws Exception {
        diverge();
        old.replication().ackWatermark().update(allAck, 0, old.ranges().end() - tail.length);
        old.follow(next, 2);
        old.awaitAllOf(next);
        Path saved = folder.resolve("1/cut-off");
        DurabilitySettings settings =
                DurabilitySettings.newBuilder().setAllAck(allAck).build();
        try (TruncationService service = new TruncationService(new TruncationService.Host(
                saved, null, level -> 0, old.roles()::alignedEpoch, () -> settings, null, new PrintingListener()))) {
            service.start();
            StoreReplica.within("the tail is counted")
                    .until(() -> service.report().getCountedEpoch() == 2);

            TruncationSummary summary = service.report().getTruncations(0);
            assertEquals(15, summary.getMessages());
            assertEquals(0, summary.getUnreadableBytes());
            assertEquals(1, summary.getLastEpoch());
            old.replication()
                    .savedRanges()
                    .removeExpired(Instant.now().plus(Duration.ofDays(30)), service::isDisposable);
            assertEquals(allAck ? 0 : 1, list(saved).size());
        }
    }

    @Test
    void aTailThatCannotBeSavedIsNotTruncated() throws Exception {
        diverge();
        long end = old.ranges().end();
        Path obstacle = Files.createFile(folder.resolve("1/cut-off"));

        old.follow(next, 2);

        StoreReplica.within("it names the cause").until(() -> {
            old.roles().connectNow();
            return old.replication()
                    .logProblem()
                    .map(Unfitness::text)
                    .orElse("")
                    .contains("cannot be saved first");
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
            if (!file.endsWith("origin")) {
                bytes.write(Files.readAllBytes(file));
            }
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
