package io.mqcontroller.agent.retention;

import io.mqcontroller.agent.retention.DiskSpace.Excess;

/**
 * Decides whether a disk that is short needs one more file to be deleted. A deletion may show late: some file systems free blocks in the
 * background, and RocketMQ deletes the files of queues only in its next round. Without a wait, all expired files would go at once.
 */
final class DeletionPace {
    /** Longer than the period of RocketMQ's cleaners. */
    static final long SHOWS_WITHIN_MS = 15_000;

    private final long fileBytes;

    /** Deleted, but still counted as used. */
    private long unseenBytes;

    private long usedBytes;
    private long deletedAtMs;
    private long logEndAtDeletion;
    private boolean waiting;

    DeletionPace(long fileBytes) {
        this.fileBytes = fileBytes;
    }

    /** @param nowMs by a monotonic clock */
    boolean needsDeletion(Excess excess, long logEnd, long nowMs) {
        waiting &= nowMs - deletedAtMs < SHOWS_WITHIN_MS;
        unseenBytes -= Math.max(0, usedBytes - excess.usedBytes());
        // New messages hide a part of what a deletion has freed.
        if (!waiting || unseenBytes < fileBytes / 2) {
            unseenBytes = 0;
        }
        usedBytes = excess.usedBytes();
        // Queues on a disk of their own keep their size if the log does.
        return excess.logBytes() > unseenBytes
                || (excess.queueBytes() > 0 && (!waiting || logEnd - logEndAtDeletion >= fileBytes));
    }

    void onDeletion(long logEnd, long nowMs) {
        unseenBytes += fileBytes;
        deletedAtMs = nowMs;
        logEndAtDeletion = logEnd;
        waiting = true;
    }
}
