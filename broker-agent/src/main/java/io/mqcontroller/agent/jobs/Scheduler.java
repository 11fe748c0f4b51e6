package io.mqcontroller.agent.jobs;

import io.mqcontroller.agent.core.replica.AgentListener;
import java.lang.System.Logger.Level;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Owns the process's one timer, which only hands work to a {@link Lane}, and the log that gets the failures of all work. */
public final class Scheduler {
    /** Each usual period is just below a multiple of it, so that a short round does not make its job miss a tick. */
    static final long TICK_MS = 52;

    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(TICK_MS);

    /** The brokers of one machine have different ticks. */
    private static final long FIRST_TICK_NANOS = System.nanoTime();

    private static final ScheduledThreadPoolExecutor TIMER = newTimer();
    private static volatile AgentListener log = new PlatformLog();

    private Scheduler() {}

    private static ScheduledThreadPoolExecutor newTimer() {
        ScheduledThreadPoolExecutor timer =
                new ScheduledThreadPoolExecutor(1, task -> OwnThread.daemon("mqagent-timer", task));
        // Nearly every deadline of a call is cancelled.
        timer.setRemoveOnCancelPolicy(true);
        timer.prestartCoreThread();
        return timer;
    }

    /** To be called once, by the program that hosts the agent. */
    public static void logTo(AgentListener listener) {
        log = listener;
    }

    static AgentListener log() {
        return log;
    }

    /** @param dispatch must not block */
    static Future<?> schedule(long delayMs, Runnable dispatch) {
        return TIMER.schedule(dispatch, delayMs, TimeUnit.MILLISECONDS);
    }

    /** Prolongs the delay to the next tick, at which the timer wakes once for all that is due. */
    static Future<?> scheduleAtTick(long delayMs, Runnable dispatch) {
        long sinceTickNanos = (System.nanoTime() - FIRST_TICK_NANOS) % TICK_NANOS;
        long delayNanos = Math.min(TimeUnit.MILLISECONDS.toNanos(delayMs), Long.MAX_VALUE / 2);
        long ticks = Math.ceilDiv(sinceTickNanos + delayNanos, TICK_NANOS);
        return TIMER.schedule(dispatch, ticks * TICK_NANOS - sinceTickNanos, TimeUnit.NANOSECONDS);
    }

    private static final class PlatformLog implements AgentListener {
        @Override
        public void info(String text) {
            System.getLogger("mqagent").log(Level.DEBUG, text);
        }

        @Override
        public void warn(String text, @Nullable Throwable cause) {
            System.getLogger("mqagent").log(Level.WARNING, text, cause);
        }
    }
}
