package io.mqcontroller.benchmark.datapath;

import io.mqcontroller.it.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Runs {@code benchmarks/datapath}: starts one group per side for each stage, and prints the tables. */
@Command(
        name = "benchmarks/datapath",
        sortOptions = false,
        usageHelpAutoWidth = true,
        description =
                "Measures brokers with the agent beside unmodified ones. Prints each sample to standard error, and"
                        + " Markdown tables at the end, also when interrupted. Values in lists are separated by commas.")
public final class DataPath implements Callable<Integer> {
    @CommandLine.Mixin
    private final Options options = new Options();

    private final List<Group> groups = new CopyOnWriteArrayList<>();
    private volatile boolean exiting;

    private DataPath() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new DataPath())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }

    @Override
    public Integer call() throws InterruptedException {
        Optional<String> mistake = options.mistake();
        if (mistake.isPresent()) {
            System.err.println("benchmarks/datapath: " + mistake.get());
            return CommandLine.ExitCode.USAGE;
        }
        Report report = new Report(options.sides());
        TestCluster servers =
                TestCluster.of("datapath").controllers(1).brokers(0).start();
        // An interrupted run must not leave companions and gigabytes of stores behind.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> finish(servers, report)));
        boolean complete = true;
        try (Client client = new Client(options.header, Access.OPEN)) {
            ClientWarmUp.run(client, Math.max(1, options.warmUpSeconds / 3));
        }
        for (Row.Stage stage : Row.Stage.values()) {
            if (!exiting && !options.rowsOf(stage).isEmpty()) {
                complete &= run(stage, servers, report);
            }
        }
        if (complete && options.equalWithinPercent > 0) {
            complete = report.areBuildsEqual(options.equalWithinPercent);
        }
        return complete ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
    }

    /** Returns whether all rows were measured. The next stage has brokers of its own, so it can run after a failure. */
    private boolean run(Row.Stage stage, TestCluster servers, Report report) throws InterruptedException {
        try {
            options.sides().forEach(side -> groups.add(new Group(servers, stage, side, options)));
            new SteadyRows(groups, options, report).run(options.rowsOf(stage));
            return true;
        } catch (IOException | RuntimeException | AssertionError e) {
            if (!exiting) {
                Report.progress("the rows " + options.rowsOf(stage) + " are incomplete");
                e.printStackTrace();
            }
            return false;
        } finally {
            closeGroups();
        }
    }

    private synchronized void closeGroups() {
        groups.forEach(Group::close);
        groups.clear();
    }

    private void finish(TestCluster servers, Report report) {
        exiting = true;
        System.out.print(report.markdown());
        try {
            Files.writeString(options.out, report.markdown());
        } catch (IOException e) {
            System.err.println("cannot write the tables: " + e);
        }
        closeGroups();
        servers.close();
    }
}
