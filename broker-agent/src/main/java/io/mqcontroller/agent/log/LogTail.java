package io.mqcontroller.agent.log;

import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.rocketmq.store.CommitLog;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.SelectMappedBufferResult;

/**
 * Finds an unreadable end of a log. RocketMQ writes its log through mapped memory, and when the disk is full it goes
 * on for a while as if there were room; these pages are empty. At its next start it would cut them off. A broker that
 * becomes a slave in the same process keeps them, and refuses to cut its log to where its master's begins: no message
 * begins there.
 */
public final class LogTail {
    private LogTail() {}

    /** Reads the length of the message at an offset, in bytes; {@link #END_OF_FILE}; or {@link #UNREADABLE}. */
    @FunctionalInterface
    interface Reader {
        long END_OF_FILE = 0;
        long UNREADABLE = -1;

        long sizeAt(long offset);
    }

    /**
     * Where the unreadable end begins, if there is one. Nothing may be written meanwhile.
     *
     * @param from where a message begins, or the log ends, up to which all can be read
     */
    public static OptionalLong firstUnreadable(DefaultMessageStore store, long from) {
        return firstUnreadable(
                Math.max(from, store.getMinPhyOffset()),
                store.getMaxPhyOffset(),
                store.getMessageStoreConfig().getMappedFileSizeCommitLog(),
                offset -> sizeAt(store.getCommitLog(), offset, true));
    }

    /** Where the last whole message ends, if more follows: a slave copies in batches that end anywhere. */
    public static OptionalLong halfMessage(DefaultMessageStore store) {
        LogRanges log = new LogRanges(store);
        long end = log.end();
        long lastFile = end - end % log.fileSize();
        long dispatched = store.getReputFromOffset();
        // The empty rest of a file is copied like a message. 5.3.0 takes a part of it for all, and skips it.
        // Only the last file can end in half a message, so a dispatcher's long backlog is not searched.
        long from = Math.max(
                dispatched > end || dispatched < lastFile - log.fileSize() ? lastFile : dispatched, log.begin());
        return firstUnreadable(from, end, log.fileSize(), offset -> {
            long size = sizeAt(store.getCommitLog(), offset, false);
            return size == Reader.END_OF_FILE && offset >= lastFile ? Reader.UNREADABLE : size;
        });
    }

    static OptionalLong firstUnreadable(long from, long end, long fileSize, Reader log) {
        long offset = from;
        while (offset < end) {
            long size = log.sizeAt(offset);
            if (size < 0) {
                return OptionalLong.of(offset);
            }
            offset = size == Reader.END_OF_FILE ? (offset / fileSize + 1) * fileSize : offset + size;
        }
        return OptionalLong.empty();
    }

    static long sizeAt(CommitLog log, long offset, boolean checksBody) {
        return sizeAt(log, offset, checksBody, message -> {});
    }

    /** @param found gets the message, if there is an intact one */
    static long sizeAt(CommitLog log, long offset, boolean checksBody, Consumer<DispatchRequest> found) {
        SelectMappedBufferResult part = log.getData(offset);
        if (part == null) {
            return Reader.UNREADABLE;
        }
        try {
            ByteBuffer bytes = part.getByteBuffer();
            DispatchRequest message = log.checkMessageAndReturnSize(bytes, checksBody, false);
            if (message.isSuccess() && message.getMsgSize() > 0) {
                found.accept(message);
            }
            return message.isSuccess() ? message.getMsgSize() : Reader.UNREADABLE;
        } catch (InternalError noPage) {
            return Reader.UNREADABLE;
        } finally {
            part.release();
        }
    }
}
