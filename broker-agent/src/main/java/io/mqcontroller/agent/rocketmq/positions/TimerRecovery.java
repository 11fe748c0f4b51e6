package io.mqcontroller.agent.rocketmq.positions;

import io.mqcontroller.agent.rocketmq.positions.TimerFiles.Entry;
import java.util.Optional;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.timer.TimerLog;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;

/**
 * Compares the timer log with the timer's queue, truncates it where they diverge, and builds the wheel from the rest. They diverge at a
 * pending message that has no entry, a second entry or a wrong one. Delivered messages need no entry.
 */
final class TimerRecovery {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** After a truncation, another message can have an entry's offset. Reading all messages to find out would take too long. */
    private static final long VERIFIED_TAIL_BYTES = 10_000L * TimerLog.UNIT_SIZE;

    private final TimerMessageStore timer;
    private final TimerQueue queue;
    private final TimerFiles files;
    private final TimerSlots slots;
    private final long queueEnd;
    private final long lastLogOffset;
    private final long expiredBefore;
    private final long deliveredBeforeMs;

    private long position;

    TimerRecovery(TimerMessageStore timer, TimerQueue queue, TimerFiles files) {
        this.timer = timer;
        this.queue = queue;
        this.files = files;
        slots = TimerSlots.of(timer);
        position = queue.begin();
        queueEnd = queue.end();
        lastLogOffset = queue.logOffsetAt(queueEnd - 1);
        expiredBefore = queue.store().getMinPhyOffset();
        deliveredBeforeMs = timer.getTimerCheckpoint().getLastReadTimeMs();
    }

    /** Returns the position in the queue from which messages must be scheduled. */
    long run() {
        files.clearWheel();
        long end = files.begin();
        for (Optional<Entry> next = files.from(end); next.isPresent() && accept(next.get()); next = files.from(end)) {
            files.link(next.get());
            end = next.get().offset() + TimerLog.UNIT_SIZE;
        }
        if (end < files.end()) {
            LOG.warn(
                    "agent: the timer log diverges from its queue at position {}, and is rebuilt from there", position);
        }
        files.truncate(end);
        return position;
    }

    private boolean accept(Entry entry) {
        if (entry.logOffset() < expiredBefore) {
            return entry.messageBytes() > 0;
        }
        boolean pending = entry.dueMs() >= deliveredBeforeMs;
        if (entry.logOffset() > lastLogOffset
                || !skipDelivered(entry.logOffset())
                || (pending && !files.continuesChain(entry))) {
            return false;
        }
        if (queue.logOffsetAt(position) != entry.logOffset()) {
            return !pending;
        }
        if (files.end() - entry.offset() <= VERIFIED_TAIL_BYTES
                && queue.read(position)
                        .filter(message -> describes(entry, message))
                        .isEmpty()) {
            return false;
        }
        position++;
        return true;
    }

    /** Returns false at a pending message. A master delivers an overdue message without an entry. */
    private boolean skipDelivered(long untilLogOffset) {
        while (position < queueEnd && queue.logOffsetAt(position) < untilLogOffset) {
            if (queue.read(position)
                    .filter(message -> slots.slotOf(message) >= deliveredBeforeMs)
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
                && (timer.needRoll(entry.flags()) || entry.dueMs() == message.getDelayTime());
    }
}
