package io.mqcontroller.agent.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds how far two logs hold the same messages, by a binary search that asks little of the other broker. Logs are only
 * appended to and copied, so nothing is common from the first message on that differs.
 */
final class CommonPrefix {
    /** How many messages are sampled between two offsets at the most; between two of them the search goes on. */
    private static final int MAX_SAMPLES = 4_096;

    private final LogTail.Reader mine;
    private final long fileSize;
    private final Same same;

    /** Tells whether the other log has the same at an offset as this one: a message, or the empty rest of a file. */
    @FunctionalInterface
    interface Same {
        boolean at(long offset) throws IOException, InterruptedException;
    }

    CommonPrefix(LogTail.Reader mine, long fileSize, Same same) {
        this.mine = mine;
        this.fileSize = fileSize;
        this.same = same;
    }

    /**
     * @param from where a message begins in this log, and all before it is common
     * @param end no message beyond it is looked at
     * @return the offset of the first message that is not common; {@code end} if there is none
     */
    long end(long from, long end) throws IOException, InterruptedException {
        List<Long> files = new ArrayList<>(List.of(from));
        for (long next = (from / fileSize + 1) * fileSize; next < end; next += fileSize) {
            files.add(next);
        }
        int file = lastCommon(files);
        if (file < 0) {
            return from;
        }
        return endWithin(files.get(file), file + 1 < files.size() ? files.get(file + 1) : end);
    }

    private long endWithin(long begin, long end) throws IOException, InterruptedException {
        long from = begin;
        long until = end;
        while (true) {
            Samples samples = samples(from, until);
            int last = lastCommon(samples.offsets);
            if (last < 0) {
                return from;
            }
            boolean isLast = last + 1 == samples.offsets.size();
            long after = isLast ? samples.end : samples.offsets.get(last + 1);
            if (samples.stride == 1) {
                return isLast ? behindRestOfFile(after, end) : after;
            }
            from = samples.offsets.get(last);
            until = after;
        }
    }

    /**
     * The empty rest of a file says nothing about what is before it, and the other log may have a message in its place
     * that was short enough. So it is checked last.
     */
    private long behindRestOfFile(long offset, long end) throws IOException, InterruptedException {
        boolean isRest = offset < end && mine.sizeAt(offset) == LogTail.Reader.END_OF_FILE;
        return isRest && same.at(offset) ? Math.min(end, (offset / fileSize + 1) * fileSize) : offset;
    }

    /**
     * Index of the last offset that is common; -1 if the first isn't. The last and the first are tried before the
     * others, for mostly it is one of these.
     */
    private int lastCommon(List<Long> offsets) throws IOException, InterruptedException {
        int common = -1;
        int different = offsets.size();
        int tried = offsets.size() - 1;
        while (common + 1 < different) {
            if (same.at(offsets.get(tried))) {
                common = tried;
            } else {
                different = tried;
            }
            tried = common < 0 && different == offsets.size() - 1 ? 0 : (common + different) >>> 1;
        }
        return common;
    }

    /** @param end behind the last message: the limit, the empty rest of a file, or where this log can't be read */
    private record Samples(List<Long> offsets, int stride, long end) {}

    /** Samples messages at equal distances within one file; all of them if there are few. */
    private Samples samples(long from, long limit) {
        List<Long> offsets = new ArrayList<>();
        int stride = 1;
        int skipped = 0;
        long offset = from;
        while (offset < limit) {
            long size = mine.sizeAt(offset);
            if (size == LogTail.Reader.UNREADABLE) {
                return new Samples(offsets, stride, offset);
            } else if (size == LogTail.Reader.END_OF_FILE) {
                return new Samples(offsets, stride, offset);
            }
            if (skipped == 0) {
                offsets.add(offset);
                if (offsets.size() > MAX_SAMPLES) {
                    offsets = everySecond(offsets);
                    stride *= 2;
                }
            }
            skipped = (skipped + 1) % stride;
            offset += size;
        }
        return new Samples(offsets, stride, offset);
    }

    private static List<Long> everySecond(List<Long> all) {
        List<Long> kept = new ArrayList<>();
        for (int i = 0; i < all.size(); i += 2) {
            kept.add(all.get(i));
        }
        return kept;
    }
}
