package io.mqcontroller.benchmark.usage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Measures the {@link Usage} of processes from its start until {@link #stop}. Times and wake-ups come from {@code /proc}, which
 * forgets the wake-ups of a thread that exits. System calls come from {@code perf}, and are unknown where it is missing or may
 * not trace.
 */
public final class UsageMeter implements AutoCloseable {
    /** Linux reports in hundredths of a second, whatever the kernel's own tick is. */
    private static final long TICK_MICROS = 10_000;

    private static final String SYSTEM_CALL = "raw_syscalls:sys_enter";

    private record ThreadCounters(long jitMicros, long wakeUps) {}

    private record Snapshot(long nanos, long cpuMicros, Map<Path, ThreadCounters> threads) {}

    private final List<ProcessHandle> processes;
    private final @Nullable Process perf;
    private final Snapshot first;

    private UsageMeter(List<ProcessHandle> processes, @Nullable Process perf) throws IOException {
        this.processes = List.copyOf(processes);
        this.perf = perf;
        this.first = snapshot();
    }

    /** Counts no system calls, and so costs the processes nothing. */
    public static UsageMeter start(List<ProcessHandle> processes) throws IOException {
        return new UsageMeter(processes, null);
    }

    /** Counting makes each system call on the machine a little slower, so compare times only with those of the same kind. */
    public static UsageMeter startWithSystemCalls(List<ProcessHandle> processes) throws IOException {
        return new UsageMeter(processes, attachPerf(processes));
    }

    public Usage stop() throws IOException {
        if (perf != null) {
            perf.getOutputStream().close();
        }
        Snapshot last = snapshot();
        long jitMicros = 0;
        long wakeUps = 0;
        for (Map.Entry<Path, ThreadCounters> thread : last.threads.entrySet()) {
            ThreadCounters before = first.threads.getOrDefault(thread.getKey(), new ThreadCounters(0, 0));
            jitMicros += thread.getValue().jitMicros - before.jitMicros;
            wakeUps += thread.getValue().wakeUps - before.wakeUps;
        }
        return new Usage(
                (last.nanos - first.nanos) / 1_000,
                last.cpuMicros - first.cpuMicros,
                jitMicros,
                wakeUps,
                perf == null
                        ? OptionalLong.empty()
                        : systemCalls(perf.inputReader().readAllLines()));
    }

    /** Ends the counting of a meter that was not stopped. */
    @Override
    public void close() {
        if (perf != null) {
            perf.destroy();
        }
    }

    /** perf counts while its command runs. That command says when it has begun, and exits when its input is closed. */
    private static @Nullable Process attachPerf(List<ProcessHandle> processes) {
        String pids =
                processes.stream().map(process -> Long.toString(process.pid())).collect(Collectors.joining(","));
        try {
            Process perf = new ProcessBuilder(
                            "perf",
                            "stat",
                            "-x,",
                            "-e",
                            SYSTEM_CALL,
                            "-p",
                            pids,
                            "--",
                            "sh",
                            "-c",
                            "echo counting; cat")
                    .redirectErrorStream(true)
                    .start();
            return perf.inputReader().lines().anyMatch("counting"::equals) ? perf : null;
        } catch (IOException perfIsMissing) {
            return null;
        }
    }

    /** perf gives no number for processes that never ran. */
    static OptionalLong systemCalls(List<String> perfOutput) {
        return perfOutput.stream()
                .filter(line -> line.matches("(\\d+|<not counted>),[^,]*," + SYSTEM_CALL + ".*"))
                .mapToLong(line -> line.startsWith("<") ? 0 : Long.parseLong(line.substring(0, line.indexOf(','))))
                .findFirst();
    }

    private Snapshot snapshot() throws IOException {
        long nanos = System.nanoTime();
        long cpuMicros = 0;
        Map<Path, ThreadCounters> threads = new HashMap<>();
        for (ProcessHandle process : processes) {
            Path directory = Path.of("/proc", Long.toString(process.pid()));
            cpuMicros += cpuMicros(Files.readString(directory.resolve("stat")));
            try (Stream<Path> tasks = Files.list(directory.resolve("task"))) {
                tasks.forEach(task -> {
                    ThreadCounters counters = countersOf(task);
                    if (counters != null) {
                        threads.put(task, counters);
                    }
                });
            }
        }
        return new Snapshot(nanos, cpuMicros, threads);
    }

    private static @Nullable ThreadCounters countersOf(Path task) {
        try {
            String status = Files.readString(task.resolve("status"));
            long jitMicros = isCompiler(status) ? cpuMicros(Files.readString(task.resolve("stat"))) : 0;
            return new ThreadCounters(jitMicros, wakeUps(status));
        } catch (IOException threadHasExited) {
            return null;
        }
    }

    /** Linux truncates the name of a thread. */
    static boolean isCompiler(String status) {
        return status.startsWith("Name:\tC1 CompilerThre") || status.startsWith("Name:\tC2 CompilerThre");
    }

    static long wakeUps(String status) {
        String key = "\nvoluntary_ctxt_switches:\t";
        int begin = status.indexOf(key) + key.length();
        return Long.parseLong(status, begin, status.indexOf('\n', begin), 10);
    }

    /** Parses the {@code stat} file of a process or thread, whose name may contain spaces and parentheses. */
    static long cpuMicros(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * TICK_MICROS;
    }
}
