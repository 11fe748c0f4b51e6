package io.mqcontroller.agent.rocketmq.compat;

import io.mqcontroller.agent.rocketmq.compat.CompatibilityTable.Hidden;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.ConsumeQueueStore;

/** Keeps consume queues in files as RocketMQ does, but removes the files that RocketMQ leaves behind. */
public final class FileQueueStore extends ConsumeQueueStore {
    /** An entry begins with the position of its message, which may be 0, and continues with the size. */
    private static final int SIZE_IN_ENTRY = Long.BYTES;

    private final DefaultMessageStore store;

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
        }
        return loaded;
    }

    /** The last step of a recovery, which may have left an empty file itself. */
    @Override
    public void recoverOffsetTable(long logBegin) {
        // In a running store, the dispatcher may be about to write a file's first entry.
        if (store.isShutdown()) {
            deleteEmptyLastFiles();
        }
        super.recoverOffsetTable(logBegin);
    }

    /** A crash or a skipped entry leaves such a file. RocketMQ would take its zeros for an entry, or fail to start. */
    private void deleteEmptyLastFiles() {
        for (MappedFileQueue files : new QueueStorage(store).files()) {
            while (isEmpty(files.getLastMappedFile())) {
                files.deleteLastMappedFile();
            }
        }
    }

    private static boolean isEmpty(MappedFile file) {
        return file != null && file.sliceByteBuffer().getInt(SIZE_IN_ENTRY) == 0;
    }
}
