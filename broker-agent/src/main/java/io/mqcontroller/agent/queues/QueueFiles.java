package io.mqcontroller.agent.queues;

import io.mqcontroller.agent.compat.DroppedFiles;
import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.log.LogEraser;
import io.mqcontroller.shared.files.FileSync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.apache.rocketmq.store.queue.BatchConsumeQueue;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.NullMarked;

/** Gives access to the bytes of a queue's entries. In simple and batch queues, an entry begins with position, size and tag hash. */
@NullMarked
public record QueueFiles(ConsumeQueueInterface queue, MappedFileQueue files) {
    /** The place of an entry, and what it holds there. With filter bitmaps, {@code tagsCode} is the address of a bitmap. */
    public record Slot(MappedFile file, int at, long logPosition, int size, long tagsCode) {
        private static Slot read(MappedFile file, int at) {
            ByteBuffer bytes = file.sliceByteBuffer().position(at);
            return new Slot(file, at, bytes.getLong(), bytes.getInt(), bytes.getLong());
        }

        /** The number of bytes before it in the queue. */
        private long index() {
            return file.getFileFromOffset() + at;
        }

        /** Uses the channel, because the mapping may be read-only. */
        public void overwrite(long newLogPosition, int newSize, long newTagsCode) throws IOException {
            ByteBuffer bytes = ByteBuffer.allocate(ConsumeQueue.CQ_STORE_UNIT_SIZE)
                    .putLong(newLogPosition)
                    .putInt(newSize)
                    .putLong(newTagsCode)
                    .flip();
            while (bytes.hasRemaining()) {
                file.getFileChannel().write(bytes, (long) at + bytes.position());
            }
        }
    }

    /** Empty for a queue in RocksDB. */
    public static Optional<QueueFiles> of(ConsumeQueueInterface queue) {
        return StoreInternals.filesOf(queue).map(files -> new QueueFiles(queue, files));
    }

    public static List<QueueFiles> allOf(DefaultMessageStore store) {
        return store.getConsumeQueueTable().values().stream()
                .flatMap(topic -> topic.values().stream())
                .flatMap(queue -> of(queue).stream())
                .toList();
    }

    /** The entry that begins at this offset. */
    public Optional<Slot> slotOf(long queueOffset) {
        if (!(queue instanceof BatchConsumeQueue batches)) {
            return slotAt(queueOffset * queue.getUnitSize());
        }
        CqUnit unit = batches.get(queueOffset);
        SelectMappedBufferResult found = unit != null && unit.getQueueOffset() == queueOffset
                ? batches.getBatchMsgIndexBuffer(queueOffset)
                : null;
        if (found == null) {
            return Optional.empty();
        }
        found.release();
        return slotAt(found.getStartOffset());
    }

    /** @param back 1 for the last entry */
    public Optional<Slot> fromEnd(long back) {
        return slotAt(files.getMaxOffset() - back * queue.getUnitSize());
    }

    public long queueOffsetOf(Slot slot) {
        return queue instanceof BatchConsumeQueue
                ? slot.file().sliceByteBuffer().getLong(slot.at() + BatchConsumeQueue.MSG_BASE_OFFSET_INDEX)
                : slot.index() / queue.getUnitSize();
    }

    public boolean beginsWith(Slot slot) {
        return slot.index() == files.getMinOffset();
    }

    /** Durably removes this entry and all later ones, also from what RocketMQ keeps in memory. For a starting store; an entry must remain. */
    public void truncateAt(Slot slot) throws IOException {
        DroppedFiles dropped = DroppedFiles.watch(List.of(files));
        files.truncateDirtyFiles(slot.index());
        if (slot.at() == 0) {
            files.deleteLastMappedFile();
        }
        dropped.delete();
        LogEraser.eraseBehindQueue(files);
        if (queue instanceof ConsumeQueue simple) {
            // Its recover() would also shorten the bitmaps, without erasing them.
            Slot last = fromEnd(1).orElseThrow();
            simple.setMaxPhysicOffset(last.logPosition() + last.size());
            files.setFlushedWhere(Math.min(files.getFlushedWhere(), slot.index()));
        } else {
            queue.recover();
        }
    }

    /** Whether this entry {@linkplain #fromEnd from the end} points before its predecessor. */
    public boolean lostPosition(long back, IntPredicate isMessageSize) {
        return fromEnd(back)
                .flatMap(slot -> fromEnd(back + 1)
                        .filter(before ->
                                isMessageSize.test(before.size()) && before.logPosition() >= slot.logPosition()))
                .isPresent();
    }

    /** The first entry that RocketMQ has written, but not synced. */
    public Optional<Slot> firstUnsynced() {
        for (MappedFile file : files.getMappedFiles()) {
            int synced = file.getFlushedPosition();
            if (synced < file.getWrotePosition()) {
                // After a truncation, RocketMQ may look for its next unsynced entry in a later file, and never sync
                // this one.
                if (files.getFlushedWhere() >= file.getFileFromOffset() + file.getFileSize()) {
                    files.setFlushedWhere(file.getFileFromOffset());
                }
                return slotAt(file.getFileFromOffset() + synced);
            }
        }
        return Optional.empty();
    }

    /** Syncs the files that may have entries for this position or later ones, even if RocketMQ takes them for synced. */
    public void syncFrom(long logPosition) throws IOException {
        for (MappedFile file : files.getMappedFiles()) {
            long last = file.getFileFromOffset() + file.getWrotePosition() - queue.getUnitSize();
            if (slotAt(last).filter(slot -> slot.logPosition() >= logPosition).isPresent()) {
                FileSync.sync(file.getFile().toPath());
            }
        }
    }

    private Optional<Slot> slotAt(long index) {
        MappedFile file = index >= Math.max(0, files.getMinOffset()) && index < files.getMaxOffset()
                ? files.findMappedFileByOffset(index)
                : null;
        if (file == null || !file.hold()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Slot.read(file, (int) (index - file.getFileFromOffset())));
        } finally {
            file.release();
        }
    }
}
