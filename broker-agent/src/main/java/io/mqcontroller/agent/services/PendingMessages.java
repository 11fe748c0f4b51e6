package io.mqcontroller.agent.services;

import io.mqcontroller.agent.services.pops.PopRecords;
import io.mqcontroller.agent.services.progress.Pending;
import io.mqcontroller.agent.services.progress.Pending.Oldest;
import io.mqcontroller.agent.services.timer.TimerScheduler;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.pop.PopCheckPoint;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;

/** Finds the messages that the timer, the delay levels and pop revival have yet to read from the commit log. */
public final class PendingMessages {
    private static final long CHECKPOINT = MessageExtBrokerInner.tagsString2tagsCode(PopAckConstants.CK_TAG);

    private final BrokerController broker;
    private final DefaultMessageStore store;
    private final Supplier<Optional<TimerScheduler>> timer;

    PendingMessages(BrokerController broker, DefaultMessageStore store, Supplier<Optional<TimerScheduler>> timer) {
        this.broker = broker;
        this.store = store;
        this.timer = timer;
    }

    /** Reads the queues and the commit log. */
    public Oldest oldest(long nowWallMs) {
        // Read first: a message that is not in its queue yet lies behind it.
        Oldest oldest = new Oldest(Pending.undispatched(store), Pending.NONE)
                .orEarlier(timer.get().map(TimerScheduler::firstPending).orElse(Oldest.NONE));
        for (int level = 1; level <= broker.getScheduleMessageService().getMaxDelayLevel(); level++) {
            oldest = oldest.orEarlier(firstOf(level, nowWallMs));
        }
        return oldest;
    }

    private Oldest firstOf(int level, long nowWallMs) {
        ScheduleMessageService delays = broker.getScheduleMessageService();
        ConsumeQueueInterface queue = store.getConsumeQueue(
                TopicValidator.RMQ_SYS_SCHEDULE_TOPIC, ScheduleMessageService.delayLevel2QueueId(level));
        if (queue == null) {
            return Oldest.NONE;
        }
        long next =
                Math.max(queue.getMinOffsetInQueue(), delays.getOffsetTable().getOrDefault(level, 0L));
        CqUnit entry = next < queue.getMaxOffsetInQueue() ? queue.get(next) : null;
        if (entry == null) {
            return Oldest.NONE;
        }
        long storedMs = store.getCommitLog().pickupStoreTimestamp(entry.getPos(), entry.getSize());
        long dueMs = delays.computeDeliverTimestamp(level, storedMs);
        // The queue's beginning follows a deletion only after some seconds. A full disk must not wait for that.
        boolean deleted = entry.getPos() < store.getMinPhyOffset();
        return deleted || (storedMs > 0 && dueMs < nowWallMs - Oldest.MAX_OVERDUE_MS)
                ? new Oldest(Pending.NONE, new Pending(entry.getPos(), "an overdue message of delay level " + level, 0))
                : new Oldest(new Pending(entry.getPos(), "a message of delay level " + level, dueMs), Pending.NONE);
    }

    /** Returns how many overdue timed messages a master has lost with their files since the last call. Does not block. */
    public long takeDeletedTimers() {
        return timer.get().map(TimerScheduler::takeDeleted).orElse(0L);
    }

    /** Visits the checkpoints of the pops that can still be revived, some of them twice. Reads each one from the commit log. */
    public void forEachCheckpoint(Consumer<PopCheckPoint> visitor) {
        String topic = PopRecords.of(broker).revivalTopic();
        Consumer<MessageExt> records = record -> PopRecords.checkpointIn(record).ifPresent(visitor);
        // A checkpoint moves from the timer to the revival's queues.
        timer.get().ifPresent(present -> present.forEachPending(topic, records));
        for (int id = 0; id < broker.getBrokerConfig().getReviveQueueNum(); id++) {
            ConsumeQueueInterface queue = store.getConsumeQueue(topic, id);
            if (queue != null) {
                long revived = broker.getConsumerOffsetManager().queryOffset(PopAckConstants.REVIVE_GROUP, topic, id);
                forEachCheckpoint(queue, revived + 1, records);
            }
        }
    }

    private void forEachCheckpoint(ConsumeQueueInterface queue, long from, Consumer<MessageExt> visitor) {
        long end = queue.getMaxOffsetInQueue();
        for (long next = Math.max(from, queue.getMinOffsetInQueue()); next < end && !store.isShutdown(); next++) {
            Optional.ofNullable(queue.get(next))
                    .filter(entry -> entry.getTagsCode() == CHECKPOINT)
                    .map(entry -> store.lookMessageByOffset(entry.getPos(), entry.getSize()))
                    .ifPresent(visitor);
        }
    }
}
