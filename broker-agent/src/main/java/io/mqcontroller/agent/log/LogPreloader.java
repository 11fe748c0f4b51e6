package io.mqcontroller.agent.log;

import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import java.nio.MappedByteBuffer;
import java.util.function.Supplier;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.logfile.MappedFile;

/**
 * Loads the unwritten pages beyond the end of the commit log, so that a sync writes only the pages that have changed. It never writes.
 *
 * <p>Left to its read-ahead, Linux caches them in large folios. An append through the mapping dirties a whole folio, so that each sync
 * of a small message writes up to 2 MiB. Pages that are requested explicitly are cached one by one.
 */
public final class LogPreloader implements AutoCloseable {
    /** Beyond the kernel's read-ahead, which ends where it finds cached pages. */
    static final int AHEAD_BYTES = 16 << 20;

    /** A log that grows by more in one period fills its folios, and single pages would only cost CPU time. */
    static final int BULK_BYTES = 4 << 20;

    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** Linux shortens a request to the disk's read-ahead, and this is its default. */
    private static final int REQUEST_BYTES = 128 << 10;

    private final Supplier<MappedFile> lastFile;
    private final Job job = new Job(JobKind.PRELOAD_LOG);
    private long lastEnd;
    private long loadedUntil;

    /** @param lastFile gives null while the log is empty */
    public LogPreloader(Supplier<MappedFile> lastFile) {
        this.lastFile = lastFile;
    }

    public void start() {
        job.repeatAfter(0, this::preload);
    }

    void preload() {
        MappedFile last = lastFile.get();
        if (last == null || !last.hold()) {
            return;
        }
        try {
            preload(last);
        } catch (Exception | InternalError e) {
            // The JDK throws an undeclared IOException here. The store's own probes report a failed disk.
            LOG.debug("agent: {} could not be preloaded", last.getFileName(), e);
        } finally {
            last.release();
        }
    }

    private void preload(MappedFile file) {
        long base = file.getFileFromOffset();
        long end = base + file.getWrotePosition();
        long growth = end - lastEnd;
        lastEnd = end;
        loadedUntil = growth < 0 ? end : Math.max(loadedUntil, end);
        if (growth <= BULK_BYTES && loadedUntil - end < AHEAD_BYTES / 2) {
            int from = (int) (loadedUntil - base);
            loadedUntil = Math.min(end + AHEAD_BYTES, base + file.getFileSize());
            load(file.getMappedByteBuffer(), from, (int) (loadedUntil - base));
        }
    }

    /** Backwards: touching a page of the kernel's read-ahead makes that continue, and it would always stay in front. */
    static void load(MappedByteBuffer pages, int from, int until) {
        for (int to = until; to > from; ) {
            int begin = Math.max(from, (to - 1) / REQUEST_BYTES * REQUEST_BYTES);
            pages.slice(begin, to - begin).load();
            to = begin;
        }
    }

    @Override
    public void close() {
        job.end();
    }
}
