package io.mqcontroller.agent.runtime;

import io.mqcontroller.agent.spi.AgentListener;
import org.jspecify.annotations.NullMarked;

/**
 * Reports that a thread or periodic task of the agent has ended, and that nothing starts it again. It reaches the handler of uncaught
 * exceptions, which ends the process, so that its supervisor restarts the broker.
 */
@NullMarked
public final class AgentFailure extends Error {
    private static final long serialVersionUID = 1L;

    AgentFailure(Throwable cause) {
        super("the agent's thread " + Thread.currentThread().getName() + " has failed: " + cause, cause);
    }

    /** Wraps the body of a thread that must not end early, or a periodic task. An executor would end such a task silently. */
    public static Runnable ifEnds(Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                Thread thread = Thread.currentThread();
                thread.getUncaughtExceptionHandler().uncaughtException(thread, new AgentFailure(e));
            }
        };
    }

    /** Wraps a periodic task whose next run may succeed. Only an {@link Error} counts as its end, unless it comes from a mapped file that was
     * truncated or has no disk space. */
    public static Runnable ifBreaks(Runnable task, AgentListener log) {
        return ifEnds(() -> {
            try {
                task.run();
            } catch (RuntimeException | InternalError e) {
                log.warn("a periodic task has failed, and runs again", e);
            }
        });
    }
}
