package io.mqcontroller.agent.services.pops;

import io.mqcontroller.agent.compat.QueueGrowth;
import io.mqcontroller.agent.compat.ServiceInternals;
import io.mqcontroller.agent.jobs.Activity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.processor.PopReviveService;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one queue of pop revival moving after a clock was ahead. The timer puts a record into that queue when its invisible time has
 * passed. RocketMQ then compares the record's own time with the clock again, and stops at the first one that lies in the future. Here such
 * a record counts from its arrival.
 *
 * <p>The thread rests on a slave, and while its queue has no record to read.
 */
@NullMarked
public final class PopRevival extends PopReviveService {
    /** A clock that was ahead by less only delays a message by that much. */
    static final long TOLERANCE_MS = 3_000;

    /** The acknowledgements follow their checkpoint by a second, and RocketMQ waits for 2 s more. */
    private static final long ACKNOWLEDGEMENTS_AFTER_MS = 1_000;

    /** Longer than both waits. */
    private static final long LONG_AGO_MS = 5_000;

    private final BrokerController broker;
    private final LongSupplier wallMs;
    private final String topic;
    private final int queue;
    private final Activity activity = new Activity();
    private long lastWallMs;

    /** Whether a rest has stood in for RocketMQ's pauses before the next read. */
    private boolean rested;

    PopRevival(BrokerController broker, int queue, LongSupplier wallMs) {
        super(broker, PopRecords.of(broker).revivalTopic(), queue);
        this.broker = broker;
        this.wallMs = wallMs;
        this.queue = queue;
        topic = PopRecords.of(broker).revivalTopic();
    }

    /** To be called when the broker is initialized, and before it starts. */
    public static void replaceIn(BrokerController broker) {
        PopReviveService[] services = broker.getAckMessageProcessor().getPopReviveServices();
        for (int queue = 0; queue < services.length; queue++) {
            PopRevival revival = new PopRevival(broker, queue, System::currentTimeMillis);
            revival.setShouldRunPopRevive(services[queue].isShouldRunPopRevive());
            QueueGrowth.announce(broker.getMessageStore(), revival.topic, queue, revival.activity);
            services[queue] = revival;
        }
    }

    @Override
    public void setShouldRunPopRevive(boolean runs) {
        super.setShouldRunPopRevive(runs);
        activity.wake();
    }

    @Override
    public void wakeup() {
        activity.note();
        super.wakeup();
    }

    @Override
    protected void waitForRunning(long ms) {
        if (rested) {
            rested = false;
            return;
        }
        rested = activity.rest(this::hasWork) && isShouldRunPopRevive();
        if (!rested) {
            super.waitForRunning(ms);
        }
    }

    /** Also follows the clock, as the rounds do. A stop counts, because a starved thread can miss the note that announces it. */
    boolean hasWork() {
        if (isStopped() || wallMs.getAsLong() < broker.getShouldStartTime() || ServiceInternals.isReviving(this)) {
            return true;
        }
        if (!isShouldRunPopRevive()) {
            return false;
        }
        followClock();
        ConsumeQueueInterface records = broker.getMessageStore().getConsumeQueue(topic, queue);
        long last = broker.getConsumerOffsetManager().queryOffset(PopAckConstants.REVIVE_GROUP, topic, queue);
        return records != null && records.getMaxOffsetInQueue() != last + 1;
    }

    /** For a master, at least every few seconds. Returns the time of day. */
    private long followClock() {
        long nowMs = wallMs.getAsLong();
        if (lastWallMs > nowMs + TOLERANCE_MS) {
            // With enablePopBufferMerge, a checkpoint would stay in memory until its pop time has come.
            ServiceInternals.flush(broker.getPopMessageProcessor().getPopBufferMergeService());
        }
        lastWallMs = nowMs;
        return nowMs;
    }

    @Override
    protected @Nullable List<MessageExt> getReviveMessage(long offset, int queue) {
        rested = false;
        List<MessageExt> records = super.getReviveMessage(offset, queue);
        long nowMs = followClock();
        if (records != null) {
            for (MessageExt record : records) {
                long arrivedMs = record.getStoreTimestamp();
                if (record.getDeliverTimeMs() > Math.min(arrivedMs, nowMs) + TOLERANCE_MS) {
                    redate(record, arrivedMs <= nowMs ? arrivedMs : nowMs - LONG_AGO_MS);
                }
            }
        }
        return records;
    }

    /** Changes only the copy in memory. The pop time stays, because the acknowledgements name it. */
    private static void redate(MessageExt record, long arrivedMs) {
        record.setDeliverTimeMs(arrivedMs);
        PopRecords.checkpointIn(record).ifPresent(checkpoint -> {
            checkpoint.setInvisibleTime(arrivedMs + ACKNOWLEDGEMENTS_AFTER_MS - checkpoint.getPopTime());
            record.setBody(RemotingSerializable.toJson(checkpoint, false).getBytes(StandardCharsets.UTF_8));
        });
    }
}
