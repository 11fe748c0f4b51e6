package io.mqcontroller.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/**
 * One process of a test, with its output in a file. It is ended with {@link #close} or, whatever happens, when this JVM
 * ends; always by its pid.
 */
public final class ManagedProcess implements AutoCloseable {
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly)));
    }

    private final String name;
    private final GrowingFile output;
    private final Process process;

    private ManagedProcess(String name, Path output, Process process) {
        this.name = name;
        this.output = new GrowingFile(output);
        this.process = process;
    }

    /**
     * Starts a process in a folder. Output of both kinds is appended to {@code folder/name.log}, so a restart under the
     * same name keeps the story in one file.
     */
    public static ManagedProcess start(
            String name, Path folder, List<String> command, Map<String, String> environment) {
        try {
            Files.createDirectories(folder);
            ProcessLogs.onStart(folder);
            Path output = folder.resolve(name + ".log");
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
            builder.environment().putAll(environment);
            Process process = builder.start();
            RUNNING.add(process);
            process.onExit().thenAccept(RUNNING::remove);
            return new ManagedProcess(name, output, process);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + name + ": " + command, e);
        }
    }

    public String name() {
        return name;
    }

    public long pid() {
        return process.pid();
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    public boolean isRunning() {
        return process.isAlive();
    }

    /** SIGKILL: as after a crash. Returns when the process is gone. */
    public void kill() {
        process.destroyForcibly();
        awaitEnd(10);
    }

    /** SIGSTOP: it keeps its connections and does nothing. Its threads run on until one of them has taken the signal, so that is awaited. */
    public void freeze() {
        signal("STOP");
        Awaitility.await(name + " stands still")
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(Patience.of(60))
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> !isRunning() || isStopped());
    }

    /** In lower case under a tracer. */
    private boolean isStopped() {
        return statFields().get(0).equalsIgnoreCase("T");
    }

    /** The fields of {@code /proc/PID/stat} from the state on: the program's name before it may hold blanks. */
    public List<String> statFields() {
        try {
            String stat = Files.readString(Path.of("/proc/" + pid() + "/stat"));
            return List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** SIGCONT. */
    public void thaw() {
        signal("CONT");
    }

    /** SIGTERM; does not wait for the end. */
    public void askToEnd() {
        process.destroy();
    }

    /** SIGTERM, and the exit code if the process ended within the given time. */
    public int terminate(long withinSeconds) {
        process.destroy();
        awaitEnd(withinSeconds);
        return process.exitValue();
    }

    /** Writes a line to its input. */
    public void input(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(name + " takes no input\n" + tail(30), e);
        }
    }

    /** Tells the process by the end of its input that its work is done; kills it if it does not go. */
    public void endInput(long withinSeconds) {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        awaitEnd(withinSeconds);
    }

    /** Exit code; waits for the end. */
    public int awaitExit(long withinSeconds) {
        awaitEnd(withinSeconds);
        return process.exitValue();
    }

    /** Whether the process ended within the given time. */
    public boolean awaitsExit(long withinSeconds) {
        try {
            return process.waitFor(withinSeconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Makes a JVM that hangs print its threads. */
    public void dumpThreads() {
        signal("QUIT");
        awaitsExit(1);
    }

    /** All output so far; whole lines only. */
    public List<String> lines() {
        return output.lines();
    }

    /** The same from this index on. */
    public List<String> linesFrom(int first) {
        return output.linesFrom(first);
    }

    /** The last lines of the output, for a report of what went wrong; without those in which RocketMQ's logger sets itself up. */
    public String tail(int count) {
        List<String> lines =
                lines().stream().filter(line -> !line.contains(" |-")).toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
    }

    @Override
    public void close() {
        kill();
    }

    private void signal(String signal) {
        try {
            // The shell's own, because a minimal system has no such program.
            Process kill = new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid()).start();
            if (kill.waitFor() != 0) {
                throw new IllegalStateException("kill -" + signal + " " + pid() + " (" + name + ") failed");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private void awaitEnd(long withinSeconds) {
        try {
            long timeoutS = Patience.of(withinSeconds).toSeconds();
            if (!process.waitFor(timeoutS, TimeUnit.SECONDS)) {
                dumpThreads();
                process.destroyForcibly();
                throw new IllegalStateException(name + " (pid " + pid() + ") did not end within " + timeoutS + " s");
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
