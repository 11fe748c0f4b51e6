package io.mqcontroller.agent.queues.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.queues.follow.ReplicatedQueues;
import io.mqcontroller.agent.replication.StoreReplica;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.store.ConsumeQueueExt;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.GetMessageResult;
import org.apache.rocketmq.store.MessageFilter;
import org.apache.rocketmq.store.PutMessageResult;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Sends messages with tags, keys and filter bitmaps to a store, and checks what consumers and queries get from it. */
@NullMarked
final class TaggedMessages {
    static final String BATCHES = "batches";
    /** One hash is negative. */
    private static final List<String> TAGS = List.of("paid", "cancelled-by-customer", "refunded");

    private static final byte[] BITMAP = "every bit of a filter bitmap matters".getBytes(StandardCharsets.UTF_8);

    private final List<Sent> sent = new ArrayList<>();
    private int keys;

    private record Sent(String topic, String tag, String key, long position) {}

    static void createTopics(StoreReplica replica, List<String> topics) {
        for (String topic : topics) {
            TopicConfig config = new TopicConfig(topic, 1, 1);
            config.setAttributes(topic.equals(BATCHES) ? Map.of("queue.type", "BatchCQ") : Map.of());
            replica.host().topics.put(topic, config);
        }
        replica.afterLoad(store -> store.getDispatcherList().addFirst(message -> message.setBitMap(BITMAP)));
    }

    void send(StoreReplica master, String topic, int messages, int bytes) {
        for (int i = 0; i < messages; i++) {
            String tag = TAGS.get(keys % TAGS.size());
            String key = "key" + keys++;
            MessageExtBrokerInner message = StoreReplica.message(
                    "m".repeat(bytes), Map.of(MessageConst.PROPERTY_TAGS, tag, MessageConst.PROPERTY_KEYS, key));
            message.setTopic(topic);
            PutMessageResult result = master.store().putMessage(message);
            assertTrue(result.isOk());
            sent.add(new Sent(topic, tag, key, result.getAppendMessageResult().getWroteOffset()));
        }
    }

    /** The commit log has lost the messages from this position on. */
    void forgetFrom(long position) {
        sent.removeIf(message -> message.position() >= position);
    }

    /** The topic was deleted. */
    void forget(String topic) {
        sent.removeIf(message -> message.topic().equals(topic));
    }

    static void awaitDispatch(StoreReplica replica) {
        StoreReplica.within(replica + " has dispatched its log")
                .pollInterval(Duration.ofMillis(2))
                .until(() ->
                        replica.store().getReputFromOffset() == replica.store().getMaxPhyOffset());
    }

    void assertConsumedFrom(StoreReplica replica) {
        awaitDispatch(replica);
        sent.stream().collect(Collectors.groupingBy(Sent::topic)).forEach((topic, messages) -> {
            assertEquals(messages.size(), replica.store().getMaxOffsetInQueue(topic, 0), topic);
            for (String tag : TAGS) {
                assertIterableEquals(
                        messages.stream()
                                .filter(message -> message.tag().equals(tag))
                                .map(Sent::key)
                                .toList(),
                        consume(replica.store(), topic, tag),
                        tag + " in " + topic);
            }
        });
    }

    void assertFoundByKeyIn(StoreReplica replica) {
        StoreReplica.within("all keys are indexed")
                .pollInterval(Duration.ofMillis(2))
                .until(() -> !ReplicatedQueues.isIndexingKeys(replica.store()));
        for (Sent message : sent) {
            assertTrue(
                    StoreInternals.index(replica.store())
                            .queryOffset(message.topic(), message.key(), 32, 0, Long.MAX_VALUE)
                            .getPhyOffsets()
                            .contains(message.position()),
                    message::toString);
        }
    }

    private static List<String> consume(DefaultMessageStore store, String topic, String tag) {
        List<String> received = new ArrayList<>();
        for (long offset = 0; offset < store.getMaxOffsetInQueue(topic, 0); ) {
            GetMessageResult result = store.getMessage("g", topic, 0, offset, 32, new TagFilter(tag));
            for (ByteBuffer bytes : result.getMessageBufferList()) {
                MessageExt message = MessageDecoder.decode(bytes);
                received.add(message == null ? "undecodable" : message.getKeys());
            }
            result.release();
            offset = Math.max(offset + 1, result.getNextBeginOffset());
        }
        return received;
    }

    private record TagFilter(String tag) implements MessageFilter {
        @Override
        public boolean isMatchedByConsumeQueue(@Nullable Long tagsCode, ConsumeQueueExt.@Nullable CqExtUnit unit) {
            return (tagsCode == null || tagsCode == tag.hashCode())
                    && (unit == null
                            || unit.getFilterBitMap() == null
                            || Arrays.equals(BITMAP, unit.getFilterBitMap()));
        }

        @Override
        public boolean isMatchedByCommitLog(ByteBuffer message, Map<String, String> properties) {
            return true;
        }
    }
}
