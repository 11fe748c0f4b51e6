package io.mqcontroller.benchmark.compare;

import io.mqcontroller.benchmark.usage.Usage;
import io.mqcontroller.benchmark.usage.UsageMeter;
import io.mqcontroller.it.broker.Broker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.ObjDoubleConsumer;

/** Measures what the master and a slave use, each with its companion, as rows of a table. */
final class ReplicaUsage {
    private static final Duration SAMPLE = Duration.ofSeconds(3);

    private ReplicaUsage() {}

    /** @param state begins the name of each row */
    static void measure(ReplicaGroup group, String state, ObjDoubleConsumer<String> rows)
            throws IOException, InterruptedException {
        Broker master = group.awaitHealthy();
        Broker slave = group.allBut(master).getFirst();
        try (UsageMeter ofMaster = UsageMeter.startWithSystemCalls(master.processes());
                UsageMeter ofSlave = UsageMeter.startWithSystemCalls(slave.processes())) {
            Thread.sleep(SAMPLE);
            add(state + ", the master: ", master, ofMaster.stop(), rows);
            add(state + ", a slave: ", slave, ofSlave.stop(), rows);
        }
    }

    /** Shows how much of its heap and its log a master has touched, and how much the kernel must free after a kill. */
    static void memoryOfVictim(Broker master, String event, ObjDoubleConsumer<String> rows) throws IOException {
        List<ProcessHandle> process = List.of(master.process().handle());
        rows.accept(event + ": its most resident memory, MiB", mebibytes(process, "VmHWM:"));
        rows.accept(event + ": its anonymous memory, MiB", mebibytes(process, "RssAnon:"));
        rows.accept(event + ": its mapped files, MiB", mebibytes(process, "RssFile:"));
    }

    private static void add(String prefix, Broker broker, Usage usage, ObjDoubleConsumer<String> rows)
            throws IOException {
        rows.accept(
                prefix + "CPU without the compilers, % of a core",
                100.0 * (double) (usage.cpuMicros() - usage.jitMicros()) / (double) usage.elapsedMicros());
        rows.accept(prefix + "wake-ups/s", usage.wakeUpsPerSecond());
        rows.accept(prefix + "system calls/s", usage.systemCallsPerSecond());
        rows.accept(prefix + "memory without mapped files, MiB", mebibytes(broker.processes(), "RssAnon:"));
    }

    private static double mebibytes(List<ProcessHandle> processes, String field) throws IOException {
        double kibibytes = 0;
        for (ProcessHandle process : processes) {
            kibibytes += Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                    .filter(line -> line.startsWith(field))
                    .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")))
                    .sum();
        }
        return kibibytes / 1_024;
    }
}
