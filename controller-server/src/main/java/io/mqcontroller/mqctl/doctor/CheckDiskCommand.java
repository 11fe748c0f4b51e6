package io.mqcontroller.mqctl.doctor;

import io.mqcontroller.mqctl.client.Session;
import io.mqcontroller.mqctl.client.SessionCommand;
import io.mqcontroller.mqctl.report.Report;
import io.mqcontroller.mqctl.report.Units;
import io.mqcontroller.mqctl.store.StoreCommand;
import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.ExitCode;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code mqctl check disk}: whether this machine's disk is good enough for a controller. */
@Command(
        name = "disk",
        description = {
            "Checks whether a local disk is suitable for a controller: fsync latency, free space and file system.",
            "Writes up to 8 MiB to a temporary file. Does not contact a controller.",
            "Exit codes: 0 the disk is suitable, 1 action is needed."
        })
final class CheckDiskCommand extends SessionCommand {
    private static final Pattern IN_MEMORY = Pattern.compile("tmpfs|ramfs");
    private static final Pattern ELSEWHERE = Pattern.compile("nfs\\d?|cifs|smb\\d?|9p|afs|ceph|glusterfs|fuse\\..*");

    @Parameters(
            paramLabel = "DIR",
            arity = "0..1",
            description = "The current or planned directory of the controller store.")
    private Path folder;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "Take the directory from this controller configuration file.")
    private Path config;

    @Option(
            names = "--time",
            paramLabel = "TIME",
            converter = Session.TimeConverter.class,
            description = "The maximum duration of the measurement. Default: 5s.")
    private Duration time = Duration.ofSeconds(5);

    @Override
    public Integer call() throws CallException {
        if (folder == null == (config == null)) {
            throw new CallException(
                    ExitCode.USAGE, "give either a directory, or -c with a controller's configuration file");
        }
        Path wanted = config == null
                ? folder
                : StoreCommand.OfConfiguration.load(config, session()).store();
        Path there = existing(wanted.toAbsolutePath().normalize());
        try {
            Timings writes = SyncedWrites.measure(there, time);
            FileStore disk = Files.getFileStore(there);
            List<Finding> findings = List.of(writes(writes), room(disk.getUsableSpace()), fileSystem(disk.type()));
            Report report = Finding.report("DiskCheck", findings, session().isForScripts());
            session()
                    .print(report.field("folder", there.toString())
                            .field("writes", writes.count())
                            .field("medianMs", writes.ms(0.5))
                            .field("p99Ms", writes.ms(0.99))
                            .field("slowestMs", writes.ms(1))
                            .field("neededP99Ms", Needs.SYNC_SECONDS * 1_000)
                            .field("freeBytes", disk.getUsableSpace())
                            .field("fileSystem", disk.type()));
            return Finding.exitCode(findings);
        } catch (IOException e) {
            throw new CallException(ExitCode.FAILED, "cannot measure the disk of " + there + ": " + e);
        }
    }

    /** The store of a controller that was never started is not there yet. */
    private static Path existing(Path wanted) {
        Path there = wanted;
        while (!Files.isDirectory(there) && there.getParent() != null) {
            there = there.getParent();
        }
        return there;
    }

    private static Finding writes(Timings writes) {
        return Finding.of(
                "synced writes",
                writes.ms(0.99) <= Needs.SYNC_SECONDS * 1_000,
                "p99 is " + writes.shown(0.99) + " (limit " + (long) (Needs.SYNC_SECONDS * 1_000) + " ms, median "
                        + writes.shown(0.5) + ", maximum " + writes.shown(1) + ")",
                "use a faster or dedicated disk: every election waits for an fsync");
    }

    private static Finding room(long free) {
        return Finding.of(
                "free room",
                free >= Needs.FREE_BYTES,
                Units.bytes(free) + " free (minimum 1 GB)",
                "free disk space; see docs/runbooks/ControllerDiskNearlyFull.md");
    }

    static Finding fileSystem(String type) {
        if (IN_MEMORY.matcher(type).matches()) {
            return new Finding(
                    "file system",
                    type + " is stored in memory",
                    "use a disk: a reboot would erase the controller store");
        } else if (ELSEWHERE.matcher(type).matches()) {
            return new Finding(
                    "file system",
                    type + " is a network file system",
                    "use a local disk: a controller's writes must not depend on the network");
        } else if (type.equals("overlay")) {
            return new Finding(
                    "file system",
                    "overlay is a container's temporary file system",
                    "mount a volume: recreating the container would erase the controller store");
        }
        return new Finding("file system", type, "");
    }
}
