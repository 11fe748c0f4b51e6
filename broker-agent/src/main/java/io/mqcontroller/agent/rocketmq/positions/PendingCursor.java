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
    private long timerLogPosition;

    /** The latest slot of the entries before {@link #timerLogPosition}. */
    private long latestPassedMs;

    PendingCursor(TimerFiles files) {
        this.files = files;
    }

    void onTruncation() {
        timerLogPosition = Math.min(timerLogPosition, files.end());
    }

    /**
     * Returns a message before which all entries have earlier slots, or have lost their messages. It may take several calls to reach the
     * last such message.
     */
    Pending moveTo(long timeMs, long logBegin) {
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
                timerLogPosition = entry.timerLogPosition() + TimerLog.UNIT_SIZE;
                latestPassedMs = stored ? Math.max(latestPassedMs, entry.dueMs()) : latestPassedMs;
            }
        }
    }
}
