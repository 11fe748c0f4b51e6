package io.mqcontroller.agent.queues.compaction;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.apache.rocketmq.store.DispatchRequest;

/** Holds a message as it is stored, with its parsed fields. */
record StoredMessage(DispatchRequest fields, ByteBuffer bytes) {
    /** Splits messages that follow each other. They share the buffer. */
    static List<StoredMessage> split(DefaultMessageStore store, ByteBuffer messages) throws IOException {
        List<StoredMessage> all = new ArrayList<>();
        for (int at = messages.position(); at < messages.limit(); ) {
            // The checksum of the properties covers the position, which a compaction log rewrites.
            DispatchRequest fields =
                    store.checkMessageAndReturnSize(messages.slice(at, messages.limit() - at), false, false, false);
            if (!fields.isSuccess() || fields.getMsgSize() <= 0) {
                throw new IOException("a message of a compaction log is corrupt");
            }
            all.add(new StoredMessage(fields, messages.slice(at, fields.getMsgSize())));
            at += fields.getMsgSize();
        }
        return all;
    }

    long offset() {
        return fields.getConsumeQueueOffset();
    }

    long storedAtWallMs() {
        return fields.getStoreTimestamp();
    }
}
