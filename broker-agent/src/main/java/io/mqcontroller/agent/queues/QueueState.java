package io.mqcontroller.agent.queues;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Summarises a queue by its type and its two ends.
 *
 * @param first the offset of the first unexpired message; {@code end} if there is none
 * @param end the offset that the next message gets
 */
public record QueueState(boolean batch, long first, long firstPosition, long end, long lastPosition) {
    /** The position of a message that does not exist or has expired. */
    public static final long NO_POSITION = -1;

    /** A queue that was deleted, or never had a message. */
    public static final QueueState ABSENT = expired(false, 0);

    /** A queue that the master cannot describe, such as a corrupt one. The slave keeps its own. */
    public static final QueueState UNKNOWN = expired(false, -1);

    public static QueueState expired(boolean batch, long end) {
        return new QueueState(batch, end, NO_POSITION, end, NO_POSITION);
    }

    /** Whether the queue has an unexpired message before this position. */
    public boolean beginsBefore(long position) {
        return firstPosition != NO_POSITION && firstPosition < position;
    }

    static QueueState read(DataInput in) throws IOException {
        return new QueueState(in.readBoolean(), in.readLong(), in.readLong(), in.readLong(), in.readLong());
    }

    void write(DataOutput out) throws IOException {
        out.writeBoolean(batch);
        out.writeLong(first);
        out.writeLong(firstPosition);
        out.writeLong(end);
        out.writeLong(lastPosition);
    }
}
