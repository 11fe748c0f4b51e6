package io.mqcontroller.agent.rocketmq.tables;

import java.util.concurrent.Callable;
import java.util.function.LongSupplier;

/**
 * Holds a change of a slave's tables back until its log has what the master had written before that change. RocketMQ notes a message
 * as dealt with once it has written it anew (due, or sent back by a consumer), and waits for no slave in between: one that is elected
 * with the note but without the new message would never deliver it. For one thread.
 */
final class LogBarrier {
    private static final long LOOK_MS = 2;

    private final Callable<Long> masterEnd;
    private final LongSupplier copiedEnd;
    private final long waitMs;

    /** Null: nothing is held. */
    private Throttle.Task held;

    private long heldUntil;

    /** @param waitMs for about so long an offer waits for the log */
    LogBarrier(Callable<Long> masterEnd, LongSupplier copiedEnd, long waitMs) {
        this.masterEnd = masterEnd;
        this.copiedEnd = copiedEnd;
        this.waitMs = waitMs;
    }

    /**
     * Makes a change that has been read from the master, now or in a later call. While an earlier one is held, this one is dropped, and
     * has to be read again: a slave that is always behind gets on that way, too.
     */
    void offer(Throttle.Task change) throws Exception {
        long end = masterEnd.call();
        // A power cut may have taken what is waited for.
        if (held == null || end < heldUntil) {
            held = change;
            heldUntil = end;
        }
        for (long waitedMs = 0; copiedEnd.getAsLong() < heldUntil; waitedMs += LOOK_MS) {
            if (waitedMs >= waitMs) {
                return;
            }
            Thread.sleep(LOOK_MS);
        }
        Throttle.Task due = held;
        held = null;
        due.run();
    }
}
