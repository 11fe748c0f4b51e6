package io.mqcontroller.agent.rocketmq.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.agent.rocketmq.queues.QueueId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.store.GetMessageResult;

/** Records what producers saw acknowledged, and checks that a consumer gets exactly that from a replica. */
final class LifecycleModel {
    private final Map<QueueId, List<Acknowledged>> queues = new LinkedHashMap<>();

    /** @param count the number of queue offsets that the message takes */
    private record Acknowledged(long offset, int count, long position) {}

    void create(QueueId queue) {
        queues.put(queue, new ArrayList<>());
    }

    /** The queue stays known: no replica may deliver anything from it. */
    void delete(QueueId queue) {
        queues.get(queue).clear();
    }

    long end(QueueId queue) {
        List<Acknowledged> messages = queues.get(queue);
        Acknowledged last = messages.isEmpty() ? new Acknowledged(0, 0, 0) : messages.get(messages.size() - 1);
        return last.offset() + last.count();
    }

    void acknowledge(QueueId queue, int count, long position) {
        queues.get(queue).add(new Acknowledged(end(queue), count, position));
    }

    void assertDeliveredBy(StoreReplica replica, long unexpiredFrom) {
        queues.keySet().forEach(queue -> assertDeliveredBy(replica, queue, unexpiredFrom));
    }

    /** Consumes from offset 0 on, and follows the store's corrections of the offset as a client does. */
    void assertDeliveredBy(StoreReplica replica, QueueId queue, long unexpiredFrom) {
        String where = queue + " at " + replica;
        assertEquals(
                end(queue), replica.store().getMaxOffsetInQueue(queue.topic(), queue.number()), "the end of " + where);
        assertTrue(
                replica.committed().getOrDefault(queue, 0L) <= end(queue),
                "the committed offset is behind the end of " + where);
        List<String> delivered = new ArrayList<>();
        for (long offset = 0; offset < end(queue); ) {
            GetMessageResult result = replica.store().getMessage("g", queue.topic(), queue.number(), offset, 1, null);
            for (int i = 0; i < result.getMessageBufferList().size(); i++) {
                long position =
                        result.getMessageBufferList().get(i).getLong(MessageDecoder.MESSAGE_PHYSIC_OFFSET_POSITION);
                if (position >= unexpiredFrom) {
                    delivered.add(offset + "@" + position);
                }
            }
            result.release();
            offset = Math.max(
                    offset + 1,
                    Math.max(result.getMinOffset(), result.getMessageCount() > 0 ? result.getNextBeginOffset() : 0));
        }
        List<String> expected = queues.get(queue).stream()
                .filter(message -> message.position() >= unexpiredFrom)
                .map(message -> message.offset() + "@" + message.position())
                .toList();
        assertEquals(expected, delivered, "offset@position in " + where);
    }
}
