package io.mqcontroller.agent.replication;

/**
 * Estimates how many messages a master's log holds behind an offset. It remembers where the log ended when how many
 * messages had been written, and takes those between two such points for equally large. What was written before the
 * first point is reckoned by the mean size of the later ones. For one thread.
 */
public final class MessageCount {
    static final long NOT_KNOWN = -1;
    private static final int ROOM = 256;

    private final long[] ends = new long[ROOM];
    private final long[] counts = new long[ROOM];
    private int size;

    /** The log ends here now, and so many messages have been written since the broker started. */
    public void add(long end, long written) {
        if (size > 0 && end < ends[size - 1]) {
            size = 0;
        }
        if (size > 0 && end == ends[size - 1]) {
            return;
        }
        if (size == ROOM) {
            thin();
        }
        ends[size] = end;
        counts[size++] = written;
    }

    /** Drops every other point of the older half: the end stays fine, and the beginning is not lost. */
    private void thin() {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (i >= ROOM / 2 || i % 2 == 0) {
                ends[kept] = ends[i];
                counts[kept++] = counts[i];
            }
        }
        size = kept;
    }

    /** Messages from this offset on, or {@link #NOT_KNOWN}. */
    public long from(long offset) {
        int last = size - 1;
        if (last < 0) {
            return NOT_KNOWN;
        } else if (offset >= ends[last]) {
            return 0;
        } else if (offset < ends[0]) {
            long counted = counts[last] - counts[0];
            return counted <= 0 ? NOT_KNOWN : counted + part(ends[0] - offset, ends[last] - ends[0], counted);
        }
        int next = last;
        while (ends[next - 1] > offset) {
            next--;
        }
        return counts[last]
                - counts[next]
                + part(ends[next] - offset, ends[next] - ends[next - 1], counts[next] - counts[next - 1]);
    }

    /** Rounded up: a slave that lacks a part of a message lacks that message. */
    private static long part(long bytes, long ofBytes, long ofMessages) {
        return (long) Math.ceil((double) bytes / ofBytes * ofMessages);
    }
}
