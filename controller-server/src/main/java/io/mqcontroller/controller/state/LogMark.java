package io.mqcontroller.controller.state;

/**
 * Holds what a replica is known to have had, so that a return with less is recognised by every later leader. It follows the
 * replica's heartbeats with a delay, and stands still from a restart until the replica has caught up or is elected.
 *
 * @param writtenOffset where its commit log ended
 * @param durableOffset how much of that was on its disk, so that no crash or power cut can have taken it
 * @param restarts since it last had its master's log; counts up to {@link #MANY_RESTARTS}
 * @param awaitsLease see {@link Candidacy#awaitsLease}; false from a restart on, because the next process may be another version
 */
public record LogMark(long writtenOffset, long durableOffset, int restarts, boolean awaitsLease) {
    public static final LogMark NONE = new LogMark(0, 0, 0, false);

    /** An agent can only tell what its last restart has lost. */
    public static final int MANY_RESTARTS = 2;

    public LogMark {
        if (durableOffset < 0 || writtenOffset < durableOffset || restarts < 0) {
            throw new IllegalArgumentException("a log that ends at " + writtenOffset + ", is durable to "
                    + durableOffset + ", restarts " + restarts);
        }
    }

    public boolean hasRestarted() {
        return restarts > 0;
    }

    /** This mark after one more restart. */
    public LogMark restarted() {
        return new LogMark(writtenOffset, durableOffset, Math.min(restarts + 1, MANY_RESTARTS), false);
    }
}
