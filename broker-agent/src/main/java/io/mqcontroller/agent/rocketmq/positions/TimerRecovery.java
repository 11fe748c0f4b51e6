package io.mqcontroller.agent.rocketmq.positions;

import io.mqcontroller.agent.rocketmq.positions.TimerFiles.Entry;
import java.util.List;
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

    private final WheelDraft wheel;
    private final long verifiedFrom;
    private long position;

    /** The commit log offsets of the queue's entries from {@link #blockPosition} on. */
    private long[] block = new long[0];

    private long blockPosition;

    TimerRecovery(TimerMessageStore timer, TimerQueue queue, TimerFiles files) {
        this.timer = timer;
        this.queue = queue;
        this.files = files;
        slots = TimerSlots.of(timer);
        wheel = new WheelDraft(files, timer.getTimerWheel());
        verifiedFrom = files.end() - VERIFIED_TAIL_BYTES;
        position = queue.begin();
        queueEnd = queue.end();
        lastLogOffset = queue.logOffsetAt(queueEnd - 1);
        expiredBefore = queue.store().getMinPhyOffset();
        deliveredBeforeMs = timer.getTimerCheckpoint().getLastReadTimeMs();
    }

    /** Returns the position in the queue from which messages must be scheduled. */
    long run() {
        long end = linkAccepted();
        wheel.replaceWheel();
        if (end < files.end()) {
            LOG.warn(
                    "agent: the timer log diverges from its queue at position {}, and is rebuilt from there", position);
        }
        files.truncate(end);
        return position;
    }

    /** Returns where the accepted entries end. */
    private long linkAccepted() {
        long end = files.begin();
        for (List<Entry> entries = files.from(end); !entries.isEmpty(); entries = files.from(end)) {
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
        boolean pending = entry.dueMs() >= deliveredBeforeMs;
        if (entry.logOffset() > lastLogOffset
                || !skipDelivered(entry.logOffset())
                || (pending && !wheel.continuesChain(entry))) {
            return false;
        }
        if (logOffsetAtPosition() != entry.logOffset()) {
            return !pending;
        }
        if (entry.offset() >= verifiedFrom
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
        while (position < queueEnd && logOffsetAtPosition() < untilLogOffset) {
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
