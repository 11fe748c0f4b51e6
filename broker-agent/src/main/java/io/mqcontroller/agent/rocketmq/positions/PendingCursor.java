package io.mqcontroller.agent.rocketmq.positions;

import io.mqcontroller.agent.rocketmq.positions.TimerFiles.Entry;
import java.util.List;
import org.apache.rocketmq.store.timer.TimerLog;
import org.jspecify.annotations.NullMarked;

/** Follows the first entry of the timer log whose slot has not passed. For one thread at a time. */
@NullMarked
final class PendingCursor {
    /** Scheduling waits meanwhile. */
    private static final int BLOCKS_PER_MOVE = 32;

    private final TimerFiles files;
    private long offset;

    /** The latest slot of the entries before {@link #offset}. */
    private long latestPassedMs;

    PendingCursor(TimerFiles files) {
        this.files = files;
    }

    void onTruncation() {
        offset = Math.min(offset, files.end());
    }

    /** Returns an offset of the commit log before which all entries have earlier slots. It may take several calls to reach the highest. */
    long moveTo(long timeMs) {
        if (timeMs <= latestPassedMs) {
            offset = 0;
            latestPassedMs = 0;
        }
        offset = Math.max(offset, files.begin());
        for (int block = 0; ; block++) {
            List<Entry> entries = files.from(offset);
            if (entries.isEmpty()) {
                return Long.MAX_VALUE;
            }
            for (Entry entry : entries) {
                if (entry.dueMs() >= timeMs || block == BLOCKS_PER_MOVE) {
                    return entry.logOffset();
                }
                offset = entry.offset() + TimerLog.UNIT_SIZE;
                latestPassedMs = Math.max(latestPassedMs, entry.dueMs());
            }
        }
    }
}
