package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.runtime.WakeUpBatch;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.rocketmq.common.ServiceThread;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.CommitLog.GroupCommitRequest;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.FlushManager;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.jspecify.annotations.NullMarked;

/**
 * Syncs the commit log under {@code SYNC_FLUSH}, once for a series of appends. RocketMQ's service polls 100 times a second, syncs again
 * what a slave has synced, and wakes a second thread twice for each write to time it.
 */
@NullMarked
final class LogFlusher extends ServiceThread implements FlushManager {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqStore");

    /** Covers appends that nothing announces or waits for. */
    private static final long IDLE_MS = 1_000;

    private static final long RETRY_MS = 10;

    private final DefaultMessageStore store;
    private final MappedFileQueue files;
    private final PendingWrites writes;
    private final Semaphore wakeUps = new Semaphore(0);
    private final Runnable wakeUp = this::wakeup;

    private LogFlusher(DefaultMessageStore store) {
        this.store = store;
        files = store.getCommitLog().getMappedFileQueue();
        writes = new PendingWrites(
                "mqagent-pending-syncs",
                this::synced,
                PutMessageStatus.FLUSH_DISK_TIMEOUT,
                () -> store.getMessageStoreConfig().getSyncFlushTimeout());
    }

    /** Before the store is started. A write buffer needs RocketMQ's service, which also commits it. */
    static void addTo(DefaultMessageStore store) {
        if (store.isSyncDiskFlush() && !store.getMessageStoreConfig().isTransientStorePoolEnable()) {
            StoreInternals.replaceFlusher(store, new LogFlusher(store));
        }
    }

    private Predicate<GroupCommitRequest> synced() {
        long until = files.getFlushedWhere();
        return write -> write.getNextOffset() <= until;
    }

    @Override
    public CompletableFuture<PutMessageStatus> handleDiskFlush(AppendMessageResult appended, MessageExt message) {
        GroupCommitRequest write = new GroupCommitRequest(
                appended.getWroteOffset() + appended.getWroteBytes(),
                store.getMessageStoreConfig().getSyncFlushTimeout());
        if (message.isWaitStoreMsgOK() && store.isSyncDiskFlush()) {
            writes.putRequest(write);
        } else {
            write.wakeupCustomer(PutMessageStatus.PUT_OK);
        }
        WakeUpBatch.runOrDefer(wakeUp);
        return write.future();
    }

    @Override
    public void handleDiskFlush(AppendMessageResult appended, PutMessageResult result, MessageExt message) {
        CompletableFuture<PutMessageStatus> status = handleDiskFlush(appended, message);
        wakeup();
        if (status.join() != PutMessageStatus.PUT_OK) {
            result.setPutMessageStatus(PutMessageStatus.FLUSH_DISK_TIMEOUT);
        }
    }

    @Override
    public void wakeUpFlush() {
        wakeup();
    }

    @Override
    public void wakeUpCommit() {}

    /** RocketMQ also calls this when it has marked the thread as stopped. */
    @Override
    public void wakeup() {
        if (wakeUps.availablePermits() == 0) {
            wakeUps.release();
        }
    }

    @Override
    public void run() {
        writes.start();
        while (!isStopped()) {
            boolean complete = flush();
            try {
                if (wakeUps.tryAcquire(complete ? IDLE_MS : RETRY_MS, TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                }
            } catch (InterruptedException e) {
                // As in RocketMQ, an interrupt only ends the pause.
            }
        }
        flush();
        writes.shutdown();
    }

    /** Returns false if the disk has failed, which RocketMQ logs. Each step syncs one file. */
    private boolean flush() {
        try {
            long end = files.getMaxWrotePosition();
            boolean advances = true;
            while (advances && files.getFlushedWhere() < end) {
                advances = !files.flush(0);
                if (files.getStoreTimestamp() > 0) {
                    store.getStoreCheckpoint().setPhysicMsgTimestamp(files.getStoreTimestamp());
                }
            }
            writes.complete();
            return advances;
        } catch (RuntimeException e) {
            LOG.warn("the commit log could not be synced; trying again", e);
            return false;
        }
    }

    @Override
    public String getServiceName() {
        return "GroupCommitService";
    }
}
