package io.mqcontroller.server.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.SavedHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the file of an earlier release is taken over. {@link ReleasedStoresTest} opens the real ones. */
class HistoryFileTest {
    private static final List<Event> EVENTS = List.of(
            Event.newBuilder().setKind(EventKind.MASTER_CHANGED).setIndex(3).build(),
            Event.newBuilder()
                    .setKind(EventKind.CONFIG_CHANGED)
                    .setController("n0")
                    .setIndex(9)
                    .build());

    @TempDir
    Path store;

    private EventHistory read(long storeNumber) {
        EventHistory history = new EventHistory(10);
        HistoryFile.read(store, storeNumber, history);
        return history;
    }

    private void save() throws IOException {
        Files.write(
                store.resolve("history"),
                SavedHistory.newBuilder()
                        .setFormat(1)
                        .setStore(1)
                        .addAllEvents(EVENTS)
                        .build()
                        .toByteArray());
    }

    @Test
    void theHistoryContinuesAfterTheLastEventOfARecord() throws IOException {
        save();
        assertEquals(new EventHistory.Changes(EVENTS, 3), read(1).changedAfter(-1));
    }

    @Test
    void theFilesEventsLiveOnInTheNextSnapshot() throws IOException {
        save();
        SavedHistory snapshot = read(1).save().orElseThrow();
        Files.delete(store.resolve("history"));
        EventHistory restarted = read(1);
        restarted.restore(snapshot);
        assertEquals(EVENTS, restarted.all());
    }

    @Test
    void aSnapshotFromBeforeARollbackDoesNotReplaceTheNewerFile() throws IOException {
        save();
        EventHistory history = read(1);
        history.restore(SavedHistory.newBuilder()
                .addEvents(Event.newBuilder().setKind(EventKind.LEADER_CHANGED).setIndex(2))
                .setIndex(2)
                .build());
        assertEquals(EVENTS, history.all());
    }

    @Test
    void aMissingForeignOrCorruptFileIsIgnored() throws IOException {
        assertEquals(List.of(), read(1).all());
        save();
        assertEquals(List.of(), read(2).all());
        Files.writeString(store.resolve("history"), "nonsense");
        assertEquals(List.of(), read(1).all());
    }
}
