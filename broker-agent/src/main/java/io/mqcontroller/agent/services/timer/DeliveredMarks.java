package io.mqcontroller.agent.services.timer;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers which timed messages this commit log has delivered, so that the timer's read time can move back without repeating them. The
 * marks are not stored: a restart only repeats messages. For any thread.
 */
@NullMarked
final class DeliveredMarks {
    /** Each step back of a clock can leave one. */
    private static final int MAX_MARKS = 64;

    /** Oldest first. */
    private final List<Mark> marks = new ArrayList<>();

    private long highestLogEnd;

    /** The messages up to {@code lastMessage} with slots before {@code readMs} have their deliveries before {@code logEnd}. */
    private record Mark(long lastMessage, long readMs, long logEnd) {
        boolean covers(long logPosition, long slotMs) {
            return logPosition <= lastMessage && slotMs < readMs;
        }
    }

    /** @param lastMessage the log position of the last message that was scheduled when the timer had read up to this time */
    synchronized void add(long lastMessage, long readMs, long logEnd) {
        // During a truncation the log is already shorter than the checkpoint needs.
        highestLogEnd = Math.max(highestLogEnd, logEnd);
        if (marks.stream().noneMatch(mark -> mark.covers(lastMessage, readMs - 1))) {
            marks.removeIf(mark -> mark.lastMessage() <= lastMessage && mark.readMs() <= readMs);
            marks.add(new Mark(lastMessage, readMs, highestLogEnd));
        }
        if (marks.size() > MAX_MARKS) {
            marks.remove(0);
        }
    }

    synchronized void onTruncation(long logEnd) {
        marks.removeIf(mark -> mark.logEnd() > logEnd);
        highestLogEnd = logEnd;
    }

    synchronized boolean covers(long logPosition, long slotMs) {
        return marks.stream().anyMatch(mark -> mark.covers(logPosition, slotMs));
    }
}
