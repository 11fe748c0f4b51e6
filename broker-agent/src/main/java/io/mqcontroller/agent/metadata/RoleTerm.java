package io.mqcontroller.agent.metadata;

import java.util.concurrent.CancellationException;
import org.jspecify.annotations.NullMarked;

/** Limits changes of a table to the time for which the broker has one role. Its end waits for one entry at most. */
@NullMarked
public final class RoleTerm {
    private volatile boolean ended;

    /** @throws CancellationException if the term has ended */
    public synchronized void change(Runnable change) {
        requireCurrent();
        change.run();
    }

    public boolean hasEnded() {
        return ended;
    }

    public void requireCurrent() {
        if (ended) {
            throw new CancellationException("the broker's role has changed");
        }
    }

    /** Nothing is changed after the return. */
    public void end() {
        // First without the lock, which a long series of changes would take again and again.
        ended = true;
        synchronized (this) {
            ended = true;
        }
    }
}
