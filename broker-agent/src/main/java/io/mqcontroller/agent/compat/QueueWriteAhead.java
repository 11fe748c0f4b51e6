package io.mqcontroller.agent.compat;

import static org.apache.rocketmq.store.ConsumeQueue.CQ_STORE_UNIT_SIZE;
import static org.apache.rocketmq.store.logfile.DefaultMappedFile.OS_PAGE_SIZE;

import io.mqcontroller.agent.compat.RocketMqRelease.Trait;
import io.mqcontroller.agent.jobs.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.store.CommitLogDispatcher;
import org.apache.rocketmq.store.ConsumeQueue;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.logfile.MappedFile;

/**
 * Writes a message's entry into its queue's file before RocketMQ does, and holds up all queues for as long as that fails. RocketMQ goes on
 * without an entry that the disk does not take. Up to 5.3 the queue grows by zeros, which consumers skip, and their offsets reach the next
 * master. Later releases give the place to the next message, and the queue is out of step with those of other replicas for good. To look
 * at the entry afterwards would be too late: a consumer may have been there first. Needed in all releases.
 */
public final class QueueWriteAhead implements CommitLogDispatcher {
    /** Later releases stand still on a disk that has failed, and a full one refuses only new pages: they are spared the other writes. */
    private static final boolean EVERY_ENTRY = RocketMqRelease.running().has(Trait.QUEUE_GROWS_BY_FAILED_ENTRY);

    /** RocketMQ logs the failure and tries the message again at once. */
    private static final long PAUSE_MS = 1_000;

    private final DefaultMessageStore store;

    public QueueWriteAhead(DefaultMessageStore store) {
        this.store = store;
    }

    /** Before the store is loaded. */
    public static void addTo(DefaultMessageStore store) {
        store.getDispatcherList().addFirst(new QueueWriteAhead(store));
    }

    @Override
    public void dispatch(DispatchRequest message) {
        if (getsEntry(message)
                && !FileQueueStore.awaitsRecovery(store)
                && (EVERY_ENTRY || beginsPage(message))
                && store.findConsumeQueue(message.getTopic(), message.getQueueId()) instanceof ConsumeQueue queue
                && isNextIn(queue, message)) {
            write(queue, message);
        }
    }

    private static boolean getsEntry(DispatchRequest message) {
        int type = MessageSysFlag.getTransactionValue(message.getSysFlag());
        return type == MessageSysFlag.TRANSACTION_NOT_TYPE || type == MessageSysFlag.TRANSACTION_COMMIT_TYPE;
    }

    private boolean beginsPage(DispatchRequest message) {
        int fileBytes = store.getMessageStoreConfig().getMappedFileSizeConsumeQueue();
        long lastByte = message.getConsumeQueueOffset() * CQ_STORE_UNIT_SIZE % fileBytes + CQ_STORE_UNIT_SIZE - 1;
        return lastByte % OS_PAGE_SIZE < CQ_STORE_UNIT_SIZE;
    }

    /** An entry that RocketMQ does not write as well would lie behind the queue's end, where the next start finds it. */
    private static boolean isNextIn(ConsumeQueue queue, DispatchRequest message) {
        return message.getConsumeQueueOffset() == queue.getMaxOffsetInQueue()
                && message.getCommitLogOffset() >= queue.getMaxPhysicOffset();
    }

    private static void write(ConsumeQueue queue, DispatchRequest message) {
        ByteBuffer entry = ByteBuffer.allocate(CQ_STORE_UNIT_SIZE)
                .putLong(message.getCommitLogOffset())
                .putInt(message.getMsgSize())
                .putLong(message.getTagsCode())
                .flip();
        try {
            // Begins a new file if need be.
            MappedFile file = StoreInternals.filesOf(queue).orElseThrow().getLastMappedFile(0);
            if (file == null) {
                throw new IOException("its next file can't be made");
            }
            while (entry.hasRemaining()) {
                file.getFileChannel().write(entry, file.getWrotePosition() + entry.position());
            }
        } catch (IOException e) {
            Wait.backOff(PAUSE_MS);
            throw new UncheckedIOException(
                    "agent: queue " + queue.getQueueId() + " of " + queue.getTopic()
                            + " cannot be written; consumers receive no new messages from this broker until its disk"
                            + " is writable again",
                    e);
        }
    }
}
