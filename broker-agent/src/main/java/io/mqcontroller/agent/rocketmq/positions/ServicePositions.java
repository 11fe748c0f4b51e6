package io.mqcontroller.agent.rocketmq.positions;

import io.mqcontroller.agent.rocketmq.compat.ServiceInternals;
import io.mqcontroller.agent.rocketmq.config.AgentStoreConfig;
import io.mqcontroller.agent.rocketmq.state.ReplicatedState;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.broker.processor.PopReviveService;
import org.apache.rocketmq.broker.schedule.ScheduleMessageService;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageUtil;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.timer.TimerMessageStore;

/**
 * Moves the positions of the broker's services back to the ends of their queues, after a truncation and before a promotion. A service
 * whose position lies beyond that end would skip the messages that are stored next.
 */
public final class ServicePositions implements ReplicatedState {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final String CLIENT = "end of the queue";

    private final BrokerController broker;
    private final DefaultMessageStore store;
    private final Optional<TimerMessageStore> timer;

    /** Empty unless the broker schedules with its timer wheel. */
    private volatile Optional<TimerScheduler> scheduler = Optional.empty();

    public ServicePositions(BrokerController broker, DefaultMessageStore store) {
        this.broker = broker;
        this.store = store;
        timer = Optional.ofNullable(broker.getTimerMessageStore());
    }

    /** To be called when the broker has loaded its store, and before it starts. */
    public void onLoaded() {
        // Older releases have no getter for this key.
        if (!Boolean.parseBoolean(
                MixAll.object2Properties(store.getMessageStoreConfig()).getProperty("timerRocksDBEnable"))) {
            scheduler = timer.map(TimerScheduler::addTo);
        }
        RetentionHold hold = new RetentionHold(store, broker.getScheduleMessageService(), () -> scheduler
                .map(TimerScheduler::neededFrom)
                .orElse(Long.MAX_VALUE));
        ((AgentStoreConfig) store.getMessageStoreConfig()).extendRetentionBy(hold::effectiveHours);
    }

    /** A slave also truncates after each start, if only at the end of its log. */
    @Override
    public void truncate(long end, Runnable truncation) {
        truncation.run();
        scheduler.ifPresent(TimerScheduler::onTruncation);
        if (store.getReputFromOffset() >= store.getMaxPhyOffset()) {
            limitOffsets();
        }
    }

    @Override
    public void lead() {
        limitOffsets();
        for (PopReviveService revival : broker.getAckMessageProcessor().getPopReviveServices()) {
            ServiceInternals.forgetPosition(revival);
        }
    }

    /** To be called after {@link #lead}, and before the store gets the master's role. */
    public void startTimer() {
        scheduler.ifPresentOrElse(TimerScheduler::lead, () -> timer.ifPresent(TimerScheduler::startDelivery));
    }

    /** Does not block. */
    public void stopTimer() {
        scheduler.ifPresentOrElse(TimerScheduler::follow, () -> timer.ifPresent(TimerScheduler::stopDelivery));
    }

    /** Timed messages would be late after a promotion. */
    @Override
    public Optional<String> problem() {
        return scheduler.flatMap(TimerScheduler::problem);
    }

    private void limitOffsets() {
        String checker = TransactionalMessageUtil.buildConsumerGroup();
        limit(checker, TransactionalMessageUtil.buildHalfTopic(), 0);
        limit(checker, TransactionalMessageUtil.buildOpTopic(), 0);
        // Pop revival stores the last offset that it has read, not the next.
        limit(
                PopAckConstants.REVIVE_GROUP,
                PopAckConstants.buildClusterReviveTopic(broker.getBrokerConfig().getBrokerClusterName()),
                1);
        limitDelayLevels();
    }

    private void limit(String group, String topic, int beforeEnd) {
        ConsumerOffsetManager offsets = broker.getConsumerOffsetManager();
        Optional.ofNullable(offsets.queryOffset(group, topic)).orElse(Map.of()).forEach((queue, offset) -> {
            long limited = limited(topic, queue, offset + beforeEnd) - beforeEnd;
            if (limited < offset) {
                offsets.commitOffset(CLIENT, group, topic, queue, limited);
            }
        });
    }

    private void limitDelayLevels() {
        ScheduleMessageService delays = broker.getScheduleMessageService();
        Map<Integer, Long> before = Map.copyOf(delays.getOffsetTable());
        delays.getOffsetTable()
                .replaceAll((level, offset) -> limited(
                        TopicValidator.RMQ_SYS_SCHEDULE_TOPIC,
                        ScheduleMessageService.delayLevel2QueueId(level),
                        offset));
        if (!before.equals(delays.getOffsetTable())) {
            // The service reads its file again when it starts.
            delays.persist();
        }
    }

    private long limited(String topic, int queue, long position) {
        ConsumeQueueInterface entries = store.getConsumeQueue(topic, queue);
        long end = entries == null ? 0 : entries.getMaxOffsetInQueue();
        if (position > end) {
            LOG.warn(
                    "agent: the position in queue {} of {} moves from {} back to the end, {}",
                    queue,
                    topic,
                    position,
                    end);
        }
        return Math.min(position, end);
    }
}
