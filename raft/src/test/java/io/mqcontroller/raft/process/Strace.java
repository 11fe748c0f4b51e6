package io.mqcontroller.raft.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs {@code strace} on a running process: it lets a chosen sync of the process, or write of a file, fail, wait, or be the last thing
 * it does. Calls are counted for each thread on its own, from the moment of attaching.
 */
public final class Strace implements AutoCloseable {
    private static final String SYNCS = "fdatasync,fsync";
    private static final String WRITES = "write,ftruncate";
    private static final String MISSING = "strace is missing (Debian: apt-get install strace)";

    private final Process strace;

    private Strace(Process strace) {
        this.strace = strace;
    }

    /**
     * Attaches, and returns when that is done.
     *
     * @param fault what happens, in {@code strace}'s words: {@code signal=SIGKILL:when=3}
     * @throws IOException if it can't be done here; the message says why
     */
    public static Strace attach(long pid, String fault) throws IOException {
        return attach(pid, injecting(SYNCS, fault));
    }

    /** The same for syncs of files that are mapped into memory, as the log of a broker is. */
    public static Strace attachToMappedSyncs(long pid, String fault) throws IOException {
        return attach(pid, injecting("msync", fault));
    }

    /** The same for one thread, of whose name Linux keeps 15 characters. */
    public static Strace attachToMappedSyncs(long pid, String thread, String fault) throws IOException {
        List<String> command = new ArrayList<>(injecting("msync", fault));
        command.remove("-f");
        try (var tasks = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
            for (Path task : tasks) {
                if (hasName(task, thread)) {
                    return attach(Long.parseLong(task.toFile().getName()), command);
                }
            }
        }
        throw new IOException("process " + pid + " has no thread " + thread);
    }

    private static boolean hasName(Path task, String name) {
        try {
            return Files.readString(task.resolve("comm")).strip().equals(name);
        } catch (IOException ended) {
            return false;
        }
    }

    /** The same for writes of this file, which need not be there yet. */
    public static Strace attachToWrites(long pid, Path file, String fault) throws IOException {
        List<String> command = new ArrayList<>(injecting(WRITES, fault));
        command.addAll(List.of("-P", file.toString()));
        return attach(pid, command);
    }

    private static Strace attach(long pid, List<String> injecting) throws IOException {
        List<String> command = new ArrayList<>(injecting);
        command.addAll(List.of("-p", Long.toString(pid)));
        Process strace;
        try {
            strace = new ProcessBuilder(command).start();
        } catch (IOException missing) {
            throw new IOException(MISSING, missing);
        }
        BufferedReader said = strace.errorReader();
        String line = said.readLine();
        if (line == null || !line.contains("attached")) {
            strace.destroyForcibly();
            throw new IOException(
                    "strace can't attach to process " + pid + ", is the permission to trace missing? " + line);
        }
        Thread reader = new Thread(() -> readToTheEnd(said), "strace-of-" + pid);
        reader.setDaemon(true);
        reader.start();
        return new Strace(strace);
    }

    /** Otherwise it would wait for a reader when the pipe is full. */
    private static void readToTheEnd(BufferedReader said) {
        try {
            while (said.readLine() != null) {
                // Of no interest.
            }
        } catch (IOException closed) {
            // As good as the end.
        }
    }

    private static List<String> injecting(String calls, String fault) {
        return List.of("strace", "-f", "-e", "trace=" + calls, "-e", "inject=" + calls + ":" + fault);
    }

    /**
     * The command to put before another command, so that its syncs are counted from the beginning. The process keeps
     * its pid and its end.
     */
    static List<String> fromTheStart(String fault) {
        List<String> command = new ArrayList<>(injecting(SYNCS, fault));
        command.addAll(List.of("--seccomp-bpf", "-D", "-o", "/dev/null"));
        return command;
    }

    /** Detaches; the process goes on undisturbed if it is still there. */
    @Override
    public void close() {
        strace.destroy();
        try {
            if (!strace.waitFor(10, TimeUnit.SECONDS)) {
                strace.destroyForcibly();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
