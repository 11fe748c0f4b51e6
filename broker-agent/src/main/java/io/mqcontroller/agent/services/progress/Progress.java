package io.mqcontroller.agent.services.progress;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Holds the positions of the broker's services at one moment. A lower position repeats messages, and a higher one skips them. */
@NullMarked
public record Progress(Map<Key, Long> values) {
    /** The ordinals are stored. */
    public enum Kind {
        TIMER_READ_TIME(Long.MAX_VALUE),
        TIMER_QUEUE(Long.MAX_VALUE),
        DELAY_LEVEL(0),
        HALF_MESSAGES(0),
        TRANSACTION_OUTCOMES(0),
        /** The last offset that was read, not the next. */
        POP_REVIVAL(-1);

        /** What a missing position stands for. The timer lacks its positions only while it is off, which limits nothing. */
        private final long initial;

        Kind(long initial) {
            this.initial = initial;
        }
    }

    /** @param number the delay level or the queue */
    public record Key(Kind kind, int number) {}

    public Progress {
        values = Map.copyOf(values);
    }

    /** Returns the limit's value of each position that exceeds it. */
    public Map<Key, Long> rewindsTo(Progress limit) {
        Map<Key, Long> rewinds = new HashMap<>();
        values.forEach((key, value) -> {
            long highest = limit.values.getOrDefault(key, key.kind().initial);
            if (value > highest) {
                rewinds.put(key, highest);
            }
        });
        return rewinds;
    }

    static Progress read(DataInput in) throws IOException {
        Map<Key, Long> values = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            values.put(new Key(Kind.values()[in.readUnsignedByte()], in.readInt()), in.readLong());
        }
        return new Progress(values);
    }

    void write(DataOutput out) throws IOException {
        out.writeInt(values.size());
        for (Map.Entry<Key, Long> value : values.entrySet()) {
            out.writeByte(value.getKey().kind().ordinal());
            out.writeInt(value.getKey().number());
            out.writeLong(value.getValue());
        }
    }
}
