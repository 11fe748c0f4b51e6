package io.mqcontroller.agent.queues.recover;

import io.mqcontroller.agent.log.LogEraser;
import io.mqcontroller.agent.queues.QueueEntry;
import io.mqcontroller.agent.queues.QueueFiles;
import io.mqcontroller.agent.queues.QueueId;
import io.mqcontroller.agent.queues.StoreQueues;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.file.Path;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.ConsumeQueueExt;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.apache.rocketmq.store.config.StorePathConfigHelper;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.jspecify.annotations.NullMarked;

/**
 * Detaches queue entries from filter bitmaps that are lost or were not synced, so that filters are evaluated on their messages. The tag
 * hash is stored beside the bitmap, and RocketMQ gives the addresses of lost bitmaps to the next messages, by whose tags the old entries
 * would then be filtered.
 *
 * <p>This is a step of {@link QueueReplay}, before its first append. The replay cannot prove a bitmap as it proves an entry, because a
 * bitmap depends on the consumers' filters at the time of dispatch, which the commit log does not have.
 */
@NullMarked
record BitmapRepair(DefaultMessageStore store, StoreQueues queues) {
    private static final long FIRST_ADDRESS = Long.MIN_VALUE;

    void run(RecoveryPoint point) throws IOException {
        long syncedUntil = point.crashed() ? point.syncedUntil() : Long.MAX_VALUE;
        for (QueueFiles files : QueueFiles.allOf(store)) {
            if (files.queue() instanceof ConsumeQueue queue) {
                if (point.crashed()) {
                    // Entries behind a lost page could return with their addresses.
                    LogEraser.eraseBehindEntries(files.files());
                }
                eraseResidue(queue, detach(queue, files, syncedUntil));
            }
        }
    }

    /** Returns the address of a bitmap near the end that is intact, or the first address. */
    private long detach(ConsumeQueue queue, QueueFiles files, long syncedUntil) throws IOException {
        // Bitmaps are synced after their entries, so the one before a lost bitmap may be torn.
        boolean nextIsLost = false;
        for (long back = 1; files.fromEnd(back).isPresent(); back++) {
            QueueFiles.Slot slot = files.fromEnd(back).orElseThrow();
            boolean lostPosition = files.lostPosition(back, queues::isMessageSize);
            if (!lostPosition && slot.logPosition() < store.getMinPhyOffset()) {
                break;
            }
            if (ConsumeQueueExt.isExtAddr(slot.tagsCode())) {
                boolean lost =
                        lostPosition || slot.logPosition() >= syncedUntil || queue.getExt(slot.tagsCode()) == null;
                if (!lost && !nextIsLost) {
                    return slot.tagsCode();
                }
                nextIsLost = lost;
                // An entry without a message is corrected or truncated later.
                long tagsCode = queues.derivedAt(QueueId.of(queue), slot.logPosition())
                        .map(QueueEntry::tagsCode)
                        .orElse(0L);
                slot.overwrite(slot.logPosition(), slot.size(), tagsCode);
            }
        }
        return FIRST_ADDRESS;
    }

    /** RocketMQ only moves the end of the bitmaps. The next lost page would expose the old bytes, on which its recovery can fail. */
    private void eraseResidue(ConsumeQueue queue, long intact) throws IOException {
        MessageStoreConfig config = store.getMessageStoreConfig();
        String root = StorePathConfigHelper.getStorePathConsumeQueueExt(config.getStorePathRootDir());
        Path directory = Path.of(root, queue.getTopic(), Integer.toString(queue.getQueueId()));
        MappedFileQueue bitmaps =
                new MappedFileQueue(directory.toString(), config.getMappedFileSizeConsumeQueueExt(), null);
        try {
            MappedFile last = bitmaps.load() ? bitmaps.getLastMappedFile() : null;
            if (last != null) {
                long begin = FIRST_ADDRESS + last.getFileFromOffset();
                last.setWrotePosition((int) (endFrom(queue, Math.max(intact, begin)) - begin));
                LogEraser.eraseBehindEntries(bitmaps);
            }
        } finally {
            for (MappedFile file : bitmaps.getMappedFiles()) {
                file.shutdown(0);
                file.getFileChannel().close();
            }
        }
    }

    private static long endFrom(ConsumeQueue queue, long address) {
        long end = address;
        try {
            for (var bitmap = queue.getExt(end); bitmap != null; bitmap = queue.getExt(end)) {
                end += bitmap.getSize();
            }
            return end;
        } catch (BufferUnderflowException residue) {
            return end;
        }
    }
}
