package io.mqcontroller.benchmark;

import io.mqcontroller.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Holds the options and the output of the failover measurements that use other clients than {@code compare}. */
@NullMarked
@Command(sortOptions = false, usageHelpAutoWidth = true)
abstract class FailoverCommand implements Callable<Integer> {
    @Option(names = "--runs", description = "Runs of each event: ${DEFAULT-VALUE}.")
    private int runs = 10;

    @Option(names = "--minutes", description = "No run begins later: ${DEFAULT-VALUE}.")
    private double minutes = 600;

    @Option(
            names = "--config",
            paramLabel = "KEY=VALUE",
            description = "A key of the brokers' configuration; may be repeated.")
    private Map<String, String> configuration = Map.of();

    @Option(names = "--out", description = "A file for the table: ${DEFAULT-VALUE}.")
    private Path out = Path.of("benchmarks/target/failover.md");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this.")
    @SuppressWarnings("unused") // picocli's
    private boolean help;

    private final long beganNanos = System.nanoTime();

    /** Appends Markdown, which is kept even if the measurement then fails. */
    abstract void measure(StringBuilder table);

    @Override
    public Integer call() throws IOException {
        Files.createDirectories(out.toAbsolutePath().getParent());
        StringBuilder table = new StringBuilder();
        try {
            measure(table);
            return 0;
        } catch (RuntimeException | AssertionError e) {
            table.append("\nincomplete: " + e.toString().lines().findFirst().orElse("") + "\n");
            throw e;
        } finally {
            System.out.println(table);
            Files.writeString(out, table);
        }
    }

    final boolean continuesWith(int run) {
        return run < runs && (double) (System.nanoTime() - beganNanos) < minutes * 60e9;
    }

    final TestCluster.Builder configured(TestCluster.Builder builder) {
        configuration.forEach(builder::brokerKey);
        // Each run stands for an isolated fault, not for a flapping group.
        return builder.launcherJvms().controllerKey("flappingBackoffMaxSeconds", "0");
    }
}
