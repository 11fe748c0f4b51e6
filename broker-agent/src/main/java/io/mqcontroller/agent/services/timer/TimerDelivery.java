package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.compat.Feature;
import io.mqcontroller.agent.compat.PollingInternals;
import io.mqcontroller.agent.compat.ServiceInternals;
import io.mqcontroller.agent.jobs.Activity;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.services.timer.TimerFiles.Entry;
import java.time.Instant;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the slots of a master's timer wheel by its present clock. RocketMQ's read time never moves back, so after any clock that was
 * ahead it delivers every message early, until the time of day has caught up.
 */
@NullMarked
final class TimerDelivery extends TimerMessageStore.TimerDequeueGetService {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    /** A forgotten message is only repeated. */
    private static final int MAX_RELEASED = 100_000;

    private final TimerMessageStore timer;
    private final TimerQueue queue;
    private final TimerFiles files;
    private final TimerSlots slots;
    private final LongSupplier clock;
    private final Consumer<String> drops;
    private final Activity activity;
    private final LongSupplier restMs;
    private final DeliveredMarks marks = new DeliveredMarks();
    private final MisdatedSlots misdated;

    /** Held while a slot is read, which ends by moving the read time on. */
    private final Lock delivering = new ReentrantLock(true);

    /** The log positions of the misdated messages that were delivered before their slots. For this thread only. */
    private final Set<Long> released = Collections.newSetFromMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, Boolean> eldest) {
            return size() > MAX_RELEASED;
        }
    });

    /** The deleted messages up to this log position and this slot were reported before their slots were read. */
    private volatile Reported reported = new Reported(-1, 0);

    private record Reported(long logPosition, long slotMs) {}

    private volatile boolean truncated;
    private volatile int largestDueBytes;
    private long releasedAtMs;

    /**
     * @param clock the time of day
     * @param activity is woken when the write time has moved
     * @param restMs how long the thread may rest
     */
    TimerDelivery(
            TimerMessageStore timer,
            LongSupplier clock,
            Consumer<String> drops,
            Activity activity,
            LongSupplier restMs) {
        timer.super();
        this.activity = activity;
        this.restMs = restMs;
        this.timer = timer;
        this.clock = clock;
        this.drops = drops;
        queue = new TimerQueue(timer.getMessageStore());
        files = new TimerFiles(timer);
        slots = TimerSlots.of(timer);
        misdated = new MisdatedSlots(slots.precisionMs());
        releasedAtMs = Clock.monotonicMs();
        ServiceInternals.replaceDueQueue(timer, new DueEntries());
        if (Feature.RESTING_SERVICES.isAvailable()) {
            PollingInternals.replaceReadQueue(timer, new RestingQueue<>());
        }
    }

    int largestDueBytes() {
        return largestDueBytes;
    }

    /** Notes that the deletion of this message is reported, and returns whether that is new. For one thread, in the order of the log. */
    boolean markReported(Entry entry) {
        Reported before = reported;
        reported = new Reported(
                Math.max(before.logPosition(), entry.logPosition()), Math.max(before.slotMs(), entry.dueMs()));
        return entry.logPosition() > before.logPosition();
    }

    private boolean isReported(TimerRequest entry) {
        Reported now = reported;
        return entry.getOffsetPy() <= now.logPosition() && entry.getDelayTime() <= now.slotMs();
    }

    /** To be called for each message that is scheduled, also on a slave. */
    void onMessage(TimerRequest message) {
        misdated.onMessage(message, clock.getAsLong(), Clock.monotonicMs());
    }

    /** Notes that the messages before this offset of the timer's queue are delivered, as far as their slots lie before this time. */
    void onProgress(long queueOffset, long readMs) {
        long logEnd = queue.store().getCommitLog().getMappedFileQueue().getMaxWrotePosition();
        long lastMessage =
                Math.max(queue.logPositionAt(queueOffset - 1), queue.store().getMinPhyOffset() - 1);
        marks.add(lastMessage, readMs, logEnd);
    }

    /** Other messages will get the positions from the log's end on. */
    void onTruncation() {
        marks.onTruncation(queue.store().getCommitLog().getMappedFileQueue().getMaxWrotePosition());
        truncated = true;
    }

    /**
     * Sets the write time by the clock, and moves the read time back to it if necessary. For the thread that schedules. Returns false if
     * nothing may be scheduled yet: no slot behind the read time is ever read.
     *
     * @param asMaster runs a task unless the broker has lost its role, and tells which
     */
    boolean followClock(Predicate<Runnable> asMaster) {
        long nowMs = slots.floor(clock.getAsLong());
        if (nowMs >= Math.max(ServiceInternals.writeTimeMs(timer), timer.getCurrReadTimeMs())) {
            ServiceInternals.setWriteTime(timer, nowMs);
            return true;
        }
        if (isImplausible(nowMs) || !delivering.tryLock()) {
            return false;
        }
        try {
            long readMs = timer.getCurrReadTimeMs();
            onProgress(timer.getCommitQueueOffset(), readMs);
            if (!asMaster.test(() -> moveBackTo(nowMs))) {
                return false;
            }
            if (readMs > nowMs + MisdatedSlots.TOLERANCE_MS) {
                LOG.warn(
                        "agent: the timer moves back by {} s, because a master's clock was ahead of this one",
                        (readMs - nowMs) / 1_000);
                noteMisdatedFrom(readMs);
            }
            return true;
        } finally {
            delivering.unlock();
        }
    }

    /** The slots of such a time would overwrite those of pending messages. */
    private boolean isImplausible(long nowMs) {
        return nowMs < timer.getCurrReadTimeMs() - files.spanMs()
                && nowMs < queue.store().getEarliestMessageTime();
    }

    private void moveBackTo(long nowMs) {
        ServiceInternals.setWriteTime(timer, nowMs);
        // RocketMQ's periodic checkpoint can come between the two calls.
        while (timer.getCurrReadTimeMs() > nowMs) {
            timer.getTimerCheckpoint().setLastReadTimeMs(nowMs);
            timer.syncLastReadTimeMs();
        }
    }

    private void noteMisdatedFrom(long readMs) {
        long monotonicMs = Clock.monotonicMs();
        for (long slotMs = readMs; slotMs < readMs + slots.windowMs(); slotMs += slots.precisionMs()) {
            if (timer.getTimerWheel().getSlot(slotMs).lastPos >= 0) {
                misdated.add(slotMs, readMs, monotonicMs);
            }
        }
    }

    @Override
    public void run() {
        long startMs =
                Clock.monotonicMs() + queue.store().getMessageStoreConfig().getDisappearTimeAfterStart();
        while (!isStopped()) {
            boolean delivered = Clock.monotonicMs() >= startMs && deliverSome();
            if (!delivered && !activity.rest(this::hasPassedSlot, restMs.getAsLong())) {
                waitForRunning(Math.max(1, slots.precisionMs() / 10));
            }
        }
    }

    private boolean hasPassedSlot() {
        return isDelivering() && timer.getCurrReadTimeMs() < ServiceInternals.writeTimeMs(timer);
    }

    @Override
    public void wakeup() {
        activity.note();
        super.wakeup();
    }

    /** Returns whether it may have more to do. */
    private boolean deliverSome() {
        delivering.lock();
        try {
            if (truncated) {
                truncated = false;
                released.clear();
            }
            long readMs = timer.getCurrReadTimeMs();
            misdated.forgetBefore(readMs);
            if (isDelivering() && Clock.monotonicMs() - releasedAtMs >= slots.precisionMs()) {
                misdated.due(clock.getAsLong(), Clock.monotonicMs()).forEach(this::release);
                releasedAtMs = Clock.monotonicMs();
            }
            // On a slave the call takes the master's read time over.
            if ((timer.isShouldRunningDequeue() && readMs >= slots.floor(clock.getAsLong())) || timer.dequeue() < 0) {
                return false;
            }
            if (timer.getCurrReadTimeMs() > readMs && files.lacksEntriesOf(readMs) && !marks.covers(0, readMs)) {
                drops.accept("the files of timed messages for " + Instant.ofEpochMilli(readMs) + " were deleted");
            }
            return true;
        } catch (Exception | Error e) {
            // Also the error with which a write ends when the role is lost.
            LOG.warn("agent: timed messages could not be delivered; retrying", e);
            return false;
        } finally {
            delivering.unlock();
        }
    }

    private boolean isDelivering() {
        return timer.isShouldRunningDequeue()
                && !queue.store().getMessageStoreConfig().isTimerStopDequeue();
    }

    private void release(MisdatedSlots.Slot slot) {
        List<Entry> entries = files.entriesAt(slot.timeMs());
        // Only RocketMQ's own reading of the slot knows which message a recall means.
        if (entries.stream().noneMatch(Entry::recalls)) {
            Collections.reverse(entries);
            for (Entry entry : entries) {
                if (!isDelivering()) {
                    return;
                }
                if (!entry.rolls() && !wasDelivered(entry.logPosition(), entry.dueMs())) {
                    queue.readAt(entry.logPosition(), entry.messageBytes())
                            .filter(message -> slot.releases(message, clock.getAsLong()))
                            .ifPresent(this::deliver);
                }
            }
        }
        misdated.forget(slot);
    }

    private void deliver(TimerRequest message) {
        try {
            if (timer.doPut(timer.convert(message.getMsg(), clock.getAsLong(), false), false)
                    == TimerMessageStore.PUT_OK) {
                released.add(message.getOffsetPy());
                timer.addMetric(message.getMsg(), -1);
            }
        } catch (Exception e) {
            LOG.warn("agent: a misdated timed message waits for its slot", e);
        }
    }

    private boolean wasDelivered(long logPosition, long slotMs) {
        return marks.covers(logPosition, slotMs) || released.contains(logPosition);
    }

    /** Sees each entry of a slot before RocketMQ reads its message. */
    @SuppressWarnings("serial")
    private final class DueEntries extends RestingQueue<List<TimerRequest>> {
        @Override
        public void put(List<TimerRequest> entries) throws InterruptedException {
            long logBegin = queue.store().getMinPhyOffset();
            for (Iterator<TimerRequest> each = entries.iterator(); each.hasNext(); ) {
                TimerRequest entry = each.next();
                boolean delivers = !timer.needRoll(entry.getMagic()) && !timer.needDelete(entry.getMagic());
                // A former master may have passed a roll's slot without rolling.
                if (delivers && wasDelivered(entry.getOffsetPy(), entry.getDelayTime())) {
                    each.remove();
                    entry.idempotentRelease();
                } else if (entry.getOffsetPy() < logBegin
                        && !timer.needDelete(entry.getMagic())
                        && !isReported(entry)
                        && !marks.covers(entry.getOffsetPy(), entry.getDelayTime())) {
                    drops.accept("the file of the timed message at offset " + entry.getOffsetPy() + " was deleted");
                }
                largestDueBytes = Math.max(largestDueBytes, entry.getSizePy());
            }
            super.put(entries);
        }
    }
}
