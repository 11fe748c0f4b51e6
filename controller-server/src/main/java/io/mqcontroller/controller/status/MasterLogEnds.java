package io.mqcontroller.controller.status;

import java.util.Arrays;

/**
 * Ends of a master's log over time, from its heartbeats. When the table is full, every other entry of its older half is
 * dropped, so that it reaches back for hours and is finest near its end.
 */
final class MasterLogEnds {
    private static final int ROOM = 64;

    private final long[] offsets = new long[ROOM];
    private final long[] sinceMs = new long[ROOM];
    private int size;

    /** @param atMs not before that of the last call */
    void add(long offset, long atMs) {
        if (size > 0 && offset < offsets[size - 1]) {
            size = 0; // another log, or one that was cut
        }
        if (size > 0 && offset == offsets[size - 1]) {
            return;
        }
        if (size == ROOM) {
            thin();
        }
        offsets[size] = offset;
        sinceMs[size++] = atMs;
    }

    private void thin() {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (i >= ROOM / 2 || i % 2 == 0) {
                offsets[kept] = offsets[i];
                sinceMs[kept++] = sinceMs[i];
            }
        }
        size = kept;
    }

    /** Where the log ended at this time, or -1 if that is not known. */
    long endAt(long atMs) {
        for (int i = size - 1; i >= 0; i--) {
            if (sinceMs[i] <= atMs) {
                return offsets[i];
            }
        }
        return -1;
    }

    /** Since when the log has had something behind this offset; {@code Long.MAX_VALUE}: it has nothing there. */
    long beyondSinceMs(long offset) {
        int found = Arrays.binarySearch(offsets, 0, size, offset + 1);
        int first = found < 0 ? -found - 1 : found;
        return first < size ? sinceMs[first] : Long.MAX_VALUE;
    }
}
