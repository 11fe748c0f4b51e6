package io.mqcontroller.agent.rocketmq.positions;

import java.util.Optional;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;

/** Reads the consume queue that lists every timed message, from which the timer's files are derived. */
record TimerQueue(MessageStore store) {
    static final long NO_ENTRY = -1;

    long begin() {
        return queue().map(ConsumeQueueInterface::getMinOffsetInQueue).orElse(0L);
    }

    long end() {
        return queue().map(ConsumeQueueInterface::getMaxOffsetInQueue).orElse(0L);
    }

    /** The offset of this entry's message in the commit log, or {@link #NO_ENTRY}. */
    long logOffsetAt(long position) {
        return entryAt(position).map(CqUnit::getPos).orElse(NO_ENTRY);
    }

    /** Reads the message from the commit log; empty if it has expired. */
    Optional<TimerRequest> read(long position) {
        return entryAt(position).flatMap(entry -> readAt(entry.getPos(), entry.getSize()));
    }

    Optional<TimerRequest> readAt(long logOffset, int bytes) {
        return Optional.ofNullable(store.lookMessageByOffset(logOffset, bytes)).map(TimerQueue::requestFor);
    }

    private static TimerRequest requestFor(MessageExt message) {
        return new TimerRequest(
                message.getCommitLogOffset(),
                message.getStoreSize(),
                Long.parseLong(message.getProperties().getOrDefault(TimerMessageStore.TIMER_OUT_MS, "0")),
                System.currentTimeMillis(),
                TimerMessageStore.MAGIC_DEFAULT,
                message);
    }

    private Optional<CqUnit> entryAt(long position) {
        return queue().filter(
                        queue -> position >= queue.getMinOffsetInQueue() && position < queue.getMaxOffsetInQueue())
                .map(queue -> queue.get(position));
    }

    /** A repair can replace the queue. */
    private Optional<ConsumeQueueInterface> queue() {
        return Optional.ofNullable(store.getConsumeQueue(TimerMessageStore.TIMER_TOPIC, 0));
    }
}
