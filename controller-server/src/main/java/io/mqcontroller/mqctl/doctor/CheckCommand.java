package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.mqctl.client.CommandGroup;
import picocli.CommandLine.Command;

/** {@code mqctl check}: measures whether disk and cluster are fast enough. */
@Command(
        name = "check",
        subcommands = {CheckDiskCommand.class, CheckPerfCommand.class},
        description = "Benchmarks a controller's disk, or the commit performance of a cluster.")
public final class CheckCommand extends CommandGroup {}
