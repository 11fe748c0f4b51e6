package io.mqcontroller.agent.rocketmq.forwarding;

import io.mqcontroller.agent.core.EpochHistory;
import org.jspecify.annotations.NullMarked;

/** Tells where a broker's commit log ends, and in which epoch. */
@NullMarked
public record LogTip(EpochHistory.Start epoch, long end) {
    /** Whether the epoch of that earlier tip has ended there, so that nothing which its master stored afterwards is in the log. */
    boolean closes(LogTip earlier) {
        return epoch.epoch() == earlier.epoch.epoch() + 1 && epoch.offset() <= earlier.end;
    }
}
