package io.mqcontroller.benchmark.compare;

import picocli.CommandLine.Option;

/** Holds the options that shape the runs on a cluster. */
final class RoundOptions {
    @Option(names = "--runs", description = "Runs of each event: ${DEFAULT-VALUE}.")
    int runs = 5;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "The longest wait for the JIT compilers before a load's first event: ${DEFAULT-VALUE}.")
    int warmUpSeconds = 120;

    @Option(
            names = "--settle",
            paramLabel = "SECONDS",
            description = "The same before each further event: ${DEFAULT-VALUE}.")
    int settleSeconds = 30;

    @Option(
            names = "--recovery-limit",
            paramLabel = "SECONDS",
            description = "After this time a run counts as not recovered, and the clients restart: ${DEFAULT-VALUE}.")
    int recoveryLimitSeconds = 60;

    @Option(
            names = "--second-promotions",
            description = "Makes each process master before an event, and restarts none after a switchover.")
    boolean secondPromotions;

    @Option(names = "--phases", description = "Splits each pause into phases. The polling lengthens it.")
    boolean phases;
}
