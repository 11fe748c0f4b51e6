package io.mqcontroller.agent.log.comparison;

import io.mqcontroller.agent.log.MessageBytes;
import io.mqcontroller.agent.log.MessageHeader;
import io.mqcontroller.agent.log.MessageSearch;
import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.rocketmq.common.message.MessageDecoder;

/**
 * Checks the messages in a range of a log by their own checksums. RocketMQ's checksum covers the body of a message;
 * damage elsewhere is found only if it makes the message unreadable, or puts it in the wrong place.
 */
final class MessageValidator {
    private final LogCopy log;
    private final long fileSize;

    /**
     * The result of a check.
     *
     * @param whole all messages are there, and pass their checksums
     * @param layout of whole ones: the same for messages with the same positions and bodies
     * @param zeros in their topics and properties
     */
    record Check(boolean whole, long layout, long zeros) {
        private static final Check DAMAGED = new Check(false, 0, 0);
    }

    MessageValidator(LogCopy log, long fileSize) {
        this.log = log;
        this.fileSize = fileSize;
    }

    /** Checks the messages that lie in the range, or reach into it. */
    Check check(ByteRange range) throws IOException, InterruptedException {
        CRC32C layout = new CRC32C();
        long zeros = 0;
        long offset = beginBefore(range.from());
        while (offset < range.to()) {
            MessageHeader header = new MessageHeader(ByteBuffer.wrap(log.read(offset, MessageHeader.BYTES)));
            if (header.isRestOfFile()) {
                offset = (offset / fileSize + 1) * fileSize;
                continue;
            }
            Optional<MessageBytes> message =
                    header.isMessageAt(offset) ? readWhole(offset, header.size()) : Optional.empty();
            if (message.isEmpty()) {
                return Check.DAMAGED;
            }
            zeros += message.get().zerosAfterBody();
            layout.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                    .putLong(offset)
                    .putInt(header.bodyChecksum())
                    .flip());
            offset += header.size();
        }
        return new Check(true, layout.getValue(), zeros);
    }

    private Optional<MessageBytes> readWhole(long offset, int size) throws IOException, InterruptedException {
        if (size < MessageHeader.BYTES || offset % fileSize + size > fileSize) {
            return Optional.empty();
        }
        byte[] bytes = log.read(offset, size);
        boolean whole = bytes.length == size
                && MessageDecoder.decode(ByteBuffer.wrap(bytes), true, false, false, false, true) != null;
        return whole ? Optional.of(new MessageBytes(bytes)) : Optional.empty();
    }

    /** Where the message begins in which this byte lies; at the latest where its file does. */
    private long beginBefore(long offset) throws IOException, InterruptedException {
        long file = offset / fileSize * fileSize;
        return MessageSearch.lastBeginning(log::read, file, offset).orElse(file);
    }
}
