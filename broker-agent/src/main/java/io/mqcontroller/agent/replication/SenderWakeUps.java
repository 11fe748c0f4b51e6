package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.runtime.WakeUpBatch;
import org.apache.rocketmq.store.ha.WaitNotifyObject;
import org.jspecify.annotations.NullMarked;

/** Takes RocketMQ's notice of an append that waits for slaves. A series of appends is sent once, and so travels in one frame. */
@NullMarked
final class SenderWakeUps extends WaitNotifyObject {
    private final Runnable send;

    /** @param send must not block */
    SenderWakeUps(Runnable send) {
        this.send = send;
    }

    @Override
    public void wakeupAll() {
        WakeUpBatch.runOrDefer(send);
    }
}
