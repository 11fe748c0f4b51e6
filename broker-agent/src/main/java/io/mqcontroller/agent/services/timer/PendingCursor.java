package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.services.progress.Pending;
import io.mqcontroller.agent.services.timer.TimerFiles.Entry;
import java.util.List;
import java.util.function.Consumer;
import org.apache.rocketmq.store.timer.TimerLog;
import org.jspecify.annotations.NullMarked;

/** Follows the first entry of the timer log whose slot has not passed. One thread at a time moves it. */
@NullMarked
final class PendingCursor {
    /** Scheduling waits meanwhile. */
    private static final int BLOCKS_PER_MOVE = 32;

    private final TimerFiles files;
    private volatile long timerLogPosition;

    /** The latest slot of the entries before {@link #timerLogPosition}. */
    private long latestPassedMs;

    PendingCursor(TimerFiles files) {
        this.files = files;
    }

    long timerLogPosition() {
        return timerLogPosition;
    }

    void onTruncation() {
        timerLogPosition = Math.min(timerLogPosition, files.end());
    }

    /**
     * Returns a message before which all entries have earlier slots, or have lost their messages. It may take several calls to reach the
     * last such message.
     *
     * @param deleted is told of each entry that is passed because it has lost its message
     */
    Pending moveTo(long timeMs, long logBegin, Consumer<Entry> deleted) {
        if (timeMs <= latestPassedMs) {
            timerLogPosition = 0;
            latestPassedMs = 0;
        }
        timerLogPosition = Math.max(timerLogPosition, files.begin());
        for (int block = 0; ; block++) {
            List<Entry> entries = files.from(timerLogPosition);
            if (entries.isEmpty()) {
                return Pending.NONE;
            }
            for (Entry entry : entries) {
                boolean stored = entry.logPosition() >= logBegin;
                if ((stored && entry.dueMs() >= timeMs) || block == BLOCKS_PER_MOVE) {
                    return Pending.timed(entry.logPosition(), entry.dueMs());
                }
                if (!stored) {
                    deleted.accept(entry);
                }
                timerLogPosition = entry.timerLogPosition() + TimerLog.UNIT_SIZE;
                latestPassedMs = stored ? Math.max(latestPassedMs, entry.dueMs()) : latestPassedMs;
            }
        }
    }
}
