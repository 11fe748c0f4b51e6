package io.mqcontroller.agent.log.comparison.decide;

import org.jspecify.annotations.NullMarked;

/** Follows the end of a log, and remembers up to where its new data is compared. */
@NullMarked
final class NewData {

    private static final long UNKNOWN = -1;

    private long until = UNKNOWN;

    /** Begins again at the log's end after a gap of more than this, and moves back with a truncation. */
    void follow(ByteRange log, long maxGapBytes) {
        if (until < log.from() || log.to() - until > maxGapBytes) {
            until = log.to();
        }
        until = Math.min(until, log.to());
    }

    /** Only whole parts count, so that a slow log causes few requests. */
    boolean hasPart(ByteRange log, long partBytes) {
        return log.to() / partBytes > until / partBytes;
    }

    ByteRange uncompared(ByteRange log) {
        return new ByteRange(until, log.to());
    }

    void onCompared(ByteRange part) {
        until = part.to();
    }
}
