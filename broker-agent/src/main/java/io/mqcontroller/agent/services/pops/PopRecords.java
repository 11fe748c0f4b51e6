package io.mqcontroller.agent.services.pops;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.PopAckConstants;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.store.pop.AckMsg;
import org.apache.rocketmq.store.pop.PopCheckPoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.jspecify.annotations.NullMarked;

/**
 * Decodes the checkpoints and acknowledgements of pops. Both are timed messages, which the timer copies into the revival topic when the
 * invisible time ends.
 */
@NullMarked
public record PopRecords(String revivalTopic) {
    public static PopRecords of(BrokerController broker) {
        return new PopRecords(
                PopAckConstants.buildClusterReviveTopic(broker.getBrokerConfig().getBrokerClusterName()));
    }

    /** Whether the message is such a record, and not the timer's copy of one. */
    public boolean isOriginal(MessageExt message) {
        String topic = message.getTopic().equals(TimerMessageStore.TIMER_TOPIC)
                ? message.getProperty(MessageConst.PROPERTY_REAL_TOPIC)
                : message.getTopic();
        return revivalTopic.equals(topic) && message.getProperty(MessageConst.PROPERTY_TIMER_DEQUEUE_MS) == null;
    }

    public static Optional<PopCheckPoint> checkpointIn(MessageExt record) {
        return decode(record, PopAckConstants.CK_TAG, PopCheckPoint.class)
                .filter(checkpoint -> checkpoint.getTopic() != null && checkpoint.getCId() != null);
    }

    /** Whether pop revival wrote this checkpoint to repeat a failed retry. RocketMQ 5.3.0 does not mark those. */
    public static boolean isRewritten(MessageExt checkpoint) {
        return new String(checkpoint.getBody(), StandardCharsets.UTF_8).contains("\"rp\":\"");
    }

    /** Empty for a batch of acknowledgements. */
    public static Optional<AckMsg> acknowledgementIn(MessageExt record) {
        return decode(record, PopAckConstants.ACK_TAG, AckMsg.class)
                .filter(ack -> ack.getTopic() != null && ack.getConsumerGroup() != null);
    }

    private static <T> Optional<T> decode(MessageExt record, String tag, Class<T> type) {
        try {
            return tag.equals(record.getTags())
                    ? Optional.ofNullable(RemotingSerializable.decode(record.getBody(), type))
                    : Optional.empty();
        } catch (RuntimeException malformed) {
            // RocketMQ also has records of other formats under these tags.
            return Optional.empty();
        }
    }
}
