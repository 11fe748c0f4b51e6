package io.mqcontroller.agent.queues;

import io.mqcontroller.agent.log.LogRanges;
import java.io.IOException;
import java.util.Optional;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.jspecify.annotations.NullMarked;

/** Reads the headers of the messages in a commit log, as RocketMQ's dispatcher sees them. */
@NullMarked
public record LogMessages(DefaultMessageStore store) {
    public interface Visitor {
        void visit(DispatchRequest message) throws IOException;
    }

    /** Empty unless a message begins at this position. */
    public Optional<DispatchRequest> at(long position) {
        return read(position, new LogRanges(store).sizeAt(position));
    }

    /** Visits the unexpired messages that begin in this range, and returns the position after them. */
    public long forEach(long from, long end, Visitor visitor) throws IOException {
        LogRanges log = new LogRanges(store);
        long at = Math.max(from, log.begin());
        if (at < end && log.sizeAt(at) < 0) {
            at -= at % log.fileSize();
        }
        while (at < end) {
            long size = log.sizeAt(at);
            Optional<DispatchRequest> message = read(at, size);
            if (at >= from && message.isPresent()) {
                visitor.visit(message.get());
            }
            at += size > 0 ? size : log.fileSize() - at % log.fileSize();
        }
        return at;
    }

    private Optional<DispatchRequest> read(long position, long size) {
        SelectMappedBufferResult bytes = size > 0 ? store.getCommitLog().getMessage(position, (int) size) : null;
        if (bytes == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(store.checkMessageAndReturnSize(bytes.getByteBuffer(), false, false, false))
                    .filter(DispatchRequest::isSuccess);
        } finally {
            bytes.release();
        }
    }
}
