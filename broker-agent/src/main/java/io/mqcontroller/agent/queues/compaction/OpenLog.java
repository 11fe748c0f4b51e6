package io.mqcontroller.agent.queues.compaction;

import io.mqcontroller.agent.compat.CompactionInternals;
import io.mqcontroller.agent.queues.QueueId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.GetMessageResult;
import org.apache.rocketmq.store.MappedFileQueue;
import org.apache.rocketmq.store.kv.CompactionStore;

/** Reads and appends to one of RocketMQ's compaction logs. One thread at a time may append. */
final class OpenLog implements MessageSource {
    private static final int PAGE_MESSAGES = 1_024;
    private static final int PAGE_BYTES = 1 << 20;

    private final DefaultMessageStore store;
    private final QueueId id;
    private final CheckedCompactionLog log;

    /** @param home names the directories. A log that does not exist gets its files with its first message. */
    OpenLog(DefaultMessageStore store, CompactionStore home, QueueId id) throws IOException {
        this.store = store;
        this.id = id;
        log = new CheckedCompactionLog(store, home, id);
        CompactionInternals.load(log);
        // RocketMQ leaves the index of files empty, and would skip the older files once it has indexed a newer one.
        log.getCQ().refresh();
    }

    long end() {
        return log.getCQ().getMaxOffsetInQueue();
    }

    GetMessageResult pull(String group, long from, int maxMessages, int maxBytes) {
        return log.getMessage(group, id.topic(), id.number(), from, maxMessages, maxBytes);
    }

    @Override
    public Page read(long from, int maxMessages) throws IOException {
        GetMessageResult result = pull("", from, maxMessages, PAGE_BYTES);
        try {
            ByteBuffer copy = ByteBuffer.allocate(result.getBufferTotalSize());
            result.getMessageBufferList().forEach(copy::put);
            return new Page(StoredMessage.split(store, copy.flip()), result.getMaxOffset());
        } finally {
            result.release();
        }
    }

    /** Whether this message is here, or may have been compacted away. Another message can have its offset after a truncation. */
    boolean agreesWith(StoredMessage message) throws IOException {
        List<StoredMessage> next = read(message.offset(), 1).messages();
        if (next.isEmpty()) {
            return true;
        }
        StoredMessage own = next.get(0);
        return own.offset() == message.offset()
                ? own.storedAtWallMs() == message.storedAtWallMs()
                : own.storedAtWallMs() >= message.storedAtWallMs();
    }

    /** Skips a message without a key, as RocketMQ does, and one before the end. */
    void append(StoredMessage message) throws IOException {
        String key = message.fields().getKeys();
        if (key != null && !key.isBlank()) {
            Object status = log.asyncPutMessage(message.bytes().slice(), message.fields())
                    .join()
                    .getPutMessageStatus();
            if (end() <= message.offset()) {
                throw new IOException("offset " + message.offset() + " could not be stored (" + status
                        + "); check the disk and compactionMappedFileSize");
            }
        }
    }

    /** Appends the source's messages up to this offset, or to the source's end. */
    void appendFrom(MessageSource source, long from, long until) throws IOException {
        for (long next = from; next < until; ) {
            Page page = source.read(next, PAGE_MESSAGES);
            if (next >= page.end()) {
                return;
            }
            long before = next;
            for (StoredMessage message : page.messages()) {
                if (message.offset() < until) {
                    append(message);
                }
                next = Math.max(next, message.offset() + 1);
            }
            if (next == before) {
                throw new IOException("offset " + next + " of the compaction log cannot be read");
            }
        }
    }

    void compact() {
        log.compact();
    }

    /** RocketMQ's own flush writes one file at a time, and loses its place in the gaps between files. */
    void flush(int leastPages) {
        files().forEach(files -> files.getMappedFiles().forEach(file -> file.flush(leastPages)));
    }

    /** Unmaps the files, and deletes those that have not been moved away. */
    void destroy() {
        files().forEach(MappedFileQueue::destroy);
    }

    private List<MappedFileQueue> files() {
        return List.of(log.getLog(), log.getCQ().getMappedFileQueue());
    }
}
