package io.mqcontroller.agent.store;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/**
 * Records that a topic, a consumer group or a consume queue was deleted.
 *
 * @param position the end of the commit log at that time, or {@link #NONE}
 */
@NullMarked
public record Deletion(Subject subject, long position) {
    /** The position of a deletion that never happened, or no longer applies. */
    public static final long NONE = -1;

    /** The ordinals are stored and sent. */
    public enum Kind {
        TOPIC,
        GROUP,
        QUEUE
    }

    /** @param number the number of a queue in the topic with this name; otherwise 0 */
    public record Subject(Kind kind, String name, int number) {
        public static Subject topic(String name) {
            return new Subject(Kind.TOPIC, name, 0);
        }

        public static Subject group(String name) {
            return new Subject(Kind.GROUP, name, 0);
        }
    }

    public static Deletion read(DataInput in) throws IOException {
        int kind = in.readUnsignedByte();
        if (kind >= Kind.values().length) {
            throw new IOException("unknown kind of deletion " + kind);
        }
        return new Deletion(new Subject(Kind.values()[kind], in.readUTF(), in.readInt()), in.readLong());
    }

    @SuppressWarnings("EnumOrdinal") // Golden bytes fix the order.
    public void write(DataOutput out) throws IOException {
        out.writeByte(subject.kind().ordinal());
        out.writeUTF(subject.name());
        out.writeInt(subject.number());
        out.writeLong(position);
    }
}
