package io.mqcontroller.agent.queues.compaction;

import io.mqcontroller.agent.compat.QueueStorage;
import io.mqcontroller.agent.queues.QueueId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.GetMessageResult;
import org.apache.rocketmq.store.kv.CompactionStore;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;

/**
 * Owns the compaction log of one queue, and replaces it when it contradicts the commit log or the master. RocketMQ keeps the log when
 * its topic is deleted or the commit log is truncated, and then drops new messages as repetitions.
 *
 * <p>The write lock keeps readers away from files that are being unmapped. It covers local disk work only.
 */
final class CompactedQueue {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");
    private static final long NOTHING = Long.MAX_VALUE;

    private final DefaultMessageStore store;
    private final CompactionStore home;
    private final LogDirectories directories;
    private final QueueId id;
    private final ReadWriteLock lock = new ReentrantReadWriteLock();

    private volatile OpenLog log;
    private volatile boolean complete;
    /** The offset that the next message must have. It is beyond the log's end after messages without a key. */
    private volatile long next;
    /** The position in the commit log of the last dispatched message. */
    private volatile long lastPosition = -1;
    /** The lowest offset that was dispatched since a copy began. */
    private volatile long dispatchedFrom = NOTHING;

    /** Whether the log has had a consume queue since it was last found to equal a master's without one. */
    private volatile boolean hadQueue;

    private interface Step {
        void run() throws IOException;
    }

    CompactedQueue(DefaultMessageStore store, CompactionStore home, LogDirectories directories, QueueId id)
            throws IOException {
        this.store = store;
        this.home = home;
        this.directories = directories;
        this.id = id;
        CompactionFiles files = directories.filesOf(id);
        Optional<TornLogCheck.Hole> hole = files.recover();
        if (hole.isPresent()) {
            forgetCompactions();
            LOG.warn(
                    "agent: the compaction log of {} is kept in {}: it is torn in its file {}",
                    id,
                    directories.truncate(id, hole.get()),
                    hole.get().file());
        }
        // Only now: in a torn log they may be the last copies, and are set aside with it.
        files.removeLeftovers();
        log = new OpenLog(store, home, id);
        next = log.end();
        complete = directories.isComplete(id);
    }

    GetMessageResult pull(String group, long from, int maxMessages, int maxBytes) {
        lock.readLock().lock();
        try {
            return log.pull(group, from, maxMessages, maxBytes);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** For one thread at a time. */
    void compact() {
        try {
            under(lock.readLock(), () -> {
                log.compact();
                directories.filesOf(id).removeLeftovers();
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void flush(int leastPages) {
        lock.readLock().lock();
        try {
            log.flush(leastPages);
        } finally {
            lock.readLock().unlock();
        }
    }

    /** For the dispatcher's thread. A restart dispatches messages a second time. */
    void dispatch(StoredMessage message) throws IOException {
        boolean begins = message.offset() == 0;
        boolean mayDiverge = message.offset() < log.end();
        under(begins || mayDiverge ? lock.writeLock() : lock.readLock(), () -> {
            hadQueue = true;
            lastPosition = message.fields().getCommitLogOffset();
            dispatchedFrom = Math.min(dispatchedFrom, message.offset());
            if (begins) {
                // All later messages follow from the commit log, whether the queue is new or is dispatched again.
                discard("its queue begins again");
                setComplete(true);
            } else if (mayDiverge && !log.agreesWith(message)) {
                truncate(message.offset());
            } else if (message.offset() > next) {
                setComplete(false);
            }
            try {
                log.append(message);
            } catch (IOException | RuntimeException e) {
                setComplete(false);
                throw e;
            }
            next = Math.max(next, message.offset() + message.fields().getBatchSize());
        });
    }

    /** Reads in an order that never takes a message in the middle of its dispatch for a fault. */
    LogState state() {
        long dispatched = store.getReputFromOffset();
        QueueStorage storage = new QueueStorage(store);
        long indexed = storage.isRocksDb() ? storage.writtenUntil() : Long.MAX_VALUE;
        long end = log.end();
        long expected = next;
        ConsumeQueueInterface queue = store.getConsumeQueue(id.topic(), id.number());
        long queueEnd = queue == null ? 0 : queue.getMaxOffsetInQueue();
        if (queueEnd > 0) {
            hadQueue = true;
        }
        LogState.Fault fault = LogState.Fault.NONE;
        if (end > 0 && !complete) {
            fault = LogState.Fault.INCOMPLETE;
        } else if (end > queueEnd && indexed > lastPosition) {
            fault = LogState.Fault.LONG;
        } else if (expected < queueEnd) {
            CqUnit missing = expected < queue.getMinOffsetInQueue() ? null : queue.get(expected);
            fault = missing == null || missing.getPos() < dispatched ? LogState.Fault.SHORT : fault;
        }
        return new LogState(fault, end, queueEnd);
    }

    /** Marks the log as incomplete unless it fits the master's first message, and the master's message at this log's end. */
    void verifyAgainst(MessageSource master) throws IOException {
        for (long offset : new long[] {0, Math.max(0, log.end() - 1)}) {
            for (StoredMessage theirs : master.read(offset, 1).messages()) {
                under(lock.readLock(), () -> {
                    if (!log.agreesWith(theirs)) {
                        setComplete(false);
                    }
                });
            }
        }
    }

    /** Replaces the log by the master's. Dispatching continues meanwhile. */
    void copyFrom(MessageSource master, BooleanSupplier cancelled) throws IOException {
        under(lock.writeLock(), () -> dispatchedFrom = NOTHING);
        try (DraftLog draft = new DraftLog(store, directories.newDraft(), id)) {
            // The end that the master has now: under load it moves for ever.
            draft.log().appendFrom(master, 0, master.read(0, 1).end());
            draft.log().flush(0);
            under(lock.writeLock(), () -> {
                // A queue that has begun again meanwhile is complete, and the draft may be of its predecessor.
                if (cancelled.getAsBoolean() || dispatchedFrom == 0) {
                    return;
                }
                long copiedEnd = draft.log().end();
                long expected = dispatchedFrom == NOTHING ? 0 : next;
                draft.log().appendFrom(log, Math.max(copiedEnd, dispatchedFrom), log.end());
                replaceBy(draft, "it is replaced by the master's");
                next = Math.max(next, expected);
                setComplete(dispatchedFrom == NOTHING || dispatchedFrom <= copiedEnd);
            });
        }
    }

    /** Drops the messages that the queue does not have, or a consumer of them would skip the next ones. For a new master. */
    void truncateToQueue() throws IOException {
        LogState state = state();
        if (state.queueEnd() > 0 && state.end() > state.queueEnd()) {
            under(lock.writeLock(), () -> truncate(state.queueEnd()));
        } else if (hadQueue && hasLostQueue()) {
            discardWithQueue();
        }
    }

    /** Records that the log equals the master's in this state. */
    void accept(LogState state) {
        hadQueue = state.queueEnd() > 0;
    }

    /** Discards the log if the consume queue is gone. */
    void discardWithQueue() throws IOException {
        under(lock.writeLock(), () -> {
            if (hasLostQueue()) {
                discard("its topic was deleted");
            }
        });
    }

    boolean hasLostQueue() {
        QueueStorage storage = new QueueStorage(store);
        boolean indexed = !storage.isRocksDb() || storage.writtenUntil() > lastPosition;
        LogState state = state();
        return indexed && state.end() > 0 && state.queueEnd() == 0;
    }

    /** Leaves the log incomplete: a dropped message may have displaced an older one of its key. */
    private void truncate(long end) throws IOException {
        try (DraftLog draft = new DraftLog(store, directories.newDraft(), id)) {
            draft.log().appendFrom(log, 0, end);
            replaceBy(draft, "the commit log has other messages from offset " + end + " on");
        }
    }

    private void discard(String reason) throws IOException {
        if (log.end() > 0) {
            try (DraftLog empty = new DraftLog(store, directories.newDraft(), id)) {
                replaceBy(empty, reason);
            }
        }
        next = 0;
    }

    private void replaceBy(DraftLog draft, String reason) throws IOException {
        draft.log().flush(0);
        setComplete(false);
        forgetCompactions();
        if (log.end() > 0) {
            LOG.warn("agent: the compaction log of {} is kept in {}: {}", id, directories.discard(id), reason);
        }
        log.destroy();
        try {
            directories.install(draft.home(), id);
        } finally {
            log = new OpenLog(store, home, id);
            next = log.end();
        }
    }

    /** Before a replacement: with the old position, compaction would drop a deletion and keep the value that it deletes. */
    private void forgetCompactions() {
        home.getPositionMgr().setOffset(id.topic(), id.number(), -1);
        home.getPositionMgr().persist();
    }

    private void setComplete(boolean now) throws IOException {
        if (now && !complete) {
            directories.markComplete(id);
            complete = true;
        } else if (!now && complete) {
            complete = false;
            directories.markIncomplete(id);
        }
    }

    private static void under(Lock lock, Step step) throws IOException {
        lock.lock();
        try {
            step.run();
        } finally {
            lock.unlock();
        }
    }
}
