package io.mqcontroller.agent.queues;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.agent.compatibility.FormatFacts;
import io.mqcontroller.agent.queues.follow.EntryCursor;
import io.mqcontroller.agent.queues.recover.QueueCheckpoint;
import io.mqcontroller.agent.store.Deletion;
import io.mqcontroller.agent.store.Deletions;
import io.mqcontroller.raft.compatibility.ReleasedFiles;
import java.io.DataInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the messages and the checkpoint file by which consume queues are compared. */
@NullMarked
class QueueFormatsGoldenTest {
    private static final QueueId QUEUE = new QueueId("T", 11);
    private static final Map<QueueId, QueueState> STATES = Map.of(QUEUE, new QueueState(true, 12, 13, 14, 15));

    private final FormatFacts facts = new FormatFacts();

    @Test
    void messagesKeepTheirEncoding() throws IOException {
        QueueChanges.Cursor cursor = new QueueChanges.Cursor(21, 22);
        QueueProtocol.StatesRequest request = new QueueProtocol.StatesRequest(
                1, cursor, 2, true, new QueueProtocol.DeletionsRequest(3, Map.of(QUEUE, 4L)));
        Deletions.Page deletions = new Deletions.Page(5, false, 6, List.of(new Deletion(QUEUE.subject(), 7)));
        QueueProtocol.States states = new QueueProtocol.States(
                1, 2, 3, 4, new QueueChanges.Page(cursor, true, STATES), Optional.of(deletions));
        QueueProtocol.EntriesRequest entriesRequest = new QueueProtocol.EntriesRequest(QUEUE, 1);
        QueueProtocol.Entries entries = new QueueProtocol.Entries(List.of(new QueueEntry(1, (short) 2, 3, 4, 5)));

        assertEquals(request, QueueProtocol.StatesRequest.read(add("states request", request::write, 61)));
        assertEquals(states, QueueProtocol.States.read(add("states", states::write, 130)));
        assertEquals(
                entriesRequest, QueueProtocol.EntriesRequest.read(add("entries request", entriesRequest::write, 15)));
        assertEquals(entries, QueueProtocol.Entries.read(add("entries", entries::write, 34)));
        facts.assertCompatible("queue-messages");
    }

    private DataInput add(String name, QueueProtocol.Part message, int length) throws IOException {
        return QueueProtocol.decode(facts.addPrefix(name, QueueProtocol.encode(message), length));
    }

    @Test
    void theCheckpointKeepsItsBytes(@TempDir Path store) throws IOException {
        QueueCheckpoint checkpoint = new QueueCheckpoint(1, 2, 3, STATES, OptionalLong.empty(), Map.of());
        checkpoint.write(store.resolve("queueCheckpoint"));

        assertEquals(Optional.of(checkpoint), QueueCheckpoint.read(store.resolve("queueCheckpoint")));
        facts.addFiles("written", store);
        facts.assertStored("queue-checkpoint");
    }

    /** No released store has the third block, so these are the bytes that 0.7.0 writes for one. */
    @Test
    void aReleasedCheckpointWithOutlivedDeletionsIsRead(@TempDir Path store) throws IOException {
        String blocks = "0000001dac91537a0100000000000000050000000000000002000000000000000300000000"
                + "00000009884129f4010000000000000004"
                + "00000014331141400100000001000154000000010000000000000006";
        Path file = Files.write(store.resolve("queueCheckpoint"), HexFormat.of().parseHex(blocks));

        QueueCheckpoint checkpoint = QueueCheckpoint.read(file).orElseThrow();
        assertEquals(OptionalLong.of(4), checkpoint.syncedUntil());
        assertEquals(Map.of(new QueueId("T", 1), 6L), checkpoint.outlived());
    }

    @Test
    void thePositionOfTheComparisonKeepsItsBytes(@TempDir Path store) throws IOException {
        EntryCursor cursor = new EntryCursor(new QueueId("T", 2), 3);
        Path file = store.resolve(EntryCursor.FILE);
        cursor.write(file);

        assertEquals(
                "01" + "000154" + "00000002" + "0000000000000003",
                HexFormat.of().formatHex(Files.readAllBytes(file)).substring(16));
        assertEquals(Optional.of(cursor), EntryCursor.read(file));
    }

    @ParameterizedTest
    @CsvSource({
        "0.4.0, b1/queueCheckpoint, 148570,",
        "0.4.0, b2/queueCheckpoint, 148570,",
        "0.5.0, b1/queueCheckpoint, 148570,",
        "0.5.0, b2/queueCheckpoint, 148570,",
        "0.6.0, b1/queueCheckpoint, 137770, 91990",
        "0.6.0, b2/queueCheckpoint, 137770, 137770",
        "0.7.0, b1/queueCheckpoint, 137770, 91990",
        "0.7.0, b2/queueCheckpoint, 137770, 91990"
    })
    void releasedCheckpointsAreRead(
            String release, String file, long closedAt, @Nullable Long syncedUntil, @TempDir Path directory)
            throws IOException {
        new ReleasedFiles(release).unpackBrokers(directory, file);
        QueueCheckpoint checkpoint =
                QueueCheckpoint.read(directory.resolve(file)).orElseThrow();
        assertEquals(closedAt, checkpoint.closedAt());
        assertEquals(
                syncedUntil == null ? OptionalLong.empty() : OptionalLong.of(syncedUntil), checkpoint.syncedUntil());
        assertEquals(
                450,
                checkpoint.states().values().stream().mapToLong(QueueState::end).sum());
    }
}
