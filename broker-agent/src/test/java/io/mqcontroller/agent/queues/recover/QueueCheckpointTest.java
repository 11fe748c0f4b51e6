package io.mqcontroller.agent.queues.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.QueueState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueueCheckpointTest {
    @Test
    void formatOneIsRead(@TempDir Path store) throws IOException {
        Path file = Files.write(
                store.resolve("queueCheckpoint"),
                HexFormat.of()
                        .parseHex("00000045" + "24ba7fbb" + "01" + "000000000000000100000000000000020000000000000003"
                                + "00000001" + "00017400000001" + "00"
                                + "0000000000000004000000000000000500000000000000060000000000000007"));

        assertEquals(
                Optional.of(new QueueCheckpoint(
                        1,
                        2,
                        3,
                        Map.of(new QueueId("t", 1), new QueueState(false, 4, 5, 6, 7)),
                        OptionalLong.empty(),
                        Map.of())),
                QueueCheckpoint.read(file));
    }

    @Test
    void theSyncedPositionFollowsTheBlockThatOlderReleasesRead(@TempDir Path store) throws IOException {
        Path file = store.resolve("queueCheckpoint");
        new QueueCheckpoint(5, 2, 3, Map.of(), OptionalLong.empty(), Map.of()).write(file);
        String older = HexFormat.of().formatHex(Files.readAllBytes(file));
        QueueCheckpoint checkpoint = new QueueCheckpoint(5, 2, 3, Map.of(), OptionalLong.of(4), Map.of());

        checkpoint.write(file);

        assertEquals(
                older + "00000009" + "884129f4" + "01" + "0000000000000004",
                HexFormat.of().formatHex(Files.readAllBytes(file)));
        assertEquals(Optional.of(checkpoint), QueueCheckpoint.read(file));
    }

    @Test
    void outlivedDeletionsFollowTheBlocksThatOlderReleasesRead(@TempDir Path store) throws IOException {
        Path file = store.resolve("queueCheckpoint");
        new QueueCheckpoint(5, 2, 3, Map.of(), OptionalLong.of(4), Map.of()).write(file);
        String older = HexFormat.of().formatHex(Files.readAllBytes(file));
        QueueCheckpoint checkpoint =
                new QueueCheckpoint(5, 2, 3, Map.of(), OptionalLong.of(4), Map.of(new QueueId("t", 1), 6L));

        checkpoint.write(file);

        assertEquals(
                older + "00000014" + "353f7bc6" + "01" + "00000001" + "00017400000001" + "0000000000000006",
                HexFormat.of().formatHex(Files.readAllBytes(file)));
        assertEquals(Optional.of(checkpoint), QueueCheckpoint.read(file));
    }

    @Test
    void onlyALaterDeletionEndsAQueueWithoutMessages() {
        QueueId usual = new QueueId("t", 0);
        QueueId survivor = new QueueId("t", 1);
        QueueState quiet = QueueState.expired(false, 7);
        QueueCheckpoint checkpoint = new QueueCheckpoint(
                100, 2, 3, Map.of(usual, quiet, survivor, quiet), OptionalLong.of(4), Map.of(survivor, 120L));

        assertEquals(quiet, checkpoint.stateAfter(usual, 99));
        assertEquals(QueueState.ABSENT, checkpoint.stateAfter(usual, 100));
        assertEquals(quiet, checkpoint.stateAfter(survivor, 120));
        assertEquals(QueueState.ABSENT, checkpoint.stateAfter(survivor, 121));
    }

    @Test
    void muchLaterMessagesOutdateTheCheckpointOfAKilledBroker() {
        QueueCheckpoint checkpoint =
                new QueueCheckpoint(100, 0, QueueCheckpoint.OPEN, Map.of(), OptionalLong.empty(), Map.of());

        assertFalse(checkpoint.isOutdated(200, QueueCheckpoint.MAX_AGE_MS));
        assertTrue(checkpoint.isOutdated(200, QueueCheckpoint.MAX_AGE_MS + 1));
    }
}
