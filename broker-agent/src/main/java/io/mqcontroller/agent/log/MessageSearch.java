package io.mqcontroller.agent.log;

import java.io.IOException;
import java.util.OptionalLong;

/** Searches a commit log backwards for the beginning of a message. A message has no link to the one before it. */
public final class MessageSearch {
    private static final int WINDOW_BYTES = 64 << 10;

    /** Reads at most {@code length} bytes of a log. */
    @FunctionalInterface
    public interface Bytes {
        byte[] read(long from, int length) throws IOException, InterruptedException;
    }

    private MessageSearch() {}

    /** The highest offset from {@code lowest} to {@code highest} at which a message header names its own place. */
    public static OptionalLong lastBeginning(Bytes log, long lowest, long highest)
            throws IOException, InterruptedException {
        for (long windowEnd = highest + 1; windowEnd > lowest; windowEnd -= WINDOW_BYTES) {
            long window = Math.max(lowest, windowEnd - WINDOW_BYTES);
            byte[] bytes = log.read(window, (int) (windowEnd - window) + MessageHeader.BYTES);
            int last = (int) Math.min(windowEnd - window - 1, bytes.length - MessageHeader.BYTES);
            for (int at = last; at >= 0; at--) {
                if (MessageHeader.isMessageAt(bytes, at, window + at)) {
                    return OptionalLong.of(window + at);
                }
            }
        }
        return OptionalLong.empty();
    }
}
