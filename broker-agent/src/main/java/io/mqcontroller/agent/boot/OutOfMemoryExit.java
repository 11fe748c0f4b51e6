package io.mqcontroller.agent.boot;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.mqcontroller.agent.runtime.AgentFailure;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Extends {@code -XX:+ExitOnOutOfMemoryError} to memory outside the heap and to threads that can't be made, for which the JVM ends only
 * the thread that asked. RocketMQ restarts none of its service threads: a master would go on with its heartbeats, and never serve a
 * slave again, or fill a queue. A pool does replace its workers, so the loss of one ends nothing.
 *
 * <p>It also ends the process at an {@link AgentFailure}.
 */
public final class OutOfMemoryExit implements Thread.UncaughtExceptionHandler {
    /** The JVM's own. */
    private static final int EXIT_CODE = 3;

    private static final int EXIT_AGENT_FAILED = 70;

    @Override
    public void uncaughtException(Thread thread, Throwable cause) {
        System.err.print("Exception in thread \"" + thread.getName() + "\" ");
        cause.printStackTrace(System.err);
        // As after a kill: a graceful stop needs threads, memory and the agent.
        if (cause instanceof OutOfMemoryError && !endedWorkerOfPool(cause) && isWanted()) {
            System.err.println("mqbroker: exiting because it is out of memory: " + cause.getMessage());
            Runtime.getRuntime().halt(EXIT_CODE);
        } else if (cause instanceof AgentFailure && !isStopping()) {
            System.err.println("mqbroker: exiting because " + cause.getMessage());
            Runtime.getRuntime().halt(cause.getCause() instanceof OutOfMemoryError ? EXIT_CODE : EXIT_AGENT_FAILED);
        }
    }

    private static boolean endedWorkerOfPool(Throwable cause) {
        return Arrays.stream(cause.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(ThreadPoolExecutor.class.getName())
                        && frame.getMethodName().equals("runWorker"));
    }

    /** A graceful stop must finish closing the store. */
    private static boolean isStopping() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException inProgress) {
            return true;
        }
    }

    private static boolean isWanted() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return Boolean.parseBoolean(jvm.getVMOption("ExitOnOutOfMemoryError").getValue());
    }
}
