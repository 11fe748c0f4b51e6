package io.mqcontroller.shared.log;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Describes the running JVM for a support bundle. It omits the JVM's options and the environment, which may hold secrets. */
@NullMarked
public final class ProcessReport {
    private ProcessReport() {}

    /** The versions of Java and of the operating system, and the resources of the process. */
    public static String platform() {
        Runtime runtime = Runtime.getRuntime();
        return "Java " + Runtime.version() + " of " + System.getProperty("java.vendor")
                + "\n" + System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                + System.getProperty("os.arch")
                + "\nprocessors " + runtime.availableProcessors()
                + "\nheap at most " + runtime.maxMemory() + " bytes"
                + "\nprocess " + ProcessHandle.current().pid() + "\n";
    }

    /**
     * Writes a thread dump. It visits one thread at a time, because a dump of all needs a safepoint, and that would freeze the whole JVM
     * while one thread waits for a mapped file on a stalled disk. Such a thread blocks only this method, after its name is written.
     */
    public static void writeThreads(Consumer<String> out) {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] threads = new Thread[2 * root.activeCount()];
        int count = root.enumerate(threads);
        for (int i = 0; i < count; i++) {
            // Without a stack trace, this needs no safepoint either.
            ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(threads[i].threadId());
            if (info == null) {
                continue;
            }
            out.accept("\"" + info.getThreadName() + "\" " + info.getThreadState()
                    + (info.getLockName() == null ? "" : " on " + info.getLockName())
                    + (info.getLockOwnerName() == null ? "" : " held by \"" + info.getLockOwnerName() + "\"") + "\n");
            for (StackTraceElement frame : threads[i].getStackTrace()) {
                out.accept("    at " + frame + "\n");
            }
            out.accept("\n");
        }
    }
}
