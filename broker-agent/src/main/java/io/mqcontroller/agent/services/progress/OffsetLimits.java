package io.mqcontroller.agent.services.progress;

import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.services.pops.PopRecords;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.pop.AckMsg;
import org.apache.rocketmq.store.pop.PopCheckPoint;
import org.jspecify.annotations.NullMarked;

/**
 * Holds the highest consumer offsets that remain valid without a tail of the commit log. An offset must not stay past a truncated message,
 * whose place another one takes. Nor may it stay past a popped message whose checkpoint is truncated, because only that checkpoint brings
 * the message back.
 */
@NullMarked
public final class OffsetLimits {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final String CLIENT = "truncation";

    /** The acknowledgement that marks a renewal follows its checkpoint closely. */
    private static final int MAX_UNDECIDED = 10_000;

    private final BrokerController broker;
    private final Map<Queue, Long> queueEnds = new HashMap<>();
    private final Map<GroupQueue, Long> firstPopped = new HashMap<>();

    /** The pop times of the latest checkpoints of single messages, each of which may be a renewal. */
    private final Map<Popped, Long> undecided = new LinkedHashMap<>();

    private record Queue(String topic, int id) {}

    private record GroupQueue(String group, String topic, int id) {}

    private record Popped(GroupQueue queue, long offset) {}

    private OffsetLimits(BrokerController broker) {
        this.broker = broker;
    }

    /** Reads the log from this end on. The consume queues cannot serve, because they lack the unconfirmed messages. */
    public static OffsetLimits at(long end, BrokerController broker, DefaultMessageStore store) {
        OffsetLimits limits = new OffsetLimits(broker);
        PopRecords pops = PopRecords.of(broker);
        LogRanges log = new LogRanges(store);
        // An emptied replica is electable only with its master's log and offsets, so it need not read all of an old
        // log.
        long at = end > log.begin()
                ? end
                : Math.max(log.begin(), log.end() - log.end() % log.fileSize() - log.fileSize());
        try {
            while (at < log.end()) {
                long size = log.sizeAt(at);
                MessageExt message = size > 0 ? store.lookMessageByOffset(at, (int) size) : null;
                if (message != null) {
                    limits.add(message, pops);
                }
                at += size > 0 ? size : log.fileSize() - at % log.fileSize();
            }
        } catch (InternalError unreadablePage) {
            LOG.warn("agent: the commit log cannot be read at offset {}; check the disk", at);
        }
        limits.undecided.keySet().forEach(limits::limit);
        return limits;
    }

    private void add(MessageExt message, PopRecords pops) {
        int transaction = MessageSysFlag.getTransactionValue(message.getSysFlag());
        if (transaction == MessageSysFlag.TRANSACTION_NOT_TYPE
                || transaction == MessageSysFlag.TRANSACTION_COMMIT_TYPE) {
            queueEnds.putIfAbsent(new Queue(message.getTopic(), message.getQueueId()), message.getQueueOffset());
        }
        // The services write their own records again, because their positions move back too.
        if (pops.isOriginal(message)) {
            PopRecords.checkpointIn(message)
                    .filter(any -> !PopRecords.isRewritten(message))
                    .ifPresent(this::onCheckpoint);
            PopRecords.acknowledgementIn(message).ifPresent(this::onAcknowledgement);
        }
    }

    private void onCheckpoint(PopCheckPoint checkpoint) {
        Popped first = new Popped(
                new GroupQueue(checkpoint.getCId(), checkpoint.getTopic(), checkpoint.getQueueId()),
                checkpoint.getStartOffset());
        if (checkpoint.getNum() != 1 || undecided.put(first, checkpoint.getPopTime()) != null) {
            limit(first);
        }
        if (undecided.size() > MAX_UNDECIDED) {
            Popped oldest = undecided.keySet().iterator().next();
            undecided.remove(oldest);
            limit(oldest);
        }
    }

    /**
     * A change of the invisible time writes a new checkpoint, and acknowledges the old one. Without both, the old one brings the message
     * back. Moving the offset there could repeat hours of messages.
     */
    private void onAcknowledgement(AckMsg ack) {
        Popped message = new Popped(
                new GroupQueue(ack.getConsumerGroup(), ack.getTopic(), ack.getQueueId()), ack.getAckOffset());
        if (undecided.getOrDefault(message, ack.getPopTime()) != ack.getPopTime()) {
            undecided.remove(message);
        }
    }

    private void limit(Popped message) {
        firstPopped.merge(message.queue(), message.offset(), Math::min);
    }

    /** Whether the tail has a checkpoint, which a stored offset may cover even if the one in memory does not. */
    public boolean coversPops() {
        return !firstPopped.isEmpty();
    }

    /** Moves the offsets in memory back. Returns whether any was beyond its limit. */
    public boolean apply() {
        ConsumerOffsetManager offsets = broker.getConsumerOffsetManager();
        Map<GroupQueue, Long> limits = new HashMap<>(firstPopped);
        offsets.getOffsetTable().forEach((pair, queues) -> {
            String[] names = pair.split(ConsumerOffsetManager.TOPIC_GROUP_SEPARATOR, 2);
            if (names.length == 2 && countsEntries(names[0], names[1])) {
                queues.forEach((id, offset) -> {
                    long end = queueEnds.getOrDefault(new Queue(names[0], id), Long.MAX_VALUE);
                    if (offset > end) {
                        limits.merge(new GroupQueue(names[1], names[0], id), end, Math::min);
                    }
                });
            }
        });
        boolean moved = false;
        for (Map.Entry<GroupQueue, Long> limit : limits.entrySet()) {
            GroupQueue queue = limit.getKey();
            long offset = offsets.queryOffset(queue.group(), queue.topic(), queue.id());
            // Without an offset, a group would begin at the end of the queue again.
            if (offset < 0 || offset > limit.getValue()) {
                offsets.commitOffset(CLIENT, queue.group(), queue.topic(), queue.id(), limit.getValue());
                moved = true;
            }
        }
        return moved;
    }

    /** The services have their own rewind, and a static topic numbers its messages across brokers. */
    private boolean countsEntries(String topic, String group) {
        return !MixAll.isSysConsumerGroup(group)
                && broker.getTopicQueueMappingManager().getTopicQueueMapping(topic) == null;
    }
}
