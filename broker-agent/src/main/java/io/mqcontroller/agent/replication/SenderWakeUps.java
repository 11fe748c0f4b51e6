package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.runtime.WakeUpBatch;
import java.util.List;
import org.apache.rocketmq.store.ha.WaitNotifyObject;
import org.jspecify.annotations.NullMarked;

/** Tells the connections to the slaves of appends. Neither notice blocks. */
@NullMarked
final class SenderWakeUps extends WaitNotifyObject {
    private final List<SlaveConnection> connections;
    private final Runnable send;

    SenderWakeUps(List<SlaveConnection> connections) {
        this.connections = connections;
        send = () -> connections.forEach(SlaveConnection::onAppended);
    }

    /** Follows each append. */
    @Override
    public void wakeup() {
        connections.forEach(SlaveConnection::onLogGrown);
    }

    /** RocketMQ calls this for an append that waits for slaves. A series of them is sent once, and so travels in one frame. */
    @Override
    public void wakeupAll() {
        WakeUpBatch.runOrDefer(send);
    }
}
