package io.mqcontroller.it.recovery;

import io.mqcontroller.it.check.Headroom;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Holds the CPU usage of two seconds, from {@code /proc}.
 *
 * @param machinePercent of all cores, without waits for the disk
 * @param compilersPercent of one core, for the JIT compilers of all processes that this JVM has started
 */
public record CpuUsage(long machinePercent, long compilersPercent) {
    private static final long SETTLED_PERCENT = 10;
    private static final long SAMPLE_MS = Headroom.SAMPLE.toMillis();
    private static final long TICK_MS = 10;

    /** Waits until the compilers have settled or the limit has passed, and returns the last sample. */
    public static CpuUsage awaitSettledCompilers(Duration limit) {
        long beganNanos = System.nanoTime();
        List<Path> compilers = ProcessHandle.current()
                .descendants()
                .flatMap(CpuUsage::compilerThreads)
                .toList();
        CpuUsage usage;
        do {
            usage = sample(compilers);
        } while (!usage.isSettled() && System.nanoTime() - beganNanos < limit.toNanos());
        return usage;
    }

    public boolean isSettled() {
        return compilersPercent <= SETTLED_PERCENT;
    }

    private static CpuUsage sample(List<Path> compilers) {
        long[] compiled = compilers.stream().mapToLong(CpuUsage::ticks).toArray();
        Headroom machine = Headroom.await(Duration.ZERO);
        long compiling = IntStream.range(0, compiled.length)
                .mapToLong(i -> Math.max(0, ticks(compilers.get(i)) - compiled[i]))
                .sum();
        return new CpuUsage(Math.round(100 * machine.busyShare()), 100 * compiling * TICK_MS / SAMPLE_MS);
    }

    private static Stream<Path> compilerThreads(ProcessHandle process) {
        return Stream.ofNullable(new File("/proc/" + process.pid() + "/task").listFiles())
                .flatMap(Arrays::stream)
                .map(File::toPath)
                // The kernel keeps 15 characters of a thread's name.
                .filter(thread -> read(thread.resolve("comm")).contains(" CompilerThre"));
    }

    private static long ticks(Path thread) {
        String stat = read(thread.resolve("stat"));
        if (stat.isEmpty()) {
            return 0;
        }
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException threadHasExited) {
            return "";
        }
    }

    @Override
    public String toString() {
        return "CPU " + machinePercent + "%, compilers " + compilersPercent + "% of a core"
                + (isSettled() ? "" : " (not settled)");
    }
}
