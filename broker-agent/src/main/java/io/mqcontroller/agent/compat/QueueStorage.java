package io.mqcontroller.agent.compat;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.ConsumeQueueStore;
import org.apache.rocketmq.store.queue.RocksDBConsumeQueueStore;
import org.apache.rocketmq.store.rocksdb.ConsumeQueueRocksDBStorage;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Hides how a release keeps its consume queues: in files, or in RocksDB with a buffer or a thread before it. */
public record QueueStorage(DefaultMessageStore store) {
    /** A key of RocksDB's table of offsets: the topic's length, a separator, the topic, five more bytes, the queue's number. */
    private static final int TOPIC_IN_KEY = Integer.BYTES + 1;

    private static final int KEY_BYTES_WITHOUT_TOPIC = TOPIC_IN_KEY + 5 + Integer.BYTES;
    /** A position and an offset. The table's only other row, the progress of all queues, is shorter. */
    private static final int VALUE_BYTES = 2 * Long.BYTES;

    /** False for the store that combines files and RocksDB while an operator migrates between them. */
    public boolean isSupported() {
        return store.getQueueStore() instanceof ConsumeQueueStore || isRocksDb();
    }

    public boolean isRocksDb() {
        return store.getQueueStore() instanceof RocksDBConsumeQueueStore;
    }

    /** The files of each queue; none for queues in RocksDB. */
    public List<MappedFileQueue> files() {
        return filesOf(all());
    }

    /** The files of the queues that a truncation of the commit log at this position changes. */
    public List<MappedFileQueue> filesReachingPast(long position) {
        return isRocksDb() ? List.of() : filesOf(reachingPast(position));
    }

    List<ConsumeQueueInterface> reachingPast(long position) {
        return all().stream()
                .filter(queue -> FileQueueStore.reachesPast(queue, position))
                .toList();
    }

    List<ConsumeQueueInterface> all() {
        return store.getConsumeQueueTable().values().stream()
                .flatMap(topic -> topic.values().stream())
                .toList();
    }

    private static List<MappedFileQueue> filesOf(List<ConsumeQueueInterface> queues) {
        return queues.stream()
                .flatMap(queue -> StoreInternals.filesOf(queue).stream())
                .toList();
    }

    /** Enters all queues into the store's table. A store in RocksDB enters a queue only when it is used. */
    public void openAll() throws IOException {
        if (!(store.getQueueStore() instanceof RocksDBConsumeQueueStore queues)) {
            return;
        }
        try (RocksIterator rows = StoreInternals.databaseOf(queues).seekOffsetCF()) {
            for (rows.seekToFirst(); rows.isValid(); rows.next()) {
                ByteBuffer key = ByteBuffer.wrap(rows.key());
                if (rows.value().length == VALUE_BYTES) {
                    if (key.getInt(0) != key.limit() - KEY_BYTES_WITHOUT_TOPIC) {
                        throw new IOException("RocksDB's table of queue offsets has a key in an unknown format");
                    }
                    String topic = new String(key.array(), TOPIC_IN_KEY, key.getInt(0), StandardCharsets.UTF_8);
                    store.findConsumeQueue(topic, key.getInt(key.limit() - Integer.BYTES));
                }
            }
            rows.status();
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    /** Adds an entry to its queue, and nothing to an index or a plug-in. */
    public void put(DispatchRequest entry) throws IOException {
        try {
            store.getQueueStore().putMessagePositionInfoWrapper(entry);
        } catch (RocksDBException e) {
            throw new IOException(e);
        }
    }

    /** Makes the first releases write the entries that they have collected for RocksDB; later releases ignore the call. */
    public void submitBuffered() throws IOException {
        if (isRocksDb()) {
            put(null);
        }
    }

    /** The end of the last message whose entry RocksDB has written. */
    public long writtenUntil() {
        try {
            return ((RocksDBConsumeQueueStore) store.getQueueStore()).getMaxPhyOffsetInConsumeQueue();
        } catch (RocksDBException e) {
            throw new IllegalStateException("the queues in RocksDB cannot be read: " + e, e);
        }
    }

    /** Whether a write to RocksDB is under way. The ends of its queues change only after {@link #writtenUntil} has. */
    public boolean isWriting() {
        return store.getQueueStore() instanceof RocksDBConsumeQueueStore queues && StoreInternals.isWriting(queues);
    }

    /** Makes the queues in RocksDB survive a crash as they are now. RocketMQ writes them without a write-ahead log. */
    public void flushDatabase() throws IOException {
        if (store.getQueueStore() instanceof RocksDBConsumeQueueStore queues) {
            ConsumeQueueRocksDBStorage database = StoreInternals.databaseOf(queues);
            // RocketMQ's own flush omits the table of offsets in 5.3.0.
            RocksDB tables = (RocksDB) HiddenAccess.get(CompatibilityTable.Hidden.NATIVE_DATABASE, database);
            if (!database.hold()) {
                throw new IOException("the queues in RocksDB are closed; rocksdb.log has the cause");
            }
            try (FlushOptions options = new FlushOptions()) {
                tables.flush(
                        options.setWaitForFlush(true).setAllowWriteStall(true),
                        List.of(database.getDefaultCFHandle(), database.getOffsetCFHandle()));
            } catch (RocksDBException e) {
                throw new IOException(e);
            } finally {
                database.release();
            }
        }
    }

    public void sync(List<ConsumeQueueInterface> written) throws IOException {
        if (isRocksDb() && !written.isEmpty()) {
            flushDatabase();
            return;
        }
        for (ConsumeQueueInterface queue : written) {
            // Each call syncs one file.
            MappedFileQueue files = StoreInternals.filesOf(queue).orElseThrow();
            for (int left = files.getMappedFiles().size(); left > 0; left--) {
                queue.flush(0);
            }
        }
    }

    /** Deletes one queue, and no message. */
    public void delete(String topic, int number) throws IOException {
        ConsumeQueueInterface queue = store.getConsumeQueue(topic, number);
        if (queue == null) {
            return;
        }
        if (store.getQueueStore() instanceof RocksDBConsumeQueueStore queues) {
            try {
                queues.destroy(queue);
            } catch (RocksDBException e) {
                throw new IOException(e);
            }
        } else {
            ((ConsumeQueueStore) store.getQueueStore()).destroy(queue);
            String directory = StoreInternals.filesOf(queue).orElseThrow().getStorePath();
            UtilAll.deleteEmptyDirectory(new File(directory).getParentFile());
        }
        store.getConsumeQueueTable().computeIfPresent(topic, (name, siblings) -> {
            siblings.remove(number);
            return siblings.isEmpty() ? null : siblings;
        });
    }
}
