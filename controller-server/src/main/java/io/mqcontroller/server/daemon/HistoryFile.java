package io.mqcontroller.server.daemon;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.controller.history.EventHistory;
import io.mqcontroller.controller.history.EventHistory.Revision;
import io.mqcontroller.proto.controller.SavedHistory;
import io.mqcontroller.server.messages.EventAnswers;
import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the event history in the controller store, and restores it at startup. A thread of its own replaces the file when the
 * history has changed, so no decision waits for it. A file that cannot be read or written never stops the controller.
 */
final class HistoryFile implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryFile.class);
    private static final int FORMAT = 1;
    private static final long SAVE_INTERVAL_MS = 1_000;

    /** So many unsaved changes of SyncStateSets displace each other from the history within seconds. */
    private static final int FLOOD = 500;

    private static final int MAX_POSTPONED = 9;
    private static final long CLOSE_WAIT_MS = 500;

    private final Path file;
    private final LongSupplier storeNumber;
    private final EventHistory history;
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor(work -> {
        Thread thread = new Thread(work, "history-file");
        thread.setDaemon(true);
        return thread;
    });
    private Revision savedRevision = new Revision(0, 0);
    private int postponed;
    private boolean failing;

    private HistoryFile(Path file, LongSupplier storeNumber, EventHistory history) {
        this.file = file;
        this.storeNumber = storeNumber;
        this.history = history;
    }

    /** @param storeNumber identifies the Raft store: the indexes of another store's events would hide new ones */
    static HistoryFile open(Path store, LongSupplier storeNumber, EventHistory history) {
        HistoryFile opened = new HistoryFile(store.resolve("history"), storeNumber, history);
        opened.restore();
        opened.writer.scheduleWithFixedDelay(
                opened::saveIfDue, SAVE_INTERVAL_MS, SAVE_INTERVAL_MS, TimeUnit.MILLISECONDS);
        return opened;
    }

    private void restore() {
        if (!Files.exists(file)) {
            return;
        }
        try {
            SavedHistory saved = SavedHistory.parseFrom(Files.readAllBytes(file));
            if (saved.getFormat() != FORMAT || saved.getStore() != storeNumber.getAsLong()) {
                throw new IOException("it belongs to another Raft store, or has an unknown format");
            }
            history.restore(
                    saved.getEventsList().stream().map(EventAnswers::read).toList());
            savedRevision = history.revision();
        } catch (IOException | IllegalArgumentException e) {
            LOG.atWarn()
                    .addKeyValue("file", file)
                    .addKeyValue("reason", quoted(e.getMessage()))
                    .log("event=history_not_restored");
        }
    }

    private void saveIfDue() {
        if (mayPostpone(savedRevision, history.revision(), postponed)) {
            postponed++;
        } else {
            postponed = 0;
            save();
        }
    }

    /** A save encodes all events and syncs twice, on the Raft log's disk. During a flood that would slow the changes on every controller. */
    static boolean mayPostpone(Revision saved, Revision now, int postponed) {
        return now.others() == saved.others()
                && now.setChanges() - saved.setChanges() >= FLOOD
                && postponed < MAX_POSTPONED;
    }

    private void save() {
        Revision revision = history.revision();
        if (revision.equals(savedRevision)) {
            return;
        }
        try {
            SavedHistory.Builder saved =
                    SavedHistory.newBuilder().setFormat(FORMAT).setStore(storeNumber.getAsLong());
            history.all().forEach(seen -> saved.addEvents(EventAnswers.of(seen)));
            FileSync.replace(file, saved.build().toByteArray());
            savedRevision = revision;
            failing = false;
        } catch (IOException | RuntimeException e) {
            if (!failing) {
                LOG.atWarn()
                        .addKeyValue("file", file)
                        .addKeyValue("reason", quoted(e.toString()))
                        .log("event=history_not_saved");
            }
            failing = true;
        }
    }

    /** Saves the newest events. */
    @Override
    public void close() {
        close(CLOSE_WAIT_MS);
    }

    void close(long waitMs) {
        writer.execute(this::save);
        writer.shutdown();
        try {
            writer.awaitTermination(waitMs, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
