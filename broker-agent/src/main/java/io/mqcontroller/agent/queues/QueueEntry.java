package io.mqcontroller.agent.queues;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;

/**
 * Points from a queue to a message in the commit log.
 *
 * @param count the number of offsets that the entry takes; more than one only in a batch queue
 */
public record QueueEntry(long offset, short count, long position, int size, long tagsCode) {
    public long nextOffset() {
        return offset + count;
    }

    static QueueEntry read(DataInput in) throws IOException {
        return new QueueEntry(in.readLong(), in.readShort(), in.readLong(), in.readInt(), in.readLong());
    }

    void write(DataOutput out) throws IOException {
        out.writeLong(offset);
        out.writeShort(count);
        out.writeLong(position);
        out.writeInt(size);
        out.writeLong(tagsCode);
    }
}
