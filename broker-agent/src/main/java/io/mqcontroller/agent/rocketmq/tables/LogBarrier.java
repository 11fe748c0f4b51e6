package io.mqcontroller.agent.rocketmq.tables;

import java.util.function.LongSupplier;

/**
 * Delays a change of a slave's tables until the slave's log has caught up with that change. A master writes a due or retried message
 * anew, and then notes in a table that it is dealt with. A slave that is elected with the note but without the new message never
 * delivers that message. For one thread.
 */
final class LogBarrier {
    private static final long LOOK_MS = 2;

    private final LongSupplier copiedEnd;
    private final long waitMs;

    /** Null: nothing is held. */
    private Throttle.Task held;

    private long heldUntil;

    /** @param waitMs for about so long an offer waits for the log */
    LogBarrier(LongSupplier copiedEnd, long waitMs) {

        this.copiedEnd = copiedEnd;
        this.waitMs = waitMs;
    }

    /**
     * Makes a change that has been read from the master, now or in a later call. While an earlier one is held, this one is dropped, and
     * has to be read again: a slave that is always behind gets on that way, too.
     *
     * @param end of the master's log, read after the change
     * @return whether this change was made
     */
    boolean offer(long end, Throttle.Task change) throws Exception {
        // A power cut may have taken what is waited for.
        boolean own = held == null || end < heldUntil;
        if (own) {
            held = change;
            heldUntil = end;
        }
        for (long waitedMs = 0; copiedEnd.getAsLong() < heldUntil; waitedMs += LOOK_MS) {
            if (waitedMs >= waitMs) {
                return false;
            }
            Thread.sleep(LOOK_MS);
        }
        Throttle.Task due = held;
        held = null;
        due.run();
        return own;
    }
}
