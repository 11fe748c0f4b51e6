package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.services.timer.TimerFiles.Entry;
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

    /** After a truncation, another message can have an entry's log position. Reading all messages to find out would take too long. */
    private static final long VERIFIED_TAIL_BYTES = 10_000L * TimerLog.UNIT_SIZE;

    private final TimerMessageStore timer;
    private final TimerQueue queue;
    private final TimerFiles files;
    private final BiConsumer<Entry, TimerRequest> verifiedEntries;
    private final long queueEnd;
    private final long lastLogPosition;
    private final long expiredBefore;
    private final long deliveredBeforeMs;

    private final WheelDraft wheel;
    private final MetricsDraft metrics;
    private final long masterQueueOffset;
    private final long trustedUntil;
    private final long verifiedFrom;
    private long queueOffset;

    /** The log positions of the queue's entries from {@link #blockQueueOffset} on. */
    private long[] block = new long[0];

    private long blockQueueOffset;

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
        masterQueueOffset = timer.getTimerCheckpoint().getMasterTimerQueueOffset();
        wheel = new WheelDraft(files, timer.getTimerWheel());
        verifiedFrom = files.end() - VERIFIED_TAIL_BYTES;
        queueOffset = queue.begin();
        queueEnd = queue.end();
        lastLogPosition = queue.logPositionAt(queueEnd - 1);
        expiredBefore = queue.store().getMinPhyOffset();
        deliveredBeforeMs = timer.getTimerCheckpoint().getLastReadTimeMs();
    }

    /** Returns the queue offset from which messages must be scheduled. */
    long run(LongConsumer unchecked) {
        long end = linkAccepted(unchecked);
        unchecked.accept(0);
        wheel.replaceWheel();
        metrics.replaceMetrics();
        if (end < files.end()) {
            LOG.warn(
                    "agent: the timer log diverges from its queue at position {}, and is rebuilt from there",
                    queueOffset);
        }
        files.truncate(end);
        return queueOffset;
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
                end = entry.timerLogPosition() + TimerLog.UNIT_SIZE;
            }
        }
        return end;
    }

    private long nextLogPosition() {
        if (queueOffset - blockQueueOffset >= block.length) {
            block = queue.logPositionsFrom(queueOffset);
            blockQueueOffset = queueOffset;
        }
        return block[(int) (queueOffset - blockQueueOffset)];
    }

    private boolean accept(Entry entry) {
        if (entry.logPosition() < expiredBefore) {
            return entry.messageBytes() > 0;
        }
        boolean verified = entry.timerLogPosition() >= verifiedFrom;
        if (!verified && entry.timerLogPosition() >= trustedUntil) {
            return false;
        }
        boolean pending = entry.dueMs() >= deliveredBeforeMs;
        if (entry.logPosition() > lastLogPosition
                || !skipDelivered(entry.logPosition())
                || (pending && !wheel.continuesChain(entry))) {
            return false;
        }
        if (nextLogPosition() != entry.logPosition()) {
            return !pending && !verified;
        }
        if (verified) {
            Optional<TimerRequest> message = queue.read(queueOffset).filter(stored -> describes(entry, stored));
            if (message.isEmpty()) {
                return false;
            }
            verifiedEntries.accept(entry, message.get());
        }
        // The entries beyond the checkpoint are removed, and counted when they are scheduled again.
        if (pending && queueOffset < masterQueueOffset) {
            metrics.add(entry, files.weightOf(entry));
        }
        queueOffset++;
        return true;
    }

    /** Returns false at a pending message. A master delivers an overdue message without an entry. */
    private boolean skipDelivered(long untilLogPosition) {
        while (queueOffset < queueEnd && nextLogPosition() < untilLogPosition) {
            if (queue.read(queueOffset)
                    .filter(message -> message.getDelayTime() >= deliveredBeforeMs)
                    .isPresent()) {
                return false;
            }
            queueOffset++;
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
