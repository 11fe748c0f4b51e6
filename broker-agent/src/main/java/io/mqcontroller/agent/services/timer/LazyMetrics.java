package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.runtime.Clock;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;
import org.jspecify.annotations.NullMarked;

/** Saves the timer's counts when they have changed. RocketMQ rewrites and syncs their file every second, beside the commit log's syncs. */
@NullMarked
public final class LazyMetrics extends TimerMetrics {
    /** RocketMQ only logs a failed save, so an unchanged content is saved again after this time. */
    private static final long REPEAT_MS = 60_000;

    private String saved = "";
    private long savedNanos;

    LazyMetrics(String path) {
        super(path);
    }

    /** For a timer that is not loaded yet, and shares its counts with no timer in RocksDB. */
    public static void replaceIn(TimerMessageStore timer) {
        timer.setTimerMetrics(new LazyMetrics(timer.getTimerMetrics().configFilePath()));
    }

    @Override
    public synchronized void persist() {
        String content = encode(false);
        if (!content.equals(saved) || Clock.msSince(savedNanos) >= REPEAT_MS) {
            super.persist();
            // A change during the save may be in the file, and may be undone before the next call.
            saved = content.equals(encode(false)) ? content : "";
            savedNanos = System.nanoTime();
        }
    }
}
