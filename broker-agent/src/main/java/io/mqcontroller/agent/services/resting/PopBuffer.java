package io.mqcontroller.agent.services.resting;

import io.mqcontroller.agent.compat.PollingInternals;
import io.mqcontroller.agent.jobs.Activity;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.PopBufferMergeService;
import org.apache.rocketmq.store.pop.PopCheckPoint;

/** Rests while no pop waits for its checkpoint or its offset to be stored. RocketMQ scans a master's empty buffer every 5 ms. */
final class PopBuffer extends PopBufferMergeService {
    private final Activity activity = new Activity();

    PopBuffer(BrokerController broker) {
        super(broker, broker.getPopMessageProcessor());
    }

    @Override
    public boolean addCk(PopCheckPoint point, int reviveQueue, long reviveOffset, long nextOffset) {
        activity.note();
        return super.addCk(point, reviveQueue, reviveOffset, nextOffset);
    }

    @Override
    public boolean addCkJustOffset(PopCheckPoint point, int reviveQueue, long reviveOffset, long nextOffset) {
        try {
            return super.addCkJustOffset(point, reviveQueue, reviveOffset, nextOffset);
        } finally {
            // Afterwards, because the call may wait for the slaves.
            activity.note();
        }
    }

    @Override
    public void addCkMock(
            String group,
            String topic,
            int queue,
            long startOffset,
            long invisibleMs,
            long popWallMs,
            int reviveQueue,
            long nextOffset,
            String brokerName) {
        activity.note();
        super.addCkMock(group, topic, queue, startOffset, invisibleMs, popWallMs, reviveQueue, nextOffset, brokerName);
    }

    @Override
    public void wakeup() {
        activity.note();
        super.wakeup();
    }

    /** The long pauses of a slave, and those after a failure, stay as they are. */
    @Override
    protected void waitForRunning(long ms) {
        if (ms >= Activity.CHECK_MS || !activity.rest(() -> !PollingInternals.isEmpty(this), Activity.CHECK_MS)) {
            super.waitForRunning(ms);
        }
    }
}
