package io.mqcontroller.agent.rocketmq.log;

import java.nio.ByteBuffer;
import java.util.OptionalLong;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.store.DefaultMessageStore;

/**
 * Finds torn messages in what a slave copies over one connection: those at which a start would cut the log. A master whose disk has
 * failed goes on for a moment, and sends zeros for what it could not write.
 */
public final class CopyCheck {
    /** Size, magic code and more, up to the message's own offset in the log. */
    private static final int HEADER_BYTES = 36;

    private static final int OFFSET_POSITION = 28;

    private final DefaultMessageStore store;
    private final LogRanges log;
    private long next;
    /** Batches end anywhere, though mostly where a message does. */
    private boolean messageBeginsAtNext;

    /** Looks at nothing that the log holds already. */
    public CopyCheck(DefaultMessageStore store) {
        this.store = store;
        log = new LogRanges(store);
        next = log.end();
        messageBeginsAtNext = LogTail.halfMessage(store).isEmpty();
    }

    /** Leaves out what has come so far. The check goes on with the next batch that begins with a message. */
    public void skip() {
        long end = log.end();
        if (next < end) {
            next = end;
            messageBeginsAtNext = false;
        }
    }

    /** Where the first torn message begins. One that has not come in full is looked at when it has. */
    public OptionalLong firstTorn() {
        long end = log.end();
        next = Math.max(next, log.begin());
        while (end - next >= Long.BYTES) {
            ByteBuffer header = ByteBuffer.wrap(log.read(next, HEADER_BYTES));
            if (!mayBeginMessage(header)) {
                if (messageBeginsAtNext) {
                    return OptionalLong.of(next);
                }
                skip();
            } else if (next + header.getInt(0) > end) {
                break;
            } else if (!isReadable()) {
                return OptionalLong.of(next);
            } else {
                next += header.getInt(0);
                messageBeginsAtNext = true;
            }
        }
        return OptionalLong.empty();
    }

    private boolean isReadable() {
        boolean checksBody = store.getMessageStoreConfig().isCheckCRCOnRecover();
        return LogTail.sizeAt(store.getCommitLog(), next, checksBody) != LogTail.Reader.UNREADABLE;
    }

    /** The empty rest of a file is copied like a message. */
    private boolean mayBeginMessage(ByteBuffer header) {
        int size = header.getInt(0);
        long room = log.fileSize() - next % log.fileSize();
        return switch (header.getInt(MessageDecoder.MESSAGE_MAGIC_CODE_POSITION)) {
            case MessageDecoder.BLANK_MAGIC_CODE -> size == room;
            case MessageDecoder.MESSAGE_MAGIC_CODE, MessageDecoder.MESSAGE_MAGIC_CODE_V2 ->
                size >= HEADER_BYTES
                        && size <= room
                        && (header.limit() < HEADER_BYTES || header.getLong(OFFSET_POSITION) == next);
            default -> false;
        };
    }
}
