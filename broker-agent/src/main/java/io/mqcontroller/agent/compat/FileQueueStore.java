package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.mqcontroller.agent.store.QuietQueues;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.ConsumeQueueStore;
import org.apache.rocketmq.store.queue.CqUnit;

/**
 * Keeps consume queues in files as RocketMQ does, but removes the files that RocketMQ leaves behind. In a running store, a truncation
 * reads only the queues that reach past the cut, and a promotion none. RocketMQ reads all of them.
 */
public final class FileQueueStore extends ConsumeQueueStore {
    /** An entry begins with the position of its message, which may be 0, and continues with the size. */
    private static final int SIZE_IN_ENTRY = Long.BYTES;

    /** The padding that one write adds. */
    private static final int PADDING_BYTES = 4_096 * ConsumeQueue.CQ_STORE_UNIT_SIZE;

    private final DefaultMessageStore store;

    /** The queues whose minimum offset a truncation may have invalidated. */
    private final Set<ConsumeQueueInterface> truncated = ConcurrentHashMap.newKeySet();

    /** Null once the store is loaded. */
    private volatile Runnable recovery;

    private FileQueueStore(DefaultMessageStore store) {
        super(store);
        this.store = store;
    }

    /** To be called before the store is loaded. */
    public static void addTo(DefaultMessageStore store) {
        if (store.getQueueStore() instanceof ConsumeQueueStore) {
            HiddenAccess.set(Hidden.QUEUE_STORE, store, new FileQueueStore(store));
        }
    }

    /** Keeps RocketMQ's recovery from appending to the queues and from truncating them, and runs this when it has found the log's end. */
    public void recoverWith(Runnable replacement) {
        recovery = replacement;
    }

    /** Whether the queues take no entries yet, because of {@link #recoverWith}. */
    public static boolean awaitsRecovery(DefaultMessageStore store) {
        return store.getQueueStore() instanceof FileQueueStore files && files.recovery != null;
    }

    @Override
    public void destroy(ConsumeQueueInterface queue) {
        MappedFileQueue files = StoreInternals.filesOf(queue).orElseThrow();
        DroppedFiles dropped = DroppedFiles.watch(List.of(files));
        super.destroy(queue);
        try {
            dropped.delete();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        UtilAll.deleteEmptyDirectory(new File(files.getStorePath()));
    }

    @Override
    public boolean load() {
        boolean loaded = super.load();
        if (loaded) {
            deleteEmptyLastFiles();
            loadQuietQueues();
        }
        return loaded;
    }

    private void loadQuietQueues() {
        getConsumeQueueTable()
                .forEach((topic, queues) -> queues.forEach((number, queue) -> {
                    if (queue instanceof ConsumeQueue
                            && StoreInternals.filesOf(queue)
                                    .orElseThrow()
                                    .getMappedFiles()
                                    .isEmpty()) {
                        QuietQueues.endOf(QuietQueue.directoryOf(store, topic, number))
                                .ifPresent(end -> addQuiet(topic, number, end));
                    }
                }));
    }

    /** Makes a simple queue that does not exist continue at this offset, durably. Returns false if that needs a file after all. */
    public boolean beginQuietly(String topic, int number, long offset) throws IOException {
        boolean recorded = QuietQueues.record(QuietQueue.directoryOf(store, topic, number), offset);
        if (recorded) {
            addQuiet(topic, number, offset);
        }
        return recorded;
    }

    private void addQuiet(String topic, int number, long offset) {
        QuietQueue queue = new QuietQueue(store, topic, number, offset);
        // Loads its filter bitmaps.
        queue.load();
        getConsumeQueueTable()
                .computeIfAbsent(topic, name -> new ConcurrentHashMap<>())
                .put(number, queue);
    }

    @Override
    public void putMessagePositionInfoWrapper(DispatchRequest entry) {
        if (recovery != null) {
            return;
        }
        if (findOrCreateConsumeQueue(entry.getTopic(), entry.getQueueId()) instanceof ConsumeQueue queue
                && queue.getMaxPhysicOffset() < 0
                && store.getRunningFlags().isCQWriteable()) {
            padBefore(queue, entry.getConsumeQueueOffset());
        }
        super.putMessagePositionInfoWrapper(entry);
    }

    /** Fills a queue's first file up to its first entry. RocketMQ would make up to 600,000 system calls for that. */
    private static void padBefore(ConsumeQueue queue, long offset) {
        MappedFileQueue files = StoreInternals.filesOf(queue).orElseThrow();
        long position = offset * ConsumeQueue.CQ_STORE_UNIT_SIZE;
        int bytes = (int) (position % files.getMappedFileSize());
        MappedFile file = bytes > 0 && files.getMappedFiles().isEmpty() ? files.getLastMappedFile(position) : null;
        if (file == null) {
            return;
        }
        queue.setMinLogicOffset(position);
        files.setFlushedWhere(position);
        files.setCommittedWhere(position);
        ByteBuffer padding = ByteBuffer.allocate(Math.min(bytes, PADDING_BYTES));
        for (int entry = 0; entry < padding.capacity(); entry += ConsumeQueue.CQ_STORE_UNIT_SIZE) {
            padding.putInt(entry + SIZE_IN_ENTRY, Integer.MAX_VALUE);
        }
        while (file.getWrotePosition() < bytes) {
            if (!file.appendMessage(
                    padding.clear().limit(Math.min(padding.capacity(), bytes - file.getWrotePosition())))) {
                // RocketMQ starts again with an empty queue, and handles the failure.
                files.deleteLastMappedFile();
                return;
            }
        }
    }

    /** Whether the queue may have an entry for a message at or after this position. Reads no file. */
    static boolean reachesPast(ConsumeQueueInterface queue, long position) {
        // A simple queue reports the end of its last message, a batch queue its start.
        return queue.getMaxPhysicOffset() >= position + (queue instanceof ConsumeQueue ? 1 : 0);
    }

    @Override
    public void truncateDirty(long position) {
        if (recovery != null) {
            return;
        }
        if (store.isShutdown()) {
            super.truncateDirty(position);
            return;
        }
        for (ConsumeQueueInterface queue : new QueueStorage(store).reachingPast(position)) {
            if (!(queue instanceof ConsumeQueue simple && truncateFromEnd(simple, position))) {
                queue.truncateDirtyLogicFiles(position);
            }
            truncated.add(queue);
        }
    }

    /** Returns false, and changes nothing, if no unexpired entry would remain. */
    private static boolean truncateFromEnd(ConsumeQueue queue, long position) {
        for (long end = queue.getMaxOffsetInQueue(); end > queue.getMinOffsetInQueue(); end--) {
            CqUnit last = queue.get(end - 1);
            if (last != null && last.getSize() > 0 && last.getPos() < position) {
                keep(queue, end);
                return true;
            }
        }
        return false;
    }

    /** Removes the entries from this offset on. The entry before it must be readable. */
    private static void keep(ConsumeQueue queue, long end) {
        CqUnit last = queue.get(end - 1);
        MappedFileQueue files = StoreInternals.filesOf(queue).orElseThrow();
        long bytes = end * ConsumeQueue.CQ_STORE_UNIT_SIZE;
        files.truncateDirtyFiles(bytes);
        if (files.getLastMappedFile().getWrotePosition() == 0) {
            files.deleteLastMappedFile();
        }
        files.setFlushedWhere(Math.min(files.getFlushedWhere(), bytes));
        queue.setMaxPhysicOffset(last.getPos() + last.getSize());
    }

    /** Only {@link #recoverOffsetTable} calls this. RocketMQ's cleaner corrects the queues itself when messages expire. */
    @Override
    public void correctMinOffset(ConsumeQueueInterface queue, long logBegin) {
        if (truncated.remove(queue) || store.isShutdown()) {
            super.correctMinOffset(queue, logBegin);
        }
    }

    /** The last step of a recovery, which may have left an empty file itself. */
    @Override
    public void recoverOffsetTable(long logBegin) {
        // In a running store, the dispatcher may be about to write a file's first entry.
        if (store.isShutdown()) {
            deleteEmptyLastFiles();
            runRecovery();
            recoverOffsetsFromQueues(logBegin);
        } else {
            super.recoverOffsetTable(logBegin);
        }
    }

    private void runRecovery() {
        Runnable pending = recovery;
        recovery = null;
        if (pending != null) {
            pending.run();
        }
    }

    /**
     * In controller mode, RocketMQ also decodes and logs each unconfirmed message. Only a master assigns offsets, and its promotion builds
     * the table again, so a start can save that time.
     */
    private void recoverOffsetsFromQueues(long logBegin) {
        BrokerConfig config = store.getBrokerConfig();
        boolean controllerMode = config.isEnableControllerMode();
        config.setEnableControllerMode(false);
        try {
            super.recoverOffsetTable(logBegin);
        } finally {
            config.setEnableControllerMode(controllerMode);
        }
    }

    /**
     * A crash or a skipped entry leaves such a file. RocketMQ would take its zeros for an entry, or fail to start. This is no step of
     * the {@linkplain #recoverWith replay}, because RocketMQ's own recovery reads the file first.
     */
    private void deleteEmptyLastFiles() {
        for (ConsumeQueueInterface queue : new QueueStorage(store).all()) {
            MappedFileQueue files = StoreInternals.filesOf(queue).orElseThrow();
            while (files.getLastMappedFile() != null
                    && isEmpty(queue, files.getLastMappedFile().sliceByteBuffer())) {
                files.deleteLastMappedFile();
            }
        }
    }

    /** RocketMQ's recovery also drops a batch entry that is torn after its size. */
    private static boolean isEmpty(ConsumeQueueInterface queue, ByteBuffer file) {
        return file.getInt(SIZE_IN_ENTRY) == 0
                || (queue instanceof BatchConsumeQueue && file.getShort(BatchConsumeQueue.MSG_BATCH_SIZE_INDEX) == 0);
    }
}
