package io.mqcontroller.benchmark.datapath;

import io.mqcontroller.it.process.Checkout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.rocketmq.remoting.protocol.SerializeType;
import picocli.CommandLine.Option;

/** Holds the command line. */
final class Options {
    @Option(
            names = "--rows",
            split = ",",
            paramLabel = "ROW",
            description = "Of ${COMPLETION-CANDIDATES}; all by default.")
    List<Row> rows = List.of(Row.values());

    @Option(names = "--rounds", description = "Samples of each row and side: ${DEFAULT-VALUE}.")
    int rounds = 5;

    @Option(names = "--seconds", description = "Length of a sample, doubled for paced rows: ${DEFAULT-VALUE}.")
    double seconds = 2;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "Load on each new group before its samples: ${DEFAULT-VALUE}.")
    int warmUpSeconds = 60;

    @Option(names = "--queues", description = "Queues of the row many-queues: ${DEFAULT-VALUE}.")
    int queues = 10_000;

    @Option(
            names = "--beside",
            paramLabel = "FOLDER",
            description = "Another agent to measure in the same run: an unpacked archive, or a built checkout.")
    Path beside;

    @Option(
            names = "--equal-within",
            paramLabel = "PERCENT",
            description = "Fails if the throughput or the CPU time of the sides beside and agent differs by more.")
    double equalWithinPercent;

    @Option(
            names = "--sides",
            split = ",",
            paramLabel = "SIDE",
            description =
                    "Of ${COMPLETION-CANDIDATES}; all but plaintext and asynchronous by default. Ratios refer to the first.")
    private List<Side> sides = List.of();

    @Option(names = "--release", description = "The brokers' release of RocketMQ: ${DEFAULT-VALUE}.")
    String release = Checkout.NEWEST_RELEASE;

    @Option(
            names = "--header",
            description = "Encoding of the clients' headers, of ${COMPLETION-CANDIDATES}: ${DEFAULT-VALUE}.")
    SerializeType header = SerializeType.ROCKETMQ;

    @Option(
            names = "--config",
            paramLabel = "KEY=VALUE",
            description = "A key of the brokers' configuration; may be repeated.")
    Map<String, String> configuration = Map.of();

    @Option(
            names = "--jvm",
            paramLabel = "OPTION",
            description = "An option of the brokers' JVMs, in which {name} stands for the broker; may be repeated. The"
                    + " brokers then stop gracefully, so that a profiler can write its file.")
    List<String> jvmOptions = List.of();

    @Option(names = "--out", description = "A file for the tables: ${DEFAULT-VALUE}.")
    Path out = Path.of("benchmarks/target/datapath.md");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Prints this.")
    boolean help;

    List<Side> sides() {
        return sides.isEmpty()
                ? Stream.of(Side.values())
                        .filter(side -> side != Side.PLAINTEXT && side != Side.ASYNCHRONOUS)
                        .filter(side -> side != Side.BESIDE || beside != null)
                        .toList()
                : sides.stream().distinct().toList();
    }

    List<Row> rowsOf(Row.Stage stage) {
        return rows.stream()
                .filter(row -> row.stage == stage)
                .distinct()
                .sorted()
                .toList();
    }

    Optional<String> mistake() {
        if (sides.contains(Side.BESIDE) && beside == null) {
            return Optional.of("the side beside needs --beside FOLDER");
        }
        if (equalWithinPercent > 0 && !sides().containsAll(List.of(Side.BESIDE, Side.AGENT))) {
            return Optional.of("--equal-within needs the sides beside and agent");
        }
        if (rounds < 1 || seconds <= 0 || queues < 1) {
            return Optional.of("rounds, sample lengths and sizes must be greater than 0");
        }
        return Optional.empty();
    }
}
