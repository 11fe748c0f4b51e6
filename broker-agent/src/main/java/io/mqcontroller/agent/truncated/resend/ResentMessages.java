package io.mqcontroller.agent.truncated.resend;

import io.mqcontroller.agent.log.LogRecord;
import io.mqcontroller.agent.log.MessageKind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;

/** Turns truncated records into messages for this broker's store, whose hooks then delay them like any other. */
public record ResentMessages(BrokerController broker) {
    /** These describe how the old record was stored. */
    private static final Set<String> STORAGE_PROPERTIES =
            Set.of("WAIT", "__CRC32#", "INNER_BASE", "INNER_MULTI_QUEUE_OFFSET");

    private static final Set<String> DELAY_PROPERTIES = Set.of(
            "REAL_TOPIC",
            "REAL_QID",
            "DELAY",
            "TIMER_DELAY_SEC",
            "TIMER_DELAY_MS",
            "TIMER_DELIVER_MS",
            "TIMER_OUT_MS",
            "TIMER_ENQUEUE_MS",
            "TIMER_DEQUEUE_MS",
            "TIMER_ROLL_TIMES");

    public long delayMsOfLevel(int level) {
        return broker.getScheduleMessageService().computeDeliverTimestamp(level, 0);
    }

    /** The original queue, unless the topic has fewer queues now. */
    int queueOf(LogRecord record) {
        TopicConfig topic = broker.getTopicConfigManager().selectTopicConfig(record.topic());
        return topic == null ? 0 : Math.floorMod(record.queueId(), Math.max(1, topic.getWriteQueueNums()));
    }

    MessageExtBrokerInner of(LogRecord record, long nowWallMs) {
        MessageExt original = MessageDecoder.decode(record.bytes(), true, false);
        Map<String, String> properties = properties(record, nowWallMs);
        MessageExtBrokerInner message = new MessageExtBrokerInner();
        // A half message stays in the broker's own topic until its producer commits it.
        message.setTopic(record.isHalf() ? record.storedTopic() : record.topic());
        message.setQueueId(record.isHalf() ? original.getQueueId() : queueOf(record));
        message.setBody(original.getBody() == null ? new byte[0] : original.getBody());
        message.setFlag(original.getFlag());
        message.setSysFlag(record.systemFlag());
        message.setBornTimestamp(original.getBornTimestamp());
        message.setBornHost(original.getBornHost());
        message.setStoreHost(broker.getStoreHost());
        message.setReconsumeTimes(original.getReconsumeTimes());
        MessageAccessor.setProperties(message, properties);
        message.setPropertiesString(MessageDecoder.messageProperties2String(properties));
        message.setTagsCode(MessageExtBrokerInner.tagsString2tagsCode(message.getTags()));
        return message;
    }

    private Map<String, String> properties(LogRecord record, long nowWallMs) {
        Map<String, String> properties = new HashMap<>(record.properties());
        properties.keySet().removeAll(STORAGE_PROPERTIES);
        properties.put("UNIQ_KEY", record.id());
        if (record.isHalf()) {
            properties.put("REAL_QID", Integer.toString(queueOf(record)));
            return properties;
        }
        properties.keySet().removeAll(DELAY_PROPERTIES);
        long dueWallMs = record.dueWallMs(this::delayMsOfLevel);
        if (dueWallMs > nowWallMs && record.storedTopic().equals(LogRecord.SCHEDULE_TOPIC)) {
            properties.put("DELAY", Integer.toString(shortestLevelOf(dueWallMs - nowWallMs)));
        } else if (dueWallMs > nowWallMs || record.kind() == MessageKind.RECALL) {
            // RocketMQ moves a time that begins a slot of the wheel into the previous slot, where a recall would miss
            // it.
            properties.put("TIMER_DELIVER_MS", Long.toString(dueWallMs + 1));
        }
        return properties;
    }

    private int shortestLevelOf(long atLeastMs) {
        int last = broker.getScheduleMessageService().getMaxDelayLevel();
        return IntStream.rangeClosed(1, last)
                .boxed()
                .filter(level -> delayMsOfLevel(level) >= atLeastMs)
                .min(Comparator.comparingLong(this::delayMsOfLevel))
                .orElse(last);
    }
}
