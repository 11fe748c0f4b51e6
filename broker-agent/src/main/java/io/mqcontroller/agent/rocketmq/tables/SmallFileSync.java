package io.mqcontroller.agent.rocketmq.tables;

import io.mqcontroller.agent.rocketmq.logging.BrokerLog;
import io.mqcontroller.agent.runtime.AgentFailure;
import io.mqcontroller.agent.store.SyncedCopies;
import java.io.IOException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Updates the synced copies of the store's small files each second, and after each role switch. */
public final class SmallFileSync {
    /** The join and the first writes get the disk first. */
    private static final long AFTER_SWITCH_MS = 300;

    private final SyncedCopies copies;
    private final ScheduledExecutorService thread;
    /** Belongs to {@link #thread}. */
    private boolean failing;

    public SmallFileSync(SyncedCopies copies, ScheduledExecutorService thread) {
        this.copies = copies;
        this.thread = thread;
    }

    public void start() {
        thread.scheduleWithFixedDelay(AgentFailure.logged(this::sync, new BrokerLog()), 1, 1, TimeUnit.SECONDS);
    }

    public void syncSoon() {
        thread.schedule(this::sync, AFTER_SWITCH_MS, TimeUnit.MILLISECONDS);
    }

    private void sync() {
        try {
            copies.update();
            failing = false;
        } catch (IOException e) {
            // Once, not each second: the disk may be full for hours.
            if (!failing) {
                new BrokerLog().warn("cannot back up the store's metadata files; a power failure may corrupt them", e);
            }
            failing = true;
        }
    }
}
