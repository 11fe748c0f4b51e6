package io.mqcontroller.agent.services.timer;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.apache.rocketmq.store.queue.ReferredIterator;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;

/** Reads the consume queue that lists every timed message, from which the timer's files are derived. */
record TimerQueue(MessageStore store) {
    static final long NO_ENTRY = -1;

    private static final int BLOCK_ENTRIES = 1_024;

    private static final Pattern DUE_TIME = Pattern.compile("\\d{1,18}");

    long begin() {
        return queue().map(ConsumeQueueInterface::getMinOffsetInQueue).orElse(0L);
    }

    long end() {
        return queue().map(ConsumeQueueInterface::getMaxOffsetInQueue).orElse(0L);
    }

    /** The log position of this entry's message, or {@link #NO_ENTRY}. */
    long logPositionAt(long queueOffset) {
        return entryAt(queueOffset).map(CqUnit::getPos).orElse(NO_ENTRY);
    }

    int messageBytesAt(long queueOffset) {
        return entryAt(queueOffset).map(CqUnit::getSize).orElse(0);
    }

    /** The log positions of some entries from this queue offset on; at least for that one. */
    long[] logPositionsFrom(long queueOffset) {
        ReferredIterator<CqUnit> entries = queueWith(queueOffset)
                .map(queue -> queue.iterateFrom(queueOffset))
                .orElse(null);
        if (entries == null) {
            return new long[] {NO_ENTRY};
        }
        try {
            LongStream.Builder logPositions = LongStream.builder();
            int count = 0;
            for (; count < BLOCK_ENTRIES && entries.hasNext(); count++) {
                logPositions.add(entries.next().getPos());
            }
            return count == 0 ? new long[] {NO_ENTRY} : logPositions.build().toArray();
        } finally {
            entries.release();
        }
    }

    /** Reads the message from the commit log; empty if it has expired. */
    Optional<TimerRequest> read(long queueOffset) {
        return entryAt(queueOffset).flatMap(entry -> readAt(entry.getPos(), entry.getSize()));
    }

    Optional<TimerRequest> readAt(long logPosition, int bytes) {
        return Optional.ofNullable(store.lookMessageByOffset(logPosition, bytes))
                .map(TimerQueue::requestFor);
    }

    /** A client can send directly to the timer's topic. */
    static boolean hasDueTime(MessageExt message) {
        return DUE_TIME.matcher(Objects.requireNonNullElse(message.getProperty(TimerMessageStore.TIMER_OUT_MS), ""))
                .matches();
    }

    private static TimerRequest requestFor(MessageExt message) {
        return new TimerRequest(
                message.getCommitLogOffset(),
                message.getStoreSize(),
                hasDueTime(message) ? Long.parseLong(message.getProperty(TimerMessageStore.TIMER_OUT_MS)) : 0,
                System.currentTimeMillis(),
                TimerMessageStore.MAGIC_DEFAULT,
                message);
    }

    private Optional<CqUnit> entryAt(long queueOffset) {
        return queueWith(queueOffset).map(queue -> queue.get(queueOffset));
    }

    private Optional<ConsumeQueueInterface> queueWith(long queueOffset) {
        return queue().filter(queue ->
                queueOffset >= queue.getMinOffsetInQueue() && queueOffset < queue.getMaxOffsetInQueue());
    }

    /** A repair can replace the queue. */
    private Optional<ConsumeQueueInterface> queue() {
        return Optional.ofNullable(store.getConsumeQueue(TimerMessageStore.TIMER_TOPIC, 0));
    }
}
