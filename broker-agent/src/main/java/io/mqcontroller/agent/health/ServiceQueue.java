package io.mqcontroller.agent.health;

import java.util.Optional;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.NullMarked;

/** Reads a consume queue that one of the broker's services works through. A missing queue is empty. */
@NullMarked
record ServiceQueue(MessageStore store, String topic, int id) {
    long begin() {
        return queue().map(ConsumeQueueInterface::getMinOffsetInQueue).orElse(0L);
    }

    long end() {
        return queue().map(ConsumeQueueInterface::getMaxOffsetInQueue).orElse(0L);
    }

    Optional<CqUnit> entry(long position) {
        return queue().filter(
                        queue -> position >= queue.getMinOffsetInQueue() && position < queue.getMaxOffsetInQueue())
                .map(queue -> queue.get(position));
    }

    /** The message without its body; empty if it is deleted or unreadable. */
    Optional<MessageExt> header(CqUnit entry) {
        SelectMappedBufferResult bytes = store.selectOneMessageByOffset(entry.getPos(), entry.getSize());
        if (bytes == null) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(MessageDecoder.decode(bytes.getByteBuffer(), false, false));
        } finally {
            bytes.release();
        }
    }

    /** Whether the commit log has the entry's bytes, but they are no message. */
    boolean isCorrupt(CqUnit entry) {
        return header(entry).isEmpty()
                && entry.getPos() >= store.getMinPhyOffset()
                && entry.getPos() + entry.getSize() <= store.getMaxPhyOffset();
    }

    /** Negative if the message is deleted. */
    long storedMs(CqUnit entry) {
        return store.getCommitLog().pickupStoreTimestamp(entry.getPos(), entry.getSize());
    }

    private Optional<ConsumeQueueInterface> queue() {
        return Optional.ofNullable(store.getConsumeQueue(topic, id));
    }
}
