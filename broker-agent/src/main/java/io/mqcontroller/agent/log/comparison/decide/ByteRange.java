package io.mqcontroller.agent.log.comparison.decide;

/**
 * A range of bytes in a commit log, by their offsets.
 *
 * @param to behind the last one
 */
public record ByteRange(long from, long to) {
    public static final ByteRange NONE = new ByteRange(0, 0);

    public ByteRange {
        if (from < 0 || to < from) {
            throw new IllegalArgumentException("no range of bytes: from " + from + " to " + to);
        }
    }

    public long length() {
        return to - from;
    }

    public boolean isEmpty() {
        return to == from;
    }

    /** The bytes that are in both ranges; an empty range if there are none. */
    public ByteRange and(ByteRange other) {
        long start = Math.max(from, other.from);
        return new ByteRange(start, Math.max(start, Math.min(to, other.to)));
    }

    @Override
    public String toString() {
        return from + " to " + to;
    }
}
