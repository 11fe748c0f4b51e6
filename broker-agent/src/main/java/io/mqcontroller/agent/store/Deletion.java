package io.mqcontroller.agent.store;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * Records that a consume queue was deleted, usually with its topic.
 *
 * @param position the end of the commit log at that time, or {@link #NONE}
 */
@NullMarked
public record Deletion(Subject subject, long position) {
    /** The position of a deletion that never happened, or no longer applies. */
    public static final long NONE = -1;

    /** Names the queue. */
    public record Subject(String topic, int number) {}

    public static Deletion read(DataInput in) throws IOException {

        return new Deletion(new Subject(in.readUTF(), in.readInt()), in.readLong());
    }

    public void write(DataOutput out) throws IOException {

        out.writeUTF(subject.topic());
        out.writeInt(subject.number());
        out.writeLong(position);
    }
}
