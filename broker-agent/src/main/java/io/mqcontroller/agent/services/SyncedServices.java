package io.mqcontroller.agent.services;

import io.mqcontroller.agent.compat.ServiceInternals;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.services.delay.DelayLevels;
import io.mqcontroller.agent.services.progress.ProgressSync;
import io.mqcontroller.agent.services.progress.SyncedOffsets;
import io.mqcontroller.agent.services.timer.SyncedCheckpoint;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.jspecify.annotations.NullMarked;

/** Puts the delay levels, the consumer offsets and the timer of a broker under one {@link ProgressSync}. */
@NullMarked
public final class SyncedServices {
    private SyncedServices() {}

    /** To be called when the broker has loaded its metadata, and has not loaded its store yet. */
    public static void addTo(BrokerController broker) {
        ProgressSync sync = new ProgressSync(StoreInternals.innermost(broker.getMessageStore()));
        ServiceInternals.replaceDelayLevels(
                broker, new DelayLevels(broker, sync, System::currentTimeMillis, Clock::monotonicMs));
        SyncedOffsets.addTo(broker, sync);
        TimerMessageStore timer = broker.getTimerMessageStore();
        if (timer != null) {
            ServiceInternals.replaceCheckpoint(broker, SyncedCheckpoint.addTo(timer, sync));
        }
    }
}
