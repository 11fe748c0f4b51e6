package io.mqcontroller.agent.rocketmq.queues;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
                        1, 2, 3, Map.of(new QueueId("t", 1), new QueueState(false, 4, 5, 6, 7)), OptionalLong.empty())),
                QueueCheckpoint.read(file));
    }

    @Test
    void theSyncedPositionFollowsTheBlockThatOlderReleasesRead(@TempDir Path store) throws IOException {
        Path file = store.resolve("queueCheckpoint");
        new QueueCheckpoint(5, 2, 3, Map.of(), OptionalLong.empty()).write(file);
        String older = HexFormat.of().formatHex(Files.readAllBytes(file));
        QueueCheckpoint checkpoint = new QueueCheckpoint(5, 2, 3, Map.of(), OptionalLong.of(4));

        checkpoint.write(file);

        assertEquals(
                older + "00000009" + "884129f4" + "01" + "0000000000000004",
                HexFormat.of().formatHex(Files.readAllBytes(file)));
        assertEquals(Optional.of(checkpoint), QueueCheckpoint.read(file));
    }

    @Test
    void muchLaterMessagesOutdateTheCheckpointOfAKilledBroker() {
        QueueCheckpoint checkpoint = new QueueCheckpoint(100, 0, QueueCheckpoint.OPEN, Map.of(), OptionalLong.empty());

        assertFalse(checkpoint.isOutdated(200, QueueCheckpoint.MAX_AGE_MS));
        assertTrue(checkpoint.isOutdated(200, QueueCheckpoint.MAX_AGE_MS + 1));
    }
}
