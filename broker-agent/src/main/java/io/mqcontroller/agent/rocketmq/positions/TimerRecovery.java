package io.mqcontroller.agent.rocketmq.positions;

import io.mqcontroller.agent.rocketmq.positions.TimerFiles.Entry;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.timer.TimerLog;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;

/**
 * Compares the timer log with the timer's queue, truncates it where they diverge, and builds the wheel and the metrics from the rest.
 * They diverge at a pending message that has no entry, a second entry or a wrong one. Delivered messages need no entry. An entry that was
 * not known to be synced stays only if all its fields were compared with its message.
 */
final class TimerRecovery {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** After a truncation, another message can have an entry's offset. Reading all messages to find out would take too long. */
    private static final long VERIFIED_TAIL_BYTES = 10_000L * TimerLog.UNIT_SIZE;

    private final TimerMessageStore timer;
    private final TimerQueue queue;
    private final TimerFiles files;
    private final BiConsumer<Entry, TimerRequest> verifiedEntries;
    private final long queueEnd;
    private final long lastLogOffset;
    private final long expiredBefore;
    private final long deliveredBeforeMs;

    private final WheelDraft wheel;
    private final MetricsDraft metrics;
    private final long masterPosition;
    private final long trustedUntil;
    private final long verifiedFrom;
    private long position;

    /** The commit log offsets of the queue's entries from {@link #blockPosition} on. */
    private long[] block = new long[0];

    private long blockPosition;

    /** @param verifiedEntries is given each of the last entries that stays, with its message */
    TimerRecovery(
            TimerMessageStore timer,
            TimerQueue queue,
            TimerFiles files,
            BiConsumer<Entry, TimerRequest> verifiedEntries,
            long trustedUntil) {
        this.timer = timer;
        this.queue = queue;
        this.files = files;
        this.verifiedEntries = verifiedEntries;
        this.trustedUntil = trustedUntil;
        metrics = new MetricsDraft(timer, queue);
        masterPosition = timer.getTimerCheckpoint().getMasterTimerQueueOffset();
        wheel = new WheelDraft(files, timer.getTimerWheel());
        verifiedFrom = files.end() - VERIFIED_TAIL_BYTES;
        position = queue.begin();
        queueEnd = queue.end();
        lastLogOffset = queue.logOffsetAt(queueEnd - 1);
        expiredBefore = queue.store().getMinPhyOffset();
        deliveredBeforeMs = timer.getTimerCheckpoint().getLastReadTimeMs();
    }

    /** Returns the position in the queue from which messages must be scheduled. */
    long run(LongConsumer unchecked) {
        long end = linkAccepted(unchecked);
        unchecked.accept(0);
        wheel.replaceWheel();
        metrics.replaceMetrics();
        if (end < files.end()) {
            LOG.warn(
                    "agent: the timer log diverges from its queue at position {}, and is rebuilt from there", position);
        }
        files.truncate(end);
        return position;
    }

    /** Returns where the accepted entries end. */
    private long linkAccepted(LongConsumer unchecked) {
        long end = files.begin();
        for (List<Entry> entries = files.from(end); !entries.isEmpty(); entries = files.from(end)) {
            unchecked.accept(files.end() - end);
            for (Entry entry : entries) {
                if (!accept(entry)) {
                    return end;
                }
                wheel.link(entry);
                end = entry.offset() + TimerLog.UNIT_SIZE;
            }
        }
        return end;
    }

    private long logOffsetAtPosition() {
        if (position - blockPosition >= block.length) {
            block = queue.logOffsetsFrom(position);
            blockPosition = position;
        }
        return block[(int) (position - blockPosition)];
    }

    private boolean accept(Entry entry) {
        if (entry.logOffset() < expiredBefore) {
            return entry.messageBytes() > 0;
        }
        boolean verified = entry.offset() >= verifiedFrom;
        if (!verified && entry.offset() >= trustedUntil) {
            return false;
        }
        boolean pending = entry.dueMs() >= deliveredBeforeMs;
        if (entry.logOffset() > lastLogOffset
                || !skipDelivered(entry.logOffset())
                || (pending && !wheel.continuesChain(entry))) {
            return false;
        }
        if (logOffsetAtPosition() != entry.logOffset()) {
            return !pending && !verified;
        }
        if (verified) {
            Optional<TimerRequest> message = queue.read(position).filter(stored -> describes(entry, stored));
            if (message.isEmpty()) {
                return false;
            }
            verifiedEntries.accept(entry, message.get());
        }
        // The entries beyond the checkpoint are removed, and counted when they are scheduled again.
        if (pending && position < masterPosition) {
            metrics.add(entry, files.weightOf(entry));
        }
        position++;
        return true;
    }

    /** Returns false at a pending message. A master delivers an overdue message without an entry. */
    private boolean skipDelivered(long untilLogOffset) {
        while (position < queueEnd && logOffsetAtPosition() < untilLogOffset) {
            if (queue.read(position)
                    .filter(message -> message.getDelayTime() >= deliveredBeforeMs)
                    .isPresent()) {
                return false;
            }
            position++;
        }
        return true;
    }

    /** A message that is due in the far future has an earlier entry, at which the master stores it again. */
    private boolean describes(Entry entry, TimerRequest message) {
        return entry.messageBytes() == message.getSizePy()
                && entry.dueMs() <= message.getDelayTime()
                && entry.flags() == TimerFiles.flagsOf(message, entry.dueMs())
                && entry.topicHash() == timer.hashTopicForMetrics(TimerFiles.topicOf(message));
    }
}
