package io.mqcontroller.agent.rocketmq.queues;

import io.mqcontroller.agent.rocketmq.compat.QueueStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.logging.org.slf4j.Logger;
import org.apache.rocketmq.logging.org.slf4j.LoggerFactory;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.config.StorePathConfigHelper;
import org.apache.rocketmq.store.queue.ConsumeQueueInterface;
import org.apache.rocketmq.store.queue.CqUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Derives the queue entries again that were not known to be synced before a crash. An entry can lie on two pages, of which a power cut
 * keeps either, and RocketMQ accepts every entry that has a size. {@link QueueRecovery} restores the entries that are missing.
 *
 * <p>RocketMQ's recovery dispatches most of their messages anyway, so only the others are read from the commit log here.
 */
@NullMarked
final class UnsyncedEntries {
    private static final Logger LOG = LoggerFactory.getLogger("RocketmqBroker");

    private final DefaultMessageStore store;
    private final StoreQueues queues;
    private final EntryRepair repair;
    private final Path checkpointFile;
    private final boolean aborted;
    private boolean endsChecked;
    private long checkedFrom = Long.MAX_VALUE;
    private long checkedUntil;
    private volatile boolean finished;

    /** To be created before the store is loaded. */
    UnsyncedEntries(DefaultMessageStore store, StoreQueues queues, EntryRepair repair, Path checkpointFile) {
        this.checkpointFile = checkpointFile;
        this.store = store;
        this.queues = queues;
        this.repair = repair;
        aborted = Files.exists(Path.of(
                StorePathConfigHelper.getAbortFile(store.getMessageStoreConfig().getStorePathRootDir())));
        finished = new QueueStorage(store).isRocksDb();
    }

    /** To be called before RocketMQ dispatches this message. */
    void beforeDispatch(DispatchRequest message) {
        if (finished) {
            return;
        }
        try {
            checkEnds();
            dropWrongEnds(message);
            repair.correct(message);
            checkedFrom = Math.min(checkedFrom, message.getCommitLogOffset());
            checkedUntil = message.getCommitLogOffset() + message.getMsgSize();
        } catch (IOException e) {
            LOG.warn("agent: a queue entry cannot be corrected; check the disk: {}", e.toString());
            // Leaves all earlier messages to finish(), whose failure keeps this replica from being elected.
            checkedFrom = Long.MAX_VALUE;
        }
    }

    /** Checks the entries whose messages were not dispatched, and returns the position before which all are synced. Needs a paused dispatcher. */
    long finish(Optional<QueueCheckpoint> checkpoint) throws IOException {
        long logEnd = store.getMaxPhyOffset();
        boolean crashed = aborted
                || checkpoint
                        .filter(found -> found.closedAt() == QueueCheckpoint.OPEN)
                        .isPresent();
        long recoveredFrom =
                Math.min(checkedFrom, checkpoint.map(QueueCheckpoint::asOf).orElse(store.getReputFromOffset()));
        long synced = crashed
                ? checkpoint
                        .map(found -> found.syncedUntil().orElse(recoveredFrom))
                        .orElse(recoveredFrom)
                : logEnd;
        if (!finished) {
            checkEnds();
            queues.scan(synced, Math.min(checkedFrom, logEnd), message -> {
                if (checkpoint.isPresent()) {
                    truncateAtGap(message);
                }
                repair.correct(message);
            });
            queues.scan(Math.max(synced, Math.max(checkedFrom, checkedUntil)), logEnd, repair::correct);
            finished = true;
        }
        return Math.min(synced, logEnd);
    }

    /**
     * If RocketMQ's recovery begins after a queue's first lost entry, it appends later messages in the wrong places. Pages that have
     * survived behind them can give the queue its correct end again.
     */
    private void truncateAtGap(DispatchRequest message) throws IOException {
        for (Map.Entry<QueueId, QueueEntry> entry : queues.entriesOf(message).entrySet()) {
            long offset = entry.getValue().offset();
            if (queues.listed(entry.getKey()) instanceof ConsumeQueue queue
                    && offset > queue.getMinOffsetInQueue()
                    && offset < queue.getMaxOffsetInQueue()) {
                CqUnit unit = queue.get(offset);
                if (unit != null
                        && unit.getPos() > message.getCommitLogOffset()
                        && queues.derivedAt(entry.getKey(), unit.getPos())
                                .filter(later -> later.offset() > offset)
                                .isPresent()) {
                    queues.keep(entry.getKey(), offset);
                }
            }
        }
    }

    /** Must precede the first append. */
    private void checkEnds() throws IOException {
        if (!endsChecked) {
            for (QueueFiles files : QueueFiles.allOf(store)) {
                dropDisorderedEnd(files);
            }
            if (store.getMessageStoreConfig().isEnableConsumeQueueExt()) {
                new BitmapRepair(store, queues)
                        .run(
                                aborted
                                        ? QueueCheckpoint.read(checkpointFile)
                                                .map(found ->
                                                        found.syncedUntil().orElse(found.asOf()))
                                                .orElse(Long.MAX_VALUE)
                                        : Long.MAX_VALUE);
            }
            endsChecked = true;
        }
    }

    /** If the last entry has lost its position, the messages that are dispatched again would count as new ones. */
    private void dropDisorderedEnd(QueueFiles files) throws IOException {
        if (files.lostPosition(1, queues::isMessageSize)) {
            files.dropLast();
        }
    }

    /** RocketMQ would take this message for a repetition of that entry. A first message replaces its queue anyway. */
    private void dropWrongEnds(DispatchRequest message) throws IOException {
        for (Map.Entry<QueueId, QueueEntry> entry : queues.entriesOf(message).entrySet()) {
            ConsumeQueueInterface queue = queues.listed(entry.getKey());
            QueueEntry derived = entry.getValue();
            if (derived.offset() > 0 && derived.nextOffset() == StoreQueues.end(queue)) {
                Optional<QueueFiles> files = QueueFiles.of(queue);
                if (files.flatMap(found -> found.fromEnd(1))
                        .filter(last -> repair.hasWrongPosition(entry.getKey(), derived, last))
                        .isPresent()) {
                    files.orElseThrow().dropLast();
                    queues.onOverwritten(queue);
                }
            }
        }
    }
}
