package io.mqcontroller.agent.services.timer;

import io.mqcontroller.agent.compat.QueueGrowth;
import io.mqcontroller.agent.compat.ServiceInternals;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.jobs.Activity;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.metadata.offsets.TimerLookahead;
import io.mqcontroller.agent.runtime.Clock;
import io.mqcontroller.agent.services.progress.Pending;
import io.mqcontroller.agent.services.progress.Pending.Oldest;
import io.mqcontroller.agent.services.timer.TimerFiles.Entry;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerLog;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;

/**
 * Keeps a slave's timer wheel at exactly the master's offset in the timer's queue, so that a promotion neither skips nor repeats a
 * message. RocketMQ moves that offset back without removing entries, and ignores truncations. On a master, RocketMQ's threads
 * schedule. Both use the same {@link TimerSlots}.
 */
public final class TimerScheduler {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long IDLE_MS = 100;
    private static final long NEEDED_FROM_PERIOD_MS = 250;
    private static final int BATCH = 256;

    /** A new master delivers no timed message until it has scheduled its backlog. */
    private static final long MAX_BACKLOG = 100_000;

    private final TimerMessageStore timer;
    private final TimerCheckpoint checkpoint;
    private final TimerQueue queue;
    private final TimerFiles files;
    private final TimerSlots slots;
    private final MissedRolls missedRolls;
    private final PendingCursor pending;

    /** Stays at the messages that are too long overdue for {@link #pending}. */
    private final PendingCursor undelivered;

    private final AtomicLong deleted = new AtomicLong();
    private final LongConsumer unchecked;

    /** The missed rolls that this master has yet to make up for. */
    private final Queue<Entry> rollsToMake = new ConcurrentLinkedQueue<>();

    /** Of all three threads. */
    private final Activity activity = new Activity();

    private final Reader reader;
    private final Writer writer;
    private final TimerDelivery delivery;
    private final LongSupplier clock;
    private final Consumer<String> drops;

    /** Each thread holds its lock for one round of work on mapped files. This one comes first, because the reader waits for the writer. */
    private final ReentrantLock reading = new ReentrantLock(true);

    private final Lock writing = new ReentrantLock(true);

    /** Guards the changes between following, {@link #promoted} and {@link #leading}. */
    private final Object role = new Object();

    /** Whether this broker is master, but has not reached the queue offset of the last master yet. */
    private volatile boolean promoted;

    private volatile boolean leading;

    /** Whether the writer has to run. It outlasts {@link #leading} until the reader has stopped. */
    private volatile boolean pipelined;

    /**
     * The master's checkpoint while this log lacks what that covers. Scheduling up to it saves reading each message from the disk after a
     * long copy. It is never stored, and a promotion returns to the slave's own checkpoint.
     */
    private volatile Optional<TimerCheckpoint> ahead = Optional.empty();

    private volatile long lastOwnCheckpoint;

    /** What the queue looked like after the last move. A repair of the queue changes them. */
    private long knownBegin;

    private long knownLogPosition;

    private volatile Oldest firstPending = new Oldest(Pending.timed(0, 0), Pending.NONE);
    private volatile boolean hasUndelivered = true;
    private long neededFromNanos = System.nanoTime();

    private Checkpoint seen = new Checkpoint(0, 0);

    private record Checkpoint(long queueOffset, long readMs) {
        /** A slave takes its master's values under the same monitor. */
        static Checkpoint of(TimerMessageStore timer) {
            synchronized (timer) {
                TimerCheckpoint live = timer.getTimerCheckpoint();
                return new Checkpoint(live.getMasterTimerQueueOffset(), live.getLastReadTimeMs());
            }
        }
    }

    private TimerScheduler(
            TimerMessageStore timer, LongConsumer unchecked, Consumer<String> drops, LongSupplier clock) {
        this.drops = drops;
        this.clock = clock;
        this.unchecked = unchecked;
        this.timer = timer;
        checkpoint = timer.getTimerCheckpoint();
        queue = new TimerQueue(timer.getMessageStore());
        files = new TimerFiles(timer);
        slots = TimerSlots.of(timer);
        missedRolls = new MissedRolls(queue, files, slots);
        pending = new PendingCursor(files);
        undelivered = new PendingCursor(files);
        reader = new Reader(timer);
        writer = new Writer(timer);
        delivery = new TimerDelivery(timer, clock, drops, activity, this::restMs);
    }

    /** Lets a timer that is not loaded yet read its last message, whatever its size. */
    public static void prepare(TimerMessageStore timer) {
        TimerBuffers.addTo(timer, new TimerFiles(timer)::lastMessageBytes);
    }

    /**
     * Checks the files of a timer that is loaded and not started.
     *
     * @param unchecked is told how many bytes of the timer log a check has yet to read
     * @param drops is told of messages that will never be delivered
     * @param clock the time of day
     */
    public static TimerScheduler addTo(
            TimerMessageStore timer, LongConsumer unchecked, Consumer<String> drops, LongSupplier clock) {
        TimerScheduler scheduler = new TimerScheduler(timer, unchecked, drops, clock);
        TimerBuffers.addTo(timer, scheduler::nextReadBytes);
        timer.setDequeueGetService(scheduler.delivery);
        timer.setEnqueueGetService(scheduler.reader);
        timer.setEnqueuePutService(scheduler.writer);
        timer.setDequeueWarmService(new NoWarming(timer));
        QueueGrowth.announce(timer.getMessageStore(), TimerMessageStore.TIMER_TOPIC, 0, scheduler.activity);
        if (scheduler.checkpoint instanceof SyncedCheckpoint synced) {
            scheduler.recover(synced.storedTimerLogEnd());
            synced.limitBy(scheduler::keepMissedRolls);
        } else {
            scheduler.recover(Long.MAX_VALUE);
        }
        return scheduler;
    }

    /** A master with timed messages watches the clock, which may jump past their slots. */
    private long restMs() {
        return leading && hasUndelivered ? Math.max(1, timer.getPrecisionMs() / 10) : Activity.CHECK_MS;
    }

    private int nextReadBytes() {
        return reading.isHeldByCurrentThread()
                ? queue.messageBytesAt(timer.getQueueOffset())
                : delivery.largestDueBytes();
    }

    /**
     * To be called when the whole log is dispatched, and before the first write. Does not wait for the backlog: the delivery begins when
     * that is scheduled.
     */
    public void lead() {
        synchronized (role) {
            if (!leading) {
                ahead = Optional.empty();
                checkpoint.setMasterTimerQueueOffset(target());
                promoted = true;
            }
        }
        reader.wakeup();
    }

    /** Returns whether the delivery has begun. */
    private boolean leadIfCaughtUp() {
        synchronized (role) {
            long readMs = checkpoint.getLastReadTimeMs();
            if (!promoted || timer.getQueueOffset() != target() || missedRolls.checkedUntilMs() < slots.floor(readMs)) {
                return false;
            }
            rollsToMake.clear();
            rollsToMake.addAll(missedRolls.at(readMs));
            startDelivery(timer);
            promoted = false;
            pipelined = true;
            leading = true;
        }
        writer.wakeup();
        return true;
    }

    public static void startDelivery(TimerMessageStore timer) {
        // Nothing may get into a slot that the last master has read. The writer takes the time from there to this
        // clock.
        timer.syncLastReadTimeMs();
        ServiceInternals.setWriteTime(timer, timer.getCurrReadTimeMs());
        timer.setShouldRunningDequeue(true);
    }

    /** Records no more progress from now on. Does not block. */
    public void follow() {
        synchronized (role) {
            promoted = false;
            if (leading) {
                stopDelivery(timer);
                lastOwnCheckpoint = checkpoint.getMasterTimerQueueOffset();
                missedRolls.continueAt(settledUntilMs());
                leading = false;
            }
        }
    }

    public static void stopDelivery(TimerMessageStore timer) {
        timer.prepareTimerCheckPoint();
        timer.setShouldRunningDequeue(false);
    }

    /** To be called before the log grows again. */
    public void onTruncation() {
        exclusively(() -> {
            if (!leading) {
                leavePipeline();
                delivery.onTruncation();
                if (queue.end() < timer.getQueueOffset()) {
                    checkpoint.setMasterTimerQueueOffset(Math.min(checkpoint.getMasterTimerQueueOffset(), queue.end()));
                    rewind(queue.end());
                }
                seen = Checkpoint.of(timer);
            }
        });
    }

    /** No pending message lies before these in the commit log. Does not block. */
    public Oldest firstPending() {
        return firstPending;
    }

    /** Returns how many overdue messages have lost their files since the last call. Does not block. */
    public long takeDeleted() {
        return deleted.getAndSet(0);
    }

    /** Reads the stages in the order in which a message passes them, so that it misses none that moves on meanwhile. */
    private void findNeededFrom() {
        long dispatched = StoreInternals.innermost(queue.store()).getReputFromOffset();
        long unscheduled = queue.logPositionAt(Math.max(queue.begin(), timer.getCommitQueueOffset()));
        long settledMs = settledUntilMs();
        // The slack leaves time to sync and to replicate a copy before its original is deleted.
        long passedMs = settledMs - slots.slackMs();
        long overdueMs = clock.getAsLong() - Oldest.MAX_OVERDUE_MS;
        long logBegin = queue.store().getMinPhyOffset();
        missedRolls.onReadTime(settledMs, passedByMasterMs(settledMs));
        Pending timely = Pending.timed(unscheduled == TimerQueue.NO_ENTRY ? dispatched : unscheduled, 0)
                .orEarlier(pending.moveTo(Math.max(passedMs, overdueMs), logBegin, entry -> {}))
                .orEarlier(missedRolls
                        .firstBefore(Long.MAX_VALUE)
                        .map(entry -> Pending.timed(entry.logPosition(), 0))
                        .orElse(Pending.NONE));
        Pending first = undelivered.moveTo(passedMs, logBegin, entry -> {
            // Others are reported when their slots are read, but a timer that is stuck may never do that.
            boolean overdue = entry.dueMs() >= settledMs && entry.dueMs() < overdueMs;
            if (leading && overdue && !entry.recalls() && delivery.markReported(entry)) {
                deleted.incrementAndGet();
            }
        });
        firstPending = new Oldest(timely, new Pending(first.logPosition(), "an overdue timed message", 0));
        hasUndelivered = !first.equals(Pending.NONE);
        neededFromNanos = System.nanoTime();
    }

    /** Reads the undelivered messages for a topic from the commit log, some of them twice. For any thread. */
    public void forEachPending(String topic, Consumer<MessageExt> visitor) {
        long passedMs = settledUntilMs() - slots.slackMs();
        long position = Math.max(undelivered.timerLogPosition(), files.begin());
        long queueEnd = queue.end();
        for (long next = Math.max(queue.begin(), timer.getCommitQueueOffset());
                next < queueEnd && !queue.store().isShutdown();
                next++) {
            queue.read(next)
                    .filter(message -> TimerFiles.topicOf(message).equals(topic))
                    .ifPresent(message -> visitor.accept(message.getMsg()));
        }
        int topicHash = timer.hashTopicForMetrics(topic);
        for (long end = files.end(); position < end && !queue.store().isShutdown(); ) {
            List<Entry> entries = files.from(position);
            entries.stream()
                    .filter(entry -> entry.topicHash() == topicHash && entry.dueMs() >= passedMs)
                    .flatMap(entry -> queue.readAt(entry.logPosition(), entry.messageBytes()).stream())
                    .forEach(message -> visitor.accept(message.getMsg()));
            position = entries.isEmpty() ? end : entries.getLast().timerLogPosition() + TimerLog.UNIT_SIZE;
        }
    }

    /** How many of the messages that the master has scheduled are missing here. Does not block. */
    public long unscheduled() {
        return leading ? 0 : masterQueueOffset() - timer.getQueueOffset();
    }

    public Optional<String> problem() {
        return unscheduled() > MAX_BACKLOG
                ? Optional.of("it is still scheduling the master's timed messages")
                : Optional.empty();
    }

    /** Returns whether it may have more to do. */
    private boolean moveToMaster() {
        leavePipeline();
        Checkpoint taken = Checkpoint.of(timer);
        // An older one may cover what a truncation has removed since.
        if (!taken.equals(seen)) {
            seen = taken;
            delivery.onProgress(Math.min(taken.queueOffset(), queue.end()), taken.readMs());
        }
        long last = timer.getQueueOffset() - 1;
        if (queue.begin() < knownBegin || (last >= queue.begin() && queue.logPositionAt(last) != knownLogPosition)) {
            recover(missedRolls
                    .firstBefore(Long.MAX_VALUE)
                    .map(Entry::timerLogPosition)
                    .orElse(Long.MAX_VALUE));
        }
        long target = target();
        if (target < timer.getQueueOffset()) {
            rewind(target);
        }
        ServiceInternals.setWriteTime(timer, clock.getAsLong());
        long from = Math.max(timer.getQueueOffset(), queue.begin());
        moveTo(from);
        long readMs = checkpoint.getLastReadTimeMs();
        long passedMs = passedByMasterMs(readMs);
        missedRolls.onReadTime(readMs, passedMs);
        for (long queueOffset = from; queueOffset < target && queueOffset - from < BATCH; queueOffset++) {
            Optional<TimerRequest> message = queue.read(queueOffset);
            // In the master's order, so that a backlog leaves few rolls and copies waiting for each other.
            if (message.isPresent()
                    && !missedRolls.checkUntil(
                            Math.min(passedMs, message.get().getMsg().getStoreTimestamp()))) {
                return true;
            }
            message.filter(stored -> slots.slotOf(stored) > files.horizonMs()).ifPresent(writer::schedule);
            moveTo(queueOffset + 1);
        }
        return from < target || !missedRolls.checkUntil(readMs);
    }

    /** Each entry with an earlier slot is delivered, rolled, or known to {@link MissedRolls}. */
    private long settledUntilMs() {
        long readMs = checkpoint.getLastReadTimeMs();
        return leading && rollsToMake.isEmpty() ? readMs : Math.min(readMs, missedRolls.checkedUntilMs());
    }

    /** Makes the next start find the missed rolls. It checks the last slots again, and reads all messages whose entries are not synced. */
    private void keepMissedRolls(TimerCheckpoint stored) {
        stored.setLastReadTimeMs(Math.min(stored.getLastReadTimeMs(), settledUntilMs()));
        missedRolls
                .firstBefore(stored.getLastReadTimeMs() - slots.slackMs())
                .ifPresent(entry -> stored.setLastTimerLogFlushPos(
                        Math.min(stored.getLastTimerLogFlushPos(), entry.timerLogPosition())));
    }

    private long target() {
        return Math.max(queue.begin(), Math.min(masterQueueOffset(), queue.end()));
    }

    private long masterQueueOffset() {
        return Math.max(
                checkpoint.getMasterTimerQueueOffset(),
                ahead.map(TimerCheckpoint::getMasterTimerQueueOffset).orElse(0L));
    }

    private long passedByMasterMs(long ownMs) {
        return Math.max(ownMs, ahead.map(TimerCheckpoint::getLastReadTimeMs).orElse(ownMs));
    }

    /** Discards what a former master has read or scheduled since its last checkpoint. */
    private void leavePipeline() {
        if (pipelined) {
            writing.lock();
            try {
                pipelined = false;
                ServiceInternals.discardUnscheduled(timer);
                rewind(Math.min(lastOwnCheckpoint, target()));
            } finally {
                writing.unlock();
            }
        }
    }

    private void recover(long trustedUntil) {
        long readMs = checkpoint.getLastReadTimeMs();
        missedRolls.forgetAfter(TimerQueue.NO_ENTRY);
        missedRolls.continueAt(readMs - slots.slackMs());
        moveTo(new TimerRecovery(timer, queue, files, this::onRecovered, trustedUntil).run(unchecked));
        pending.onTruncation();
        undelivered.onTruncation();
        // Before the next checkpoint, which would otherwise move back by these slots.
        for (long slotMs = missedRolls.checkedUntilMs(); slotMs <= readMs; slotMs += slots.precisionMs()) {
            missedRolls.checkUntil(slotMs);
        }
        findNeededFrom();
    }

    private void onRecovered(Entry entry, TimerRequest message) {
        missedRolls.onMessage(message);
        missedRolls.onEntry(entry, message);
        delivery.onMessage(message);
    }

    private boolean asMaster(Runnable task) {
        synchronized (role) {
            if (leading) {
                task.run();
            }
            return leading;
        }
    }

    private void rewind(long queueOffset) {
        long last = queue.logPositionAt(queueOffset - 1);
        files.unscheduleAfter(last);
        missedRolls.forgetAfter(last);
        pending.onTruncation();
        moveTo(queueOffset);
    }

    private void moveTo(long queueOffset) {
        ServiceInternals.setPosition(timer, queueOffset);
        knownBegin = queue.begin();
        knownLogPosition = queue.logPositionAt(queueOffset - 1);
    }

    private void exclusively(Runnable work) {
        reading.lock();
        try {
            work.run();
        } finally {
            reading.unlock();
        }
    }

    /** Ends immediately. RocketMQ's thread wakes 20 times a second, and does nothing. */
    private static final class NoWarming extends TimerMessageStore.TimerDequeueWarmService {
        NoWarming(TimerMessageStore owner) {
            owner.super();
        }

        @Override
        public void run() {}
    }

    /** Reads the queue. On a slave it also schedules. */
    private final class Reader extends TimerMessageStore.TimerEnqueueGetService implements TimerLookahead {
        Reader(TimerMessageStore owner) {
            owner.super();
        }

        @Override
        public void lookAhead(Optional<TimerCheckpoint> master) {
            synchronized (role) {
                ahead = master.filter(any -> !promoted && !leading);
            }
        }

        @Override
        public void run() {
            if (checkpoint instanceof SyncedCheckpoint synced) {
                synced.ignoreFlushesOf(Thread.currentThread());
            }
            while (!isStopped()) {
                if (!work() && !activity.rest(() -> promoted || queue.end() != timer.getQueueOffset(), restMs())) {
                    waitForRunning(Math.max(1, timer.getPrecisionMs() / 10));
                }
            }
        }

        @Override
        public void wakeup() {
            activity.note();
            super.wakeup();
        }

        private boolean work() {
            reading.lock();
            try {
                if (Clock.msSince(neededFromNanos) >= NEEDED_FROM_PERIOD_MS) {
                    findNeededFrom();
                }
                if (!leading) {
                    return moveToMaster() || leadIfCaughtUp();
                }
                // RocketMQ returns to its checkpoint when it notices the new role, so it must not have moved before.
                return queue.store().getMessageStoreConfig().getBrokerRole() != BrokerRole.SLAVE && readAsMaster();
            } catch (RuntimeException e) {
                LOG.warn("agent: timed messages could not be scheduled; retrying", e);
                return false;
            } finally {
                reading.unlock();
            }
        }

        private boolean readAsMaster() {
            long deleted = queue.begin() - timer.getQueueOffset();
            boolean read = timer.enqueue(0);
            long queueOffset = timer.getQueueOffset();
            if (deleted > 0 && queueOffset >= queue.begin()) {
                drops.accept("the files of " + deleted + " timed messages were deleted before these were scheduled");
            }
            // RocketMQ would try such a message forever.
            if (!read
                    && queue.read(queueOffset)
                            .filter(next -> !TimerQueue.hasDueTime(next.getMsg()))
                            .isPresent()) {
                drops.accept("the message at offset " + queue.logPositionAt(queueOffset)
                        + " in the timer's topic has no due time");
                ServiceInternals.skipEntry(timer);
                return true;
            }
            return read;
        }
    }

    /** Schedules or delivers what the reader of a master has read. */
    private final class Writer extends TimerMessageStore.TimerEnqueuePutService {
        Writer(TimerMessageStore owner) {
            owner.super();
        }

        @Override
        protected void fetchAndPutTimerRequest() throws Exception {
            if (scheduleSome()) {
                long untilNextSlotMs = ServiceInternals.writeTimeMs(timer) + slots.precisionMs() - clock.getAsLong();
                activity.rest(() -> queue.end() != timer.getCommitQueueOffset(), Math.min(untilNextSlotMs, restMs()));
            } else if (!activity.rest(() -> isStopped() || pipelined)) {
                waitForRunning(IDLE_MS);
            }
        }

        /** Returns false on a slave. RocketMQ waits up to 10 ms for a message. */
        private boolean scheduleSome() throws Exception {
            writing.lock();
            try {
                if (!pipelined) {
                    return false;
                }
                awaitClock();
                rollMissed();
                long writeMs = ServiceInternals.writeTimeMs(timer);
                super.fetchAndPutTimerRequest();
                announceSlotsSince(writeMs);
                return true;
            } finally {
                writing.unlock();
            }
        }

        @Override
        public void wakeup() {
            activity.note();
            super.wakeup();
        }

        private void awaitClock() {
            long writeMs = ServiceInternals.writeTimeMs(timer);
            Wait.despiteInterrupts(
                    () -> !leading || isStopped() || delivery.followClock(TimerScheduler.this::asMaster),
                    Wait.UNLIMITED);
            announceSlotsSince(writeMs);
        }

        private void announceSlotsSince(long earlierWriteMs) {
            if (ServiceInternals.writeTimeMs(timer) != earlierWriteMs) {
                activity.wake();
            }
        }

        private void rollMissed() throws Exception {
            if (rollsToMake.isEmpty()) {
                return;
            }
            // The last master may have stored copies that it had not scheduled yet.
            LongStream.range(timer.getCommitQueueOffset(), queue.end())
                    .takeWhile(queueOffset -> leading)
                    .forEach(queueOffset -> queue.read(queueOffset).ifPresent(missedRolls::onMessage));
            for (Entry entry = rollsToMake.peek(); entry != null && leading; entry = rollsToMake.peek()) {
                Optional<TimerRequest> message = queue.readAt(entry.logPosition(), entry.messageBytes());
                if (message.isPresent() && missedRolls.lacksCopyOf(message.get())) {
                    roll(message.get());
                    timer.addMetric(message.get().getMsg(), -1);
                }
                rollsToMake.remove();
            }
        }

        /** Returns when the copy is stored. */
        private void roll(TimerRequest message) throws Exception {
            MessageExtBrokerInner copy = timer.convert(message.getMsg(), ServiceInternals.writeTimeMs(timer), true);
            if (timer.doPut(copy, true) == TimerMessageStore.PUT_NEED_RETRY) {
                throw new IllegalStateException("a timed message could not be stored again; store.log has the cause");
            }
        }

        @Override
        protected void putMessageToTimerWheel(TimerRequest message) {
            long slotMs = slots.slotOf(message);
            if (!TimerFiles.canBeStoredAgain(message, slotMs)) {
                // RocketMQ would never finish its slot.
                if (leading) {
                    drops.accept("the timed message at offset " + message.getOffsetPy() + " has invalid properties");
                }
                message.idempotentRelease(true);
                return;
            }
            awaitClock();
            if (!leading && slotMs <= files.horizonMs()) {
                message.idempotentRelease(true);
                return;
            }
            missedRolls.onMessage(message);
            delivery.onMessage(message);
            long writeMs = ServiceInternals.writeTimeMs(timer);
            boolean near = slotMs == message.getDelayTime() && Math.abs(slotMs - writeMs) < slots.windowMs();
            if (near || (leading && message.getDelayTime() < writeMs)) {
                super.putMessageToTimerWheel(message);
                return;
            }
            boolean scheduled = false;
            try {
                // The wheel may have been read past a slot before the write time.
                if (leading && slotMs < writeMs) {
                    roll(message);
                } else {
                    missedRolls.onEntry(files.schedule(message, slots.baseOf(message), slotMs), message);
                }
                scheduled = true;
            } catch (Exception e) {
                LOG.warn("agent: a timed message could not be scheduled; retrying", e);
            } finally {
                message.idempotentRelease(scheduled);
            }
        }

        void schedule(TimerRequest message) {
            putMessageToTimerWheel(message);
            if (!message.isSucc()) {
                throw new IllegalStateException("the timer log cannot be written; store.log has the cause");
            }
            // No delivery will take a passed entry out of the count.
            if (slots.slotOf(message) < passedByMasterMs(checkpoint.getLastReadTimeMs())) {
                timer.addMetric(message.getMsg(), TimerFiles.recalls(message) ? 1 : -1);
            }
        }
    }
}
