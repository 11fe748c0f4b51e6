package io.mqcontroller.agent.services;

import io.mqcontroller.agent.compat.ServiceInternals;
import io.mqcontroller.agent.services.progress.Progress;
import io.mqcontroller.agent.services.progress.Progress.Key;
import io.mqcontroller.agent.services.progress.Progress.Kind;
import io.mqcontroller.agent.store.SyncedCopies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.transaction.queue.TransactionalMessageUtil;
import org.apache.rocketmq.common.ConfigManager;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.jspecify.annotations.NullMarked;

/** Reads, moves and saves the positions where RocketMQ keeps them. Moving a position needs its service to be stopped. */
@NullMarked
record LiveProgress(BrokerController broker) {
    private static final String CLIENT = "end of the queue";
    private static final List<Kind> CONSUMER_OFFSETS =
            List.of(Kind.HALF_MESSAGES, Kind.TRANSACTION_OUTCOMES, Kind.POP_REVIVAL);

    Progress read() {
        Map<Key, Long> values = readOffsets();
        if (broker.getTimerMessageStore() != null) {
            values.put(new Key(Kind.TIMER_READ_TIME, 0), checkpoint().getLastReadTimeMs());
            values.put(new Key(Kind.TIMER_QUEUE, 0), checkpoint().getMasterTimerQueueOffset());
        }
        return new Progress(values);
    }

    /** All positions but the timer's. */
    Map<Key, Long> readOffsets() {
        Map<Key, Long> queueOffsets = new HashMap<>();
        broker.getScheduleMessageService()
                .getOffsetTable()
                .forEach((level, offset) -> queueOffsets.put(new Key(Kind.DELAY_LEVEL, level), offset));
        for (Kind kind : CONSUMER_OFFSETS) {
            Map<Integer, Long> queues = broker.getConsumerOffsetManager().queryOffset(groupOf(kind), topicOf(kind));
            if (queues != null) {
                queues.forEach((queue, offset) -> queueOffsets.put(new Key(kind, queue), offset));
            }
        }
        return queueOffsets;
    }

    void move(Key key, long value) {
        switch (key.kind()) {
            case TIMER_READ_TIME -> {
                checkpoint().setLastReadTimeMs(value);
                broker.getTimerMessageStore().syncLastReadTimeMs();
            }
            case TIMER_QUEUE -> checkpoint().setMasterTimerQueueOffset(value);
            case DELAY_LEVEL ->
                broker.getScheduleMessageService().getOffsetTable().put(key.number(), value);
            case HALF_MESSAGES, TRANSACTION_OUTCOMES, POP_REVIVAL ->
                broker.getConsumerOffsetManager()
                        .commitOffset(CLIENT, groupOf(key.kind()), topicOf(key.kind()), key.number(), value);
        }
    }

    /** RocketMQ commits the offset of a pop later, from this buffer. */
    void forgetBufferedPops() {
        ServiceInternals.clear(broker.getPopMessageProcessor().getPopBufferMergeService());
    }

    /** Writes and syncs only the files that hold these kinds, and that of the consumer offsets on request. */
    void save(Set<Kind> kinds, boolean offsets, SyncedCopies files) throws IOException {
        if (kinds.contains(Kind.TIMER_READ_TIME) || kinds.contains(Kind.TIMER_QUEUE)) {
            checkpoint().flush();
        }
        if (kinds.contains(Kind.DELAY_LEVEL)) {
            persist(broker.getScheduleMessageService(), files);
        }
        if (offsets || !Collections.disjoint(kinds, CONSUMER_OFFSETS)) {
            persist(broker.getConsumerOffsetManager(), files);
        }
    }

    private static void persist(ConfigManager table, SyncedCopies files) throws IOException {
        // Keeps RocketMQ's periodic save from replacing the file before it is synced.
        synchronized (table) {
            table.persist();
            files.sync(Path.of(table.configFilePath()));
        }
    }

    String topicOf(Kind kind) {
        return switch (kind) {
            case TIMER_READ_TIME, TIMER_QUEUE -> TimerMessageStore.TIMER_TOPIC;
            case DELAY_LEVEL -> TopicValidator.RMQ_SYS_SCHEDULE_TOPIC;
            case HALF_MESSAGES -> TransactionalMessageUtil.buildHalfTopic();
            case TRANSACTION_OUTCOMES -> TransactionalMessageUtil.buildOpTopic();
            case POP_REVIVAL ->
                PopAckConstants.buildClusterReviveTopic(broker.getBrokerConfig().getBrokerClusterName());
        };
    }

    private static String groupOf(Kind kind) {
        return kind == Kind.POP_REVIVAL ? PopAckConstants.REVIVE_GROUP : TransactionalMessageUtil.buildConsumerGroup();
    }

    private TimerCheckpoint checkpoint() {
        return broker.getTimerMessageStore().getTimerCheckpoint();
    }
}
