package io.mqcontroller.benchmark.compare;

import io.mqcontroller.it.broker.Broker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Holds what a replica without clients uses, with its companion, on the average of a group.
 *
 * @param memoryMegabytes resident, without mapped files
 */
record IdleUsage(double percentOfCore, double memoryMegabytes) {

    private static final long SAMPLE_MS = 10_000;

    static IdleUsage measure(List<Broker> replicas) throws IOException, InterruptedException {
        List<ProcessHandle> processes =
                replicas.stream().flatMap(broker -> broker.processes().stream()).toList();
        long beforeMs = cpuMs(processes);
        Thread.sleep(SAMPLE_MS);
        double percent = 100.0 * (double) (cpuMs(processes) - beforeMs) / SAMPLE_MS;
        double kilobytes = 0;
        for (ProcessHandle process : processes) {
            kilobytes += Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                    .filter(line -> line.startsWith("RssAnon:"))
                    .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")))
                    .sum();
        }
        return new IdleUsage(percent / replicas.size(), kilobytes / 1_024 / replicas.size());
    }

    private static long cpuMs(List<ProcessHandle> processes) {
        return processes.stream()
                .mapToLong(process ->
                        process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis())
                .sum();
    }
}
