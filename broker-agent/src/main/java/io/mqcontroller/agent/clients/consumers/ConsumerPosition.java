package io.mqcontroller.agent.clients.consumers;

import org.jspecify.annotations.NullMarked;

/**
 * Decides whether one consumer's offsets in one queue count a former master's messages. Requests carry no epoch, so that is assumed of
 * any offset beyond the safe one, until the consumer has pulled from a valid offset.
 */
@NullMarked
final class ConsumerPosition {
    private static final long NONE = -1;

    private final long endAtPromotion;
    private long pulledFrom = NONE;
    /** The highest offset that was rejected. */
    private long staleOffset = NONE;

    private boolean committedAgain;

    ConsumerPosition(long endAtPromotion) {
        this.endAtPromotion = endAtPromotion;
    }

    /** The highest offset that skips no new message, given what this master has recorded for the group. */
    long safeOffset(long committed) {
        return Math.max(endAtPromotion, committed);
    }

    /** A rejection changes nothing for the next pull, because its response may be lost. */
    synchronized boolean acceptsPull(long offset, long committed) {
        if (pulledFrom == NONE && offset > safeOffset(committed)) {
            return reject(offset);
        }
        pulledFrom = offset;
        return true;
    }

    /** A consumer that was moved back repeats its stale commit until it has processed a new message, however far it has prefetched. */
    synchronized boolean acceptsCommit(long offset, long committed) {
        if (offset <= safeOffset(committed)) {
            committedAgain |= offset == endAtPromotion && staleOffset != NONE;
            return true;
        }
        boolean unread = offset > pulledFrom && offset <= staleOffset;
        if (pulledFrom == NONE || (!committedAgain && offset == staleOffset) || unread) {
            return reject(offset);
        }
        committedAgain = true;
        return true;
    }

    /** Notes an offset that the application has chosen on this master. */
    synchronized void onSeek(long offset) {
        pulledFrom = offset;
    }

    private boolean reject(long offset) {
        staleOffset = Math.max(staleOffset, offset);
        return false;
    }
}
