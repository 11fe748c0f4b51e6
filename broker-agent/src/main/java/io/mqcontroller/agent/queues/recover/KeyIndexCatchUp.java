package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.jobs.Job;
import io.mqcontroller.agent.jobs.JobKind;
import io.mqcontroller.agent.queues.LogMessages;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.StoreQueues;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the index of messages by key without a gap. After a crash the index lacks its end, of which RocketMQ
 * would index only what it dispatches again. The index accepts messages only in order, so a job continues from its
 * end, and hands over to the dispatcher when it has caught up.
 */
@NullMarked
public final class KeyIndexCatchUp implements CommitLogDispatcher {
    private static final long STEP_BYTES = 4 << 20;

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final Job job = new Job(JobKind.INDEX_KEYS);
    /** Keeps the store open during a step. The dispatcher never waits for it. */
    private final Object stepping = new Object();

    private volatile boolean behind;
    private volatile boolean started;
    private long skippedUntil;
    private volatile long next;

    public KeyIndexCatchUp(DefaultMessageStore store, StoreQueues queues) {
        this.store = store;
        this.queues = queues;
    }

    /** Takes the place of RocketMQ's dispatcher for the index, unless the index is off or in RocksDB. Before the store is loaded. */
    public void install(Path queueCheckpoint) throws IOException {
        Properties keys = MixAll.object2Properties(store.getMessageStoreConfig());
        if (store.getMessageStoreConfig().isMessageIndexEnable()
                && !"true".equals(keys.getProperty("indexRocksDBEnable"))
                && !"false".equals(keys.getProperty("indexFileWriteEnable"))) {
            store.getDispatcherList()
                    .replaceAll(
                            own -> own.getClass().getName().endsWith("$CommitLogDispatcherBuildIndex") ? this : own);
            behind = store.getDispatcherList().contains(this);
            new KeyIndexRepair(store.getMessageStoreConfig()).run(queueCheckpoint);
        }
    }

    public boolean isBehind() {
        return behind;
    }

    public long unindexedBytes() {
        return behind && started ? store.getReputFromOffset() - next : 0;
    }

    @Override
    public void dispatch(DispatchRequest message) {
        if (!behind || !skip(message)) {
            index(message);
        }
    }

    private synchronized boolean skip(DispatchRequest message) {
        skippedUntil = message.getCommitLogOffset() + message.getMsgSize();
        return behind;
    }

    private void index(DispatchRequest message) {
        if (store.getMessageStoreConfig().isMessageIndexEnable()) {
            StoreInternals.index(store).buildIndex(message);
        }
    }

    public void start() {
        if (behind) {
            job.start(this::step);
        }
    }

    /** The next start continues. */
    public void close() {
        job.end();
        synchronized (stepping) {
            started = false;
        }
    }

    private long step() throws IOException {
        synchronized (stepping) {
            if (job.isEnded()) {
                return 0;
            }
            next = Math.max(started ? next : firstUnindexed(), store.getMinPhyOffset());
            started = true;
            long limit = next + STEP_BYTES;
            while (next < limit && behind) {
                next = new LogMessages(store).forEach(next, Math.min(limit, targetOrHandOver()), message -> {
                    if (message.getCommitLogOffset()
                            >= queues.deletedBefore(new QueueId(message.getTopic(), message.getQueueId()))) {
                        index(message);
                    }
                });
            }
        }
        return 0;
    }

    private synchronized long targetOrHandOver() {
        long target = Math.min(Math.max(skippedUntil, store.getReputFromOffset()), store.getMaxPhyOffset());
        if (next >= target) {
            behind = false;
            job.end();
        }
        return target;
    }

    private long firstUnindexed() throws IOException {
        long last = 0;
        for (File file : new KeyIndexRepair(store.getMessageStoreConfig()).files()) {
            last = Math.max(last, KeyIndexRepair.Header.of(file).lastPosition());
        }
        return new LogMessages(store)
                .at(last)
                .filter(this::hasAllKeys)
                .map(message -> message.getCommitLogOffset() + message.getMsgSize())
                .orElse(last);
    }

    /** The keys of one message may have been split between two files. */
    private boolean hasAllKeys(DispatchRequest message) {
        return Stream.of(message.getUniqKey(), message.getKeys())
                .filter(Objects::nonNull)
                .flatMap(keys -> Stream.of(keys.split(" ", -1)))
                .filter(key -> !key.isEmpty())
                .allMatch(key -> StoreInternals.index(store)
                        .queryOffset(message.getTopic(), key, 1, 0, Long.MAX_VALUE)
                        .getPhyOffsets()
                        .contains(message.getCommitLogOffset()));
    }
}
