package io.mqcontroller.benchmark.datapath;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Holds the user and system time of processes, and the part of it that their JIT compilers took. */
record CpuTime(long totalMicros, long jitMicros) {
    /** Linux reports in hundredths of a second, whatever the kernel's own tick is. */
    private static final long TICK_MICROS = 10_000;

    static CpuTime of(List<ProcessHandle> processes) throws IOException {
        long total = 0;
        long jit = 0;
        for (ProcessHandle process : processes) {
            Path folder = Path.of("/proc", Long.toString(process.pid()));
            total += parse(Files.readString(folder.resolve("stat"))).totalMicros;
            try (Stream<Path> threads = Files.list(folder.resolve("task"))) {
                jit += threads.mapToLong(CpuTime::jitMicrosOf).sum();
            }
        }
        return new CpuTime(total, jit);
    }

    private static long jitMicrosOf(Path thread) {
        try {
            return parse(Files.readString(thread.resolve("stat"))).jitMicros;
        } catch (IOException threadHasExited) {
            return 0;
        }
    }

    /** Parses the {@code stat} file of a process or thread, whose name may contain blanks and parentheses. */
    static CpuTime parse(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        long micros = (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) * TICK_MICROS;
        return new CpuTime(micros, stat.contains(" CompilerThre") ? micros : 0);
    }

    CpuTime since(CpuTime earlier) {
        return new CpuTime(totalMicros - earlier.totalMicros, jitMicros - earlier.jitMicros);
    }
}
