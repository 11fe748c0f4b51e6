package io.mqcontroller.agent.rocketmq.positions;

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

    /** The offset of this entry's message in the commit log, or {@link #NO_ENTRY}. */
    long logOffsetAt(long position) {
        return entryAt(position).map(CqUnit::getPos).orElse(NO_ENTRY);
    }

    int messageBytesAt(long position) {
        return entryAt(position).map(CqUnit::getSize).orElse(0);
    }

    /** The commit log offsets of some entries from this position on; at least for that one. */
    long[] logOffsetsFrom(long position) {
        ReferredIterator<CqUnit> entries =
                queueWith(position).map(queue -> queue.iterateFrom(position)).orElse(null);
        if (entries == null) {
            return new long[] {NO_ENTRY};
        }
        try {
            LongStream.Builder offsets = LongStream.builder();
            int count = 0;
            for (; count < BLOCK_ENTRIES && entries.hasNext(); count++) {
                offsets.add(entries.next().getPos());
            }
            return count == 0 ? new long[] {NO_ENTRY} : offsets.build().toArray();
        } finally {
            entries.release();
        }
    }

    /** Reads the message from the commit log; empty if it has expired. */
    Optional<TimerRequest> read(long position) {
        return entryAt(position).flatMap(entry -> readAt(entry.getPos(), entry.getSize()));
    }

    Optional<TimerRequest> readAt(long logOffset, int bytes) {
        return Optional.ofNullable(store.lookMessageByOffset(logOffset, bytes)).map(TimerQueue::requestFor);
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

    private Optional<CqUnit> entryAt(long position) {
        return queueWith(position).map(queue -> queue.get(position));
    }

    private Optional<ConsumeQueueInterface> queueWith(long position) {
        return queue().filter(
                        queue -> position >= queue.getMinOffsetInQueue() && position < queue.getMaxOffsetInQueue());
    }

    /** A repair can replace the queue. */
    private Optional<ConsumeQueueInterface> queue() {
        return Optional.ofNullable(store.getConsumeQueue(TimerMessageStore.TIMER_TOPIC, 0));
    }
}
