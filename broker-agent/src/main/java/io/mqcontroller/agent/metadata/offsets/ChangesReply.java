package io.mqcontroller.agent.metadata.offsets;

import com.google.protobuf.InvalidProtocolBufferException;
import io.mqcontroller.proto.controller.ConsumerOffsets;
import io.mqcontroller.proto.controller.TableChangesReply;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** A master's answer to a {@link ChangesRequest}; {@code TableChangesReply} of {@code controller.proto}. */
public record ChangesReply(OffsetChanges.Page offsets, long handOver) {
    /** Marks the key of a pending reset among the offsets. No topic's name has a space. */
    public static final String RESET_PREFIX = "reset ";

    public byte[] toBytes() {
        TableChangesReply.Builder reply = TableChangesReply.newBuilder()
                .setHistory(offsets.revision().history())
                .setRevision(offsets.revision().number())
                .setComplete(offsets.complete())
                .setHandOver(handOver);
        offsets.changed().forEach((key, queues) -> {
            ConsumerOffsets.Builder one = key.startsWith(RESET_PREFIX)
                    ? reply.addResetsBuilder().setTopicAtGroup(key.substring(RESET_PREFIX.length()))
                    : reply.addOffsetsBuilder().setTopicAtGroup(key);
            queues.forEach((queue, offset) -> one.addQueues(queue).addOffsets(offset));
        });
        return reply.build().toByteArray();
    }

    /** @throws IllegalArgumentException if the bytes are no such answer */
    public static ChangesReply parse(byte[] bytes) {
        try {
            TableChangesReply reply = TableChangesReply.parseFrom(bytes);
            Map<String, Map<Integer, Long>> changed = new LinkedHashMap<>();
            reply.getOffsetsList().forEach(one -> changed.put(one.getTopicAtGroup(), queues(one)));
            reply.getResetsList().forEach(one -> changed.put(RESET_PREFIX + one.getTopicAtGroup(), queues(one)));
            return new ChangesReply(
                    new OffsetChanges.Page(
                            new Revision(reply.getHistory(), reply.getRevision()), changed, reply.getComplete()),
                    reply.getHandOver());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a response with metadata changes", e);
        }
    }

    private static Map<Integer, Long> queues(ConsumerOffsets one) {
        if (one.getQueuesCount() != one.getOffsetsCount()) {
            throw new IllegalArgumentException(one.getTopicAtGroup() + " has " + one.getQueuesCount() + " queues and "
                    + one.getOffsetsCount() + " offsets");
        }
        Map<Integer, Long> queues = new HashMap<>();
        for (int i = 0; i < one.getQueuesCount(); i++) {
            queues.put(one.getQueues(i), one.getOffsets(i));
        }
        return queues;
    }
}
