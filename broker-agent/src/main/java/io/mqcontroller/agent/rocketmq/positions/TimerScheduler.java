package io.mqcontroller.agent.rocketmq.positions;

import io.mqcontroller.agent.rocketmq.compat.ServiceInternals;
import io.mqcontroller.agent.rocketmq.positions.TimerFiles.Entry;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.rocketmq.common.message.MessageExtBrokerInner;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.config.BrokerRole;
import org.apache.rocketmq.store.timer.TimerCheckpoint;
import org.apache.rocketmq.store.timer.TimerMessageStore;
import org.apache.rocketmq.store.timer.TimerRequest;

/**
 * Keeps a slave's timer wheel at exactly the master's position in the timer's queue, so that a promotion neither skips nor repeats a
 * message. RocketMQ moves that position back without removing entries, and ignores truncations. On a master, RocketMQ's threads
 * schedule. Both use the same {@link TimerSlots}.
 */
public final class TimerScheduler {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long IDLE_MS = 100;
    private static final int BATCH = 256;

    /** A new master delivers no timed message until it has scheduled its backlog. */
    private static final long MAX_BACKLOG = 100_000;

    private final TimerMessageStore timer;
    private final TimerCheckpoint checkpoint;
    private final TimerQueue queue;
    private final TimerFiles files;
    private final TimerSlots slots;
    private final RecentRolls recentRolls = new RecentRolls();

    /** The entries whose slots have passed, although no copy of their message was seen. */
    private final Queue<Entry> missedRolls = new ConcurrentLinkedQueue<>();

    private final Reader reader;
    private final Writer writer;

    /** Each thread holds its lock for one round of work on mapped files. This one comes first, because the reader waits for the writer. */
    private final Lock reading = new ReentrantLock(true);

    private final Lock writing = new ReentrantLock(true);

    /** Guards the changes between following, {@link #promoted} and {@link #leading}. */
    private final Object role = new Object();

    /** Whether this broker is master, but has not reached the position of the last master yet. */
    private boolean promoted;

    private volatile boolean leading;

    /** Whether the writer has to run. It outlasts {@link #leading} until the reader has stopped. */
    private volatile boolean pipelined;

    private volatile long lastOwnCheckpoint;

    /** What the queue looked like after the last move. A repair of the queue changes them. */
    private long knownBegin;

    private long knownLogOffset;

    private TimerScheduler(TimerMessageStore timer) {
        this.timer = timer;
        checkpoint = timer.getTimerCheckpoint();
        queue = new TimerQueue(timer.getMessageStore());
        files = new TimerFiles(timer);
        slots = TimerSlots.of(timer);
        reader = new Reader(timer);
        writer = new Writer(timer);
    }

    /** Checks the files of a timer that is loaded and not started. */
    public static TimerScheduler addTo(TimerMessageStore timer) {
        TimerScheduler scheduler = new TimerScheduler(timer);
        timer.setEnqueueGetService(scheduler.reader);
        timer.setEnqueuePutService(scheduler.writer);
        scheduler.recover();
        return scheduler;
    }

    /**
     * To be called when the whole log is dispatched, and before the first write. Does not wait for the backlog: the delivery begins when
     * that is scheduled.
     */
    public void lead() {
        synchronized (role) {
            if (!leading) {
                checkpoint.setMasterTimerQueueOffset(target());
                promoted = true;
            }
        }
        reader.wakeup();
    }

    /** Returns whether the delivery has begun. */
    private boolean leadIfCaughtUp() {
        synchronized (role) {
            if (!promoted || timer.getQueueOffset() != target()) {
                return false;
            }
            long readMs = checkpoint.getLastReadTimeMs();
            missedRolls.clear();
            missedRolls.addAll(files.rollsBetween(readMs - slots.slackMs(), readMs));
            startDelivery(timer);
            promoted = false;
            pipelined = true;
            leading = true;
        }
        writer.wakeup();
        return true;
    }

    static void startDelivery(TimerMessageStore timer) {
        // Nothing may get into a slot that the last master has read, whose clock may have been ahead: it is never
        // read again. A timer that is delivering writes such a message immediately.
        timer.syncLastReadTimeMs();
        ServiceInternals.advanceWriteTime(timer, timer.getCurrReadTimeMs());
        timer.setShouldRunningDequeue(true);
    }

    /** Records no more progress from now on. Does not block. */
    public void follow() {
        synchronized (role) {
            promoted = false;
            if (leading) {
                stopDelivery(timer);
                lastOwnCheckpoint = checkpoint.getMasterTimerQueueOffset();
                leading = false;
            }
        }
    }

    static void stopDelivery(TimerMessageStore timer) {
        timer.prepareTimerCheckPoint();
        timer.setShouldRunningDequeue(false);
    }

    /** To be called before the log grows again. */
    public void onTruncation() {
        exclusively(() -> {
            if (!leading) {
                leavePipeline();
                if (queue.end() < timer.getQueueOffset()) {
                    checkpoint.setMasterTimerQueueOffset(Math.min(checkpoint.getMasterTimerQueueOffset(), queue.end()));
                    rewind(queue.end());
                }
            }
        });
    }

    Optional<String> problem() {
        return !leading && checkpoint.getMasterTimerQueueOffset() - timer.getQueueOffset() > MAX_BACKLOG
                ? Optional.of("it is still scheduling the master's timed messages")
                : Optional.empty();
    }

    /** Returns whether it has scheduled anything. */
    private boolean moveToMaster() {
        leavePipeline();
        long last = timer.getQueueOffset() - 1;
        if (queue.begin() < knownBegin || (last >= queue.begin() && queue.logOffsetAt(last) != knownLogOffset)) {
            recover();
        }
        long target = target();
        if (target < timer.getQueueOffset()) {
            rewind(target);
        }
        ServiceInternals.advanceWriteTime(timer, System.currentTimeMillis());
        long from = Math.max(timer.getQueueOffset(), queue.begin());
        moveTo(from);
        for (long position = from; position < target && position - from < BATCH; position++) {
            queue.read(position)
                    .filter(message -> slots.slotOf(message) > files.horizonMs())
                    .ifPresent(writer::schedule);
            moveTo(position + 1);
        }
        return from < target;
    }

    private long target() {
        return Math.max(queue.begin(), Math.min(checkpoint.getMasterTimerQueueOffset(), queue.end()));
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

    private void recover() {
        moveTo(new TimerRecovery(timer, queue, files).run());
    }

    private void rewind(long position) {
        files.unscheduleAfter(queue.logOffsetAt(position - 1));
        moveTo(position);
    }

    private void moveTo(long position) {
        ServiceInternals.setPosition(timer, position);
        knownBegin = queue.begin();
        knownLogOffset = queue.logOffsetAt(position - 1);
    }

    private void exclusively(Runnable work) {
        reading.lock();
        try {
            work.run();
        } finally {
            reading.unlock();
        }
    }

    /** Reads the queue. On a slave it also schedules. */
    private final class Reader extends TimerMessageStore.TimerEnqueueGetService {
        Reader(TimerMessageStore owner) {
            owner.super();
        }

        @Override
        public void run() {
            if (checkpoint instanceof SyncedCheckpoint synced) {
                synced.ignoreFlushesOf(Thread.currentThread());
            }
            while (!isStopped()) {
                if (!work()) {
                    waitForRunning(Math.max(1, timer.getPrecisionMs() / 10));
                }
            }
        }

        private boolean work() {
            reading.lock();
            try {
                if (!leading) {
                    return moveToMaster() || leadIfCaughtUp();
                }
                // RocketMQ returns to its checkpoint when it notices the new role, so it must not have moved before.
                return queue.store().getMessageStoreConfig().getBrokerRole() != BrokerRole.SLAVE && timer.enqueue(0);
            } catch (RuntimeException e) {
                LOG.warn("agent: timed messages could not be scheduled; retrying", e);
                return false;
            } finally {
                reading.unlock();
            }
        }
    }

    /** Schedules or delivers what the reader of a master has read. */
    private final class Writer extends TimerMessageStore.TimerEnqueuePutService {
        Writer(TimerMessageStore owner) {
            owner.super();
        }

        @Override
        protected void fetchAndPutTimerRequest() throws Exception {
            writing.lock();
            try {
                if (pipelined) {
                    rollMissed();
                    super.fetchAndPutTimerRequest();
                    return;
                }
            } finally {
                writing.unlock();
            }
            waitForRunning(IDLE_MS);
        }

        private void rollMissed() throws Exception {
            for (Entry entry = missedRolls.peek(); entry != null && leading; entry = missedRolls.peek()) {
                Optional<TimerRequest> message = queue.readAt(entry.logOffset(), entry.messageBytes());
                if (message.isPresent() && !recentRolls.hasCopyOf(message.get())) {
                    roll(message.get());
                    timer.addMetric(message.get().getMsg(), -1);
                }
                missedRolls.remove();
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
            recentRolls.onScheduled(message, timer.getCurrReadTimeMs() - 2 * slots.slackMs());
            long writeMs = ServiceInternals.writeTimeMs(timer);
            long slotMs = slots.slotOf(message);
            boolean near = slotMs == message.getDelayTime() && slotMs - writeMs < slots.windowMs();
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
                    files.schedule(message, slots.baseOf(message), slotMs);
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
        }
    }
}
