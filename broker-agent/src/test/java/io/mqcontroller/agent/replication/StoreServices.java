package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.metadata.tables.UnstartedBroker;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.services.ServicePositions;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerMetrics;

/** Runs a real timer and the agent's {@link ServicePositions} on a {@link StoreReplica}. The broker that holds the positions is not started. */
final class StoreServices {
    static final QueueId TIMED = new QueueId(TimerMessageStore.TIMER_TOPIC, 0);
    static final QueueId HALF = new QueueId(TopicValidator.RMQ_SYS_TRANS_HALF_TOPIC, 0);
    static final QueueId OUTCOMES = new QueueId(TopicValidator.RMQ_SYS_TRANS_OP_HALF_TOPIC, 0);

    /** A broker is slow to make and to stop, so each one serves one store after another. */
    private static final Queue<BrokerController> IDLE_BROKERS = new ConcurrentLinkedQueue<>();

    private static final int LOG_POSITION_IN_ENTRY = 28;

    private final BrokerController broker;
    private final TimerMessageStore timer;
    private final ServicePositions positions;

    /** @param store is loaded, and not started */
    StoreServices(DefaultMessageStore store, Path folder, long checkedUntil) throws Exception {
        BrokerController idle = IDLE_BROKERS.poll();
        broker = idle != null ? idle : UnstartedBroker.in(folder);
        timer = new TimerMessageStore(
                store,
                store.getMessageStoreConfig(),
                new TimerCheckpoint(folder.resolve("config/timercheck").toString()),
                new TimerMetrics(folder.resolve("config/timermetrics").toString()),
                null);
        assertTrue(timer.load());
        // A flush of the wheel compares 39 MB byte by byte, so it happens only on request.
        set(timer, "timerFlushService", timer.new TimerFlushService() {
            @Override
            public void run() {
                timer.getTimerMetrics().persist();
            }
        });
        broker.setMessageStore(store);
        set(broker, "timerMessageStore", timer);
        setCheckedUntil(checkedUntil);
        positions = new ServicePositions(broker, store);
        positions.onLoaded();
    }

    private static void set(Object target, String name, Object value) throws ReflectiveOperationException {
        Field field = target.getClass().getDeclaredField(name);
        field.setAccessible(true);
        field.set(target, value);
    }

    void start() {
        timer.start();
    }

    void close() {
        positions.stopTimer();
        timer.shutdown();
        IDLE_BROKERS.add(broker);
    }

    ServicePositions positions() {
        return positions;
    }

    void flushWheel() {
        timer.getTimerWheel().flush();
    }

    /** The position of the transaction check among the half messages. */
    long checkedUntil() {
        return broker.getConsumerOffsetManager().queryOffset(MixAll.CID_SYS_RMQ_TRANS, HALF.topic(), 0);
    }

    void setCheckedUntil(long offset) {
        broker.getConsumerOffsetManager().commitOffset("test", MixAll.CID_SYS_RMQ_TRANS, HALF.topic(), 0, offset);
    }

    /** As the replication of broker metadata. */
    void copyProgressOf(StoreServices master) {
        setCheckedUntil(master.checkedUntil());
        timer.getTimerCheckpoint().setMasterTimerQueueOffset(master.scheduledUntil());
        timer.getTimerCheckpoint().setLastReadTimeMs(master.timer.getCommitReadTimeMs());
        timer.syncLastReadTimeMs();
    }

    long deliveredUntilMs() {
        return timer.getCommitReadTimeMs();
    }

    long scheduledUntil() {
        timer.getEnqueueGetService().wakeup();
        return timer.getCommitQueueOffset();
    }

    /** The positions of the messages that the timer will deliver at this time, in ascending order. */
    List<Long> dueAt(long wallMs) {
        List<Long> due = new ArrayList<>();
        for (long link = timer.getTimerWheel().getSlot(wallMs).lastPos; link >= 0; ) {
            SelectMappedBufferResult entry = timer.getTimerLog().getTimerMessage(link);
            if (entry == null) {
                break;
            }
            due.add(entry.getByteBuffer().getLong(LOG_POSITION_IN_ENTRY));
            long previous = entry.getByteBuffer().getLong(Integer.BYTES);
            entry.release();
            link = previous < link ? previous : -1;
        }
        return due.stream().sorted().toList();
    }
}
