package io.mqcontroller.agent.queues.compaction;

/**
 * Tells how a compaction log relates to its consume queue on the same replica.
 *
 * @param end the offset behind the log's last message
 */
record LogState(Fault fault, long end, long queueEnd) {
    enum Fault {
        NONE,
        /** The log has missed an offset, or was built without the agent. */
        INCOMPLETE,
        /** The queue has later messages. */
        SHORT,
        /** The log has messages that the queue does not have. */
        LONG
    }

    /** Whether a slave needs the log of a master that ends at this offset. */
    boolean needsCopy(long masterEnd) {
        return switch (fault) {
            // An unmodified master does not tell the end of a queue whose messages have expired.
            case NONE -> end == 0 && masterEnd > 0;
            case INCOMPLETE -> masterEnd > 0 || queueEnd == 0;
            case SHORT -> end < masterEnd;
            case LONG -> end > masterEnd;
        };
    }
}
