package io.mqcontroller.agent.queues.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.replication.StoreReplica;
import io.mqcontroller.agent.replication.StoreScenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("stores")
class QueueCheckpointWriterTest extends StoreScenario {
    /** The start after a graceful stop checks no entry. */
    @Test
    void aStopSyncsTheEntriesThatAKilledProcessHasLeft() throws Exception {
        Path file = folder.resolve("queueCheckpoint");
        StoreReplica replica = new StoreReplica(folder, 1, replicas);
        replica.restart(false);
        byte[] nothingSynced = Files.readAllBytes(file);
        replica.lead(1, Set.of(1L));
        replica.write("m", 10);
        replica.awaitAllReadable();
        long end = replica.ranges().end();
        replica.close();
        Files.write(file, nothingSynced);
        replica.restart(true);

        replica.close();

        assertEquals(
                OptionalLong.of(end), QueueCheckpoint.read(file).orElseThrow().syncedUntil());
    }
}
