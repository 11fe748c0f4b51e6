package io.mqcontroller.agent.queues.compaction;

import java.io.IOException;
import java.util.List;

/** Reads one compaction log, here or on the master. */
@FunctionalInterface
interface MessageSource {
    /** @param end the offset behind the log's last message */
    record Page(List<StoredMessage> messages, long end) {}

    /** Returns consecutive messages, from the first one at or behind this offset. May block. */
    Page read(long from, int maxMessages) throws IOException;
}
