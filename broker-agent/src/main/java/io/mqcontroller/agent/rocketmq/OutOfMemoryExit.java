package io.mqcontroller.agent.rocketmq;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/**
 * Extends {@code -XX:+ExitOnOutOfMemoryError} to memory outside the heap and to threads that can't be made, for which the JVM ends only
 * the thread that asked. RocketMQ starts none of its threads anew: a master would go on with its heartbeats, and never serve a slave
 * again, or fill a queue.
 */
final class OutOfMemoryExit implements Thread.UncaughtExceptionHandler {
    /** The JVM's own. */
    private static final int EXIT_CODE = 3;

    @Override
    public void uncaughtException(Thread thread, Throwable cause) {
        System.err.print("Exception in thread \"" + thread.getName() + "\" ");
        cause.printStackTrace(System.err);
        if (cause instanceof OutOfMemoryError && isWanted()) {
            System.err.println("mqbroker: exiting because it is out of memory: " + cause.getMessage());
            // As after a kill: an orderly stop needs threads and memory.
            Runtime.getRuntime().halt(EXIT_CODE);
        }
    }

    private static boolean isWanted() {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return Boolean.parseBoolean(jvm.getVMOption("ExitOnOutOfMemoryError").getValue());
    }
}
