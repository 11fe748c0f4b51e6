package io.mqcontroller.agent.runtime;

import org.jspecify.annotations.NullMarked;

/**
 * Reports that a thread or task that the broker needs has ended, and that nothing starts it again. It reaches the handler of uncaught
 * exceptions, which ends the process, so that its supervisor restarts the broker.
 */
@NullMarked
public final class AgentFailure extends Error {
    private static final long serialVersionUID = 1L;

    AgentFailure(Throwable cause) {
        super("the agent's thread " + Thread.currentThread().getName() + " has failed: " + cause, cause);
    }

    /** Wraps the body of a thread that must not end early, or a task without which the broker must not run. An executor would end it silently. */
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
}
