package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.proto.controller.Event;
import io.mqcontroller.proto.controller.EventKind;
import io.mqcontroller.proto.controller.SavedHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the file in which releases 0.3.0 to 0.7.0 saved a controller's events. The history continues from there, until a Raft snapshot
 * with a history replaces it. A file that cannot be read never stops the controller.
 */
@NullMarked
final class HistoryFile {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryFile.class);
    private static final int FORMAT = 1;

    private HistoryFile() {}

    /** @param storeNumber identifies the Raft store: the indexes of another store's events would hide new ones */
    static void read(Path store, long storeNumber, EventHistory history) {
        Path file = store.resolve("history");
        if (!Files.exists(file)) {
            return;
        }
        try {
            SavedHistory saved = SavedHistory.parseFrom(Files.readAllBytes(file));
            if (saved.getFormat() != FORMAT || saved.getStore() != storeNumber) {
                throw new IOException("it belongs to another Raft store, or has an unknown format");
            }
            long lastIndex = saved.getEventsList().stream()
                    .filter(HistoryFile::isOfRecord)
                    .mapToLong(Event::getIndex)
                    .max()
                    .orElse(0);
            history.restore(saved.toBuilder().setIndex(lastIndex).build());
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("file", file)
                    .addKeyValue("reason", quoted(e.getMessage()))
                    .log("event=history_not_restored");
        }
    }

    /** The index of any other event does not show that the entries up to it had been applied. */
    private static boolean isOfRecord(Event event) {
        return event.getController().isEmpty()
                && event.getKind() != EventKind.LEADER_CHANGED
                && event.getKind() != EventKind.MEMBERS_CHANGED;
    }
}
