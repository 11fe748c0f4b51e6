package io.mqcontroller.agent.replication;

import io.mqcontroller.aged.AgedStore;
import io.mqcontroller.agent.log.LogRanges;
import io.mqcontroller.agent.queues.QueueId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.store.GetMessageResult;

/**
 * Records what producers saw acknowledged, and checks the consumer's view of a replica: it delivers every acknowledged, unexpired message
 * under the offset that its producer was told, and no deleted one, and its committed offset skips no unconsumed message.
 */
public final class LifecycleModel {
    private final Map<QueueId, List<Acknowledged>> queues = new LinkedHashMap<>();
    private final Map<QueueId, Long> consumed = new HashMap<>();
    /** The keys of each compacted queue, by offset. They all differ, so every message must outlive the commit log. */
    private final Map<QueueId, List<String>> keys = new HashMap<>();

    private int keysDrawn;
    /** No message before this position is demanded of any replica. */
    private long unexpiredFrom;

    private long inheritedUntil;

    /** @param count the number of queue offsets that the message takes */
    private record Acknowledged(long offset, int count, long position) {}

    /** Tells a consumer's finding from a run that did not get as far. */
    public static final class WrongDelivery extends AssertionError {
        private static final long serialVersionUID = 1;

        WrongDelivery(String what, Object expected, Object found) {
            super(what + " is " + found + ", not " + expected);
        }
    }

    /** A deleted queue stays known: no replica may deliver anything from it. */
    void clear(QueueId queue) {
        queues.put(queue, new ArrayList<>());
        consumed.remove(queue);
        keys.remove(queue);
    }

    /** Demands the messages of an aged store too. Its timed messages are due at other times than the new ones. */
    void inherit(List<AgedStore.Entry> entries, LogRanges log) {
        entries.forEach(
                entry -> queues.computeIfAbsent(new QueueId(entry.topic(), entry.queue()), first -> new ArrayList<>())
                        .add(new Acknowledged(entry.offset(), 1, entry.position())));
        unexpiredFrom = log.begin();
        inheritedUntil = log.end();
    }

    /** Demands the messages that this master's timer has delivered a second time too. Only an aged store has any that are due. */
    void inheritRepetitions(StoreReplica master) {
        for (QueueId queue : queues.keySet()) {
            List<Acknowledged> messages = queues.get(queue);
            if (!queue.equals(StoreServices.TIMED)
                    && !messages.isEmpty()
                    && messages.getFirst().position() < inheritedUntil) {
                var stored = master.store().findConsumeQueue(queue.topic(), queue.number());
                for (long offset = end(queue); offset < stored.getMaxOffsetInQueue(); offset++) {
                    acknowledge(queue, offset, 1, stored.get(offset).getPos());
                }
            }
        }
    }

    void keepByKey(QueueId queue) {
        keys.put(queue, new ArrayList<>());
    }

    /** The key for the next message of a compacted queue. */
    String newKey(QueueId queue) {
        String key = "k" + keysDrawn++;
        keys.get(queue).add(key);
        return key;
    }

    long end(QueueId queue) {
        List<Acknowledged> messages = queues.get(queue);
        Acknowledged last = messages.isEmpty() ? new Acknowledged(0, 0, 0) : messages.get(messages.size() - 1);
        return last.offset() + last.count();
    }

    void acknowledge(QueueId queue, long offset, int count, long position) {
        require("the offset of the next message in " + queue, end(queue), offset);
        queues.get(queue).add(new Acknowledged(offset, count, position));
    }

    void commit(QueueId queue, long offset) {
        consumed.put(queue, offset);
    }

    long consumed(QueueId queue) {
        return consumed.getOrDefault(queue, 0L);
    }

    /** Each timed message is due exactly once, and the transaction check skips no open transaction. */
    void assertPendingIn(StoreReplica replica, long dueWallMs) {
        StoreServices services = replica.services().orElseThrow();
        require(
                "the list of timed messages at " + replica,
                queues.get(StoreServices.TIMED).stream()
                        .map(Acknowledged::position)
                        .filter(position -> position >= Math.max(unexpiredFrom, inheritedUntil))
                        .toList(),
                services.dueAt(dueWallMs).stream()
                        .filter(position -> position >= Math.max(unexpiredFrom, inheritedUntil))
                        .toList());
        long checked = services.checkedUntil();
        require(
                "the position of the transaction check at " + replica,
                Math.min(checked, consumed(StoreServices.HALF)),
                checked);
    }

    /** The position of the last message that is not deleted, or -1. */
    long lastPosition() {
        return queues.values().stream()
                .flatMap(List::stream)
                .mapToLong(Acknowledged::position)
                .filter(position -> position >= unexpiredFrom)
                .max()
                .orElse(-1);
    }

    void expireUntil(long position) {
        unexpiredFrom = position;
    }

    void assertDeliveredBy(StoreReplica replica) {
        queues.forEach((queue, messages) -> {
            String where = queue + " at " + replica;
            require(
                    "the end of " + where,
                    end(queue),
                    replica.store().getMaxOffsetInQueue(queue.topic(), queue.number()));
            long committed = replica.host().committed.getOrDefault(queue, 0L);
            require(
                    "the committed offset of " + where,
                    Math.min(committed, consumed.getOrDefault(queue, 0L)),
                    committed);
            if (keys.containsKey(queue)) {
                require("the keys in " + where, keys.get(queue), consumeKeys(replica, queue));
                return;
            }
            List<String> expected = messages.stream()
                    .filter(message -> message.position() >= unexpiredFrom)
                    .map(message -> message.offset() + "@" + message.position())
                    .toList();
            require("offset@position in " + where, expected, consume(replica, queue));
        });
    }

    /** Consumes from offset 0 on, and follows the store's corrections of the offset as a client does. */
    private List<String> consume(StoreReplica replica, QueueId queue) {
        List<String> delivered = new ArrayList<>();
        for (long offset = 0; offset < end(queue); ) {
            GetMessageResult result = replica.store().getMessage("g", queue.topic(), queue.number(), offset, 1, null);
            for (int i = 0; i < result.getMessageBufferList().size(); i++) {
                long position =
                        result.getMessageBufferList().get(i).getLong(MessageDecoder.MESSAGE_PHYSIC_OFFSET_POSITION);
                if (position >= unexpiredFrom) {
                    // The store skips entries whose messages have expired.
                    delivered.add(result.getMessageQueueOffset().get(i) + "@" + position);
                }
            }
            result.release();
            long next = result.getMessageCount() > 0 ? result.getNextBeginOffset() : result.getMinOffset();
            offset = Math.max(offset + 1, next);
        }
        return delivered;
    }

    private static List<String> consumeKeys(StoreReplica replica, QueueId queue) {
        List<String> delivered = new ArrayList<>();
        for (boolean found = true; found; ) {
            GetMessageResult result =
                    replica.store().getMessage("g", queue.topic(), queue.number(), delivered.size(), 32, null);
            result.getMessageBufferList()
                    .forEach(message ->
                            delivered.add(MessageDecoder.decode(message, false).getKeys()));
            result.release();
            found = result.getMessageCount() > 0;
        }
        return delivered;
    }

    private static void require(String what, Object expected, Object found) {
        if (!expected.equals(found)) {
            throw new WrongDelivery(what, expected, found);
        }
    }
}
