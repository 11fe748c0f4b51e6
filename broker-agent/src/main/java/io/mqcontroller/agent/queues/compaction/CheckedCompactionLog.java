package io.mqcontroller.agent.queues.compaction;

import io.mqcontroller.agent.compat.CompactionInternals;
import io.mqcontroller.agent.log.MessageHeader;
import io.mqcontroller.agent.queues.QueueId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.kv.CompactionLog;
import org.apache.rocketmq.store.kv.CompactionStore;
import org.apache.rocketmq.store.logfile.MappedFile;
import org.jspecify.annotations.NullMarked;

/**
 * Aborts a compaction whose output lacks a message. If RocketMQ cannot create a file, as without space or file descriptors, it skips the
 * message, and replaces the log anyway.
 *
 * <p>The methods that see the failure have hidden types, and cannot be overridden. So this counts the attempts to write instead.
 */
@NullMarked
final class CheckedCompactionLog extends CompactionLog {
    /** Unbound for the dispatcher, which appends to the same log meanwhile. */
    private static final ScopedValue<AtomicLong> WRITES = ScopedValue.newInstance();

    private final QueueId id;

    CheckedCompactionLog(DefaultMessageStore store, CompactionStore home, QueueId id) throws IOException {
        super(store, home, id.topic(), id.number());
        this.id = id;
        CompactionInternals.beforeEachWrite(this, () -> {
            if (WRITES.isBound()) {
                WRITES.get().incrementAndGet();
            }
        });
    }

    /** RocketMQ logs a failure, and leaves the output. */
    void compact() {
        ScopedValue.where(WRITES, new AtomicLong()).run(() -> CompactionInternals.compact(this));
    }

    /** The last step before the replacement. */
    @Override
    protected void putEndMessage(MappedFileQueue output) {
        long missing = WRITES.get().get()
                - output.getMappedFiles().stream()
                        .mapToLong(CheckedCompactionLog::countMessages)
                        .sum();
        if (missing > 0) {
            throw new IllegalStateException("agent: the log of " + id + " stays uncompacted: " + missing
                    + " messages could not be written; check the free space and the limit of open files");
        }
        super.putEndMessage(output);
    }

    private static long countMessages(MappedFile file) {
        ByteBuffer bytes = file.sliceByteBuffer();
        long count = 0;
        int at = 0;
        while (at < file.getWrotePosition()) {
            MessageHeader header = new MessageHeader(bytes.position(at));
            if (!header.isRestOfFile()) {
                count++;
            }
            at += header.size();
        }
        return count;
    }
}
