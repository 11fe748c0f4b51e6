package io.mqcontroller.agent.log;

import static org.apache.rocketmq.store.logfile.DefaultMappedFile.OS_PAGE_SIZE;

import java.nio.ByteBuffer;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;

/**
 * Finds torn messages in what a slave copies over one connection: those at which a start would cut the log, and those that lack the end of
 * their properties. A master whose disk has failed goes on for a moment, and sends zeros for the pages that it could not write.
 */
public final class CopyCheck {
    private final DefaultMessageStore store;
    private final LogRanges log;
    private final Consumer<DispatchRequest> received;
    private long next;
    /** Batches end anywhere, though mostly where a message does. */
    private boolean messageBeginsAtNext;

    /**
     * Looks at nothing that the log holds already.
     *
     * @param received gets each checked message
     */
    public CopyCheck(DefaultMessageStore store, Consumer<DispatchRequest> received) {
        this.received = received;
        this.store = store;
        log = new LogRanges(store);
        next = log.end();
        messageBeginsAtNext = LogTail.halfMessage(store).isEmpty();
    }

    /** Leaves out what has come so far, but nothing from this offset on, at which a message begins. */
    public void skipUntil(long offset) {
        long until = Math.min(offset, log.end());
        if (next < until) {
            next = until;
            messageBeginsAtNext = until == offset;
        }
    }

    /** Where the first torn message begins. One that has not come in full is looked at when it has. */
    public OptionalLong firstTorn() {
        long end = log.end();
        next = Math.max(next, log.begin());
        while (end - next >= MessageHeader.MIN_BYTES) {
            MessageHeader header = new MessageHeader(ByteBuffer.wrap(log.read(next, MessageHeader.BYTES)));
            if (!mayBeginMessage(header)) {
                if (messageBeginsAtNext) {
                    return OptionalLong.of(next);
                }
                // The check continues with the next batch that begins with a message.
                next = end;
            } else if (next + header.size() > end) {
                break;
            } else if (!isReadable() || (header.isMessage() && lacksLastPage(header.size()))) {
                return OptionalLong.of(next);
            } else {
                next += header.size();
                messageBeginsAtNext = true;
            }
        }
        return OptionalLong.empty();
    }

    private boolean isReadable() {
        boolean checksBody = store.getMessageStoreConfig().isCheckCRCOnRecover();
        return LogTail.sizeAt(store.getCommitLog(), next, checksBody, received) != LogTail.Reader.UNREADABLE;
    }

    /**
     * No checksum covers the properties, with which a message ends. Those of a batch may end with a zero, as their producer likes, so
     * only zeros from the beginning of a page on count. Larger pages begin where one of 4 KiB does.
     */
    private boolean lacksLastPage(int size) {
        long end = next + size;
        int inLastPage = (int) ((end - 1) % log.fileSize() % OS_PAGE_SIZE) + 1;
        if (inLastPage >= size || !log.areZeros(end - 1, 1) || !log.areZeros(end - inLastPage, inLastPage)) {
            return false;
        }
        MessageExt message = MessageDecoder.decode(ByteBuffer.wrap(log.read(next, size)), false);
        // One without properties ends with their length.
        return message == null || message.getProperties() != null;
    }

    /** The empty rest of a file is copied like a message. */
    private boolean mayBeginMessage(MessageHeader header) {
        long room = log.fileSize() - next % log.fileSize();
        if (header.isRestOfFile()) {
            return header.size() == room;
        }
        boolean message = header.isComplete() ? header.isMessageAt(next) : header.isMessage();
        return message && header.size() >= MessageHeader.BYTES && header.size() <= room;
    }
}
