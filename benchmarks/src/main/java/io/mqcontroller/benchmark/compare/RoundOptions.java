package io.mqcontroller.benchmark.compare;

import picocli.CommandLine.Option;

/** Holds the options that shape the runs on a cluster. */
final class RoundOptions {
    @Option(names = "--runs", description = "Runs of each event: ${DEFAULT-VALUE}.")
    int runs = 6;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description =
                    "The longest wait for the JIT compilers before a load's first event, a third of it under each master:"
                            + " ${DEFAULT-VALUE}.")
    int warmUpSeconds = 120;

    @Option(names = "--settle", paramLabel = "SECONDS", description = "The same before each event: ${DEFAULT-VALUE}.")
    int settleSeconds = 10;

    @Option(
            names = "--recovery-limit",
            paramLabel = "SECONDS",
            description = "After this time a run counts as not recovered, and the clients restart: ${DEFAULT-VALUE}.")
    int recoveryLimitSeconds = 60;

    @Option(names = "--minutes", description = "No event begins later after a load's start: ${DEFAULT-VALUE}.")
    double minutes = 600;
}
