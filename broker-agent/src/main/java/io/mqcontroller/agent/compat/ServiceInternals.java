package io.mqcontroller.agent.compat;

import static io.mqcontroller.agent.compat.HiddenAccess.get;
import static io.mqcontroller.agent.compat.HiddenAccess.set;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.processor.PopBufferMergeService;
import org.apache.rocketmq.broker.processor.PopReviveService;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.remoting.Configuration;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;
import org.jspecify.annotations.NullMarked;

/** Reaches the hidden state of the timer and of the pop services. */
@NullMarked
public final class ServiceInternals {
    private ServiceInternals() {}

    /** Must precede the store's creation, because its plug-ins register their settings there. */
    public static void replaceConfiguration(BrokerController broker, Configuration configuration) {
        HiddenAccess.set(Hidden.CONFIGURATION, broker, configuration);
    }

    public static void replaceDelayLevels(BrokerController broker, ScheduleMessageService delays) {
        set(Hidden.DELAY_LEVELS, broker, delays);
    }

    public static void replaceOffsets(BrokerController broker, ConsumerOffsetManager offsets) {
        set(Hidden.CONSUMER_OFFSETS, broker, offsets);
    }

    public static void replaceCheckpoint(BrokerController broker, TimerCheckpoint checkpoint) {
        set(Hidden.CHECKPOINT_OF_BROKER, broker, checkpoint);
    }

    public static void replaceCheckpoint(TimerMessageStore timer, TimerCheckpoint checkpoint) {
        set(Hidden.CHECKPOINT_OF_TIMER, timer, checkpoint);
    }

    /** A timer that is delivering bypasses the wheel for messages that are due before its write time. */
    public static void setWriteTime(TimerMessageStore timer, long timeMs) {
        set(Hidden.TIMER_WRITE_TIME, timer, timeMs - timeMs % timer.getPrecisionMs());
    }

    /** @param due takes the entries of each slot that is read, for the threads that deliver them */
    public static void replaceDueQueue(TimerMessageStore timer, BlockingQueue<List<TimerRequest>> due) {
        set(Hidden.TIMER_DUE, timer, due);
    }

    public static void replaceBuffers(TimerMessageStore timer, ThreadLocal<ByteBuffer> buffers) {
        set(Hidden.TIMER_BUFFERS, timer, buffers);
    }

    /** Must precede the service's loading. */
    public static void replaceDelays(ScheduleMessageService service, ConcurrentSkipListMap<Integer, Long> msByLevel) {
        set(Hidden.LEVEL_DELAYS, service, msByLevel);
    }

    public static long writeTimeMs(TimerMessageStore timer) {
        return (long) get(Hidden.TIMER_WRITE_TIME, timer);
    }

    /** How far ahead the wheel schedules a message directly. */
    public static long windowMs(TimerMessageStore timer) {
        return (long) (int) get(Hidden.TIMER_WINDOW, timer) * timer.getPrecisionMs();
    }

    public static void setPosition(TimerMessageStore timer, long queueOffset) {
        set(Hidden.TIMER_READ_POSITION, timer, queueOffset);
        set(Hidden.TIMER_SCHEDULED_POSITION, timer, queueOffset);
    }

    /** Passes over the entry that the timer would read next. For the thread that reads the timer's queue. */
    public static void skipEntry(TimerMessageStore timer) {
        set(Hidden.TIMER_READ_POSITION, timer, timer.getQueueOffset() + 1);
    }

    public static void discardUnscheduled(TimerMessageStore timer) {
        ((Queue<?>) get(Hidden.TIMER_UNSCHEDULED, timer)).clear();
    }

    /** The service continues at the higher of its own position and its consumer offset, and only the offset is replicated. */
    public static void forgetPosition(PopReviveService revival) {
        set(Hidden.REVIVAL_POSITION, revival, -1L);
        // A revival that the last demotion interrupted never ends, and would delay the others by 30 s.
        ((Map<?, ?>) get(Hidden.REVIVALS_IN_PROGRESS, revival)).clear();
    }

    public static boolean isReviving(PopReviveService revival) {
        return !((Map<?, ?>) get(Hidden.REVIVALS_IN_PROGRESS, revival)).isEmpty();
    }

    /** Makes the service store all that it has buffered. It buffers again afterwards. */
    public static void flush(PopBufferMergeService popped) {
        set(Hidden.BUFFERS_POPS, popped, false);
    }

    /** As RocketMQ does on a slave. */
    public static void clear(PopBufferMergeService popped) {
        ((Map<?, ?>) get(Hidden.POPPED, popped)).clear();
        ((Map<?, ?>) get(Hidden.POPPED_OFFSETS, popped)).clear();
    }
}
