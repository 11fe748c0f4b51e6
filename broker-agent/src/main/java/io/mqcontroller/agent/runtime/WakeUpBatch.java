package io.mqcontroller.agent.runtime;

import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Collects the wake-ups of other threads that a series of tasks causes, so that each thread is woken once and finds all its work.
 * For any thread.
 */
@NullMarked
public final class WakeUpBatch {
    private static final ThreadLocal<@Nullable WakeUpBatch> CURRENT = new ThreadLocal<>();

    private final Set<Runnable> deferred = ConcurrentHashMap.newKeySet();

    /** Runs the wake-up immediately, unless the calling thread is in {@link #collect}. Equal wake-ups of one batch run once. */
    public static void runOrDefer(Runnable wakeUp) {
        WakeUpBatch batch = CURRENT.get();
        if (batch == null) {
            wakeUp.run();
        } else {
            batch.deferred.add(wakeUp);
        }
    }

    /** Runs the task, and keeps its wake-ups until {@link #release}. If the task can block, another thread must release them too. */
    public void collect(Runnable task) {
        WakeUpBatch outer = CURRENT.get();
        CURRENT.set(this);
        try {
            task.run();
        } finally {
            CURRENT.set(outer);
        }
    }

    public void release() {
        for (Iterator<Runnable> each = deferred.iterator(); each.hasNext(); ) {
            Runnable wakeUp = each.next();
            // First, so that an equal wake-up that is deferred meanwhile stays.
            each.remove();
            wakeUp.run();
        }
    }
}
