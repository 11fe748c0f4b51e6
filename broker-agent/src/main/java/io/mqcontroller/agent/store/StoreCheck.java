package io.mqcontroller.agent.store;

import io.mqcontroller.agent.store.Finding.Remedy;
import io.mqcontroller.shared.broker.StoreFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks a store for faults that would keep a broker in controller mode from loading it, or make it load less than
 * there is. Only reads, so it can look at a store whose broker runs.
 */
public final class StoreCheck {
    /**
     * Without them topics, positions of consumers or delayed messages would be gone. A slave gets them from its master.
     */
    private static final List<String> NEEDED_TABLES = List.of(
            "topics.json",
            "topicQueueMapping.json",
            "subscriptionGroup.json",
            "consumerOffset.json",
            "lmqConsumerOffset.json",
            "delayOffset.json");

    /** Tables that fill again by themselves. */
    private static final List<String> OTHER_TABLES = List.of(
            "consumerFilter.json",
            "consumerOrderInfo.json",
            "messageRequestMode.json",
            "timermetrics",
            "transactionMetrics");

    private static final int PAGE_BYTES = 4096;

    /** Fourteen days of one-second slots, whatever the precision. */
    private static final long TIMER_WHEEL_BYTES = 14L * 24 * 3600 * 32;

    private final StoreFiles store;
    private final List<Finding> findings = new ArrayList<>();

    private StoreCheck(StoreFiles store) {
        this.store = store;
    }

    /**
     * All faults, the log's first; empty for a store that can be loaded, and for none.
     *
     * @throws UncheckedIOException if a file or folder can't be read
     */
    public static List<Finding> findings(StoreFiles store) {
        StoreCheck check = new StoreCheck(store);
        check.dledgerLog();
        check.commitLog();
        check.consumeQueues();
        check.identity();
        check.epochs();
        NEEDED_TABLES.forEach(name -> check.table(name, true));
        OTHER_TABLES.forEach(name -> check.table(name, false));
        check.checkpoint(store.root().resolve("checkpoint"), "the commit log is read again from its beginning");
        check.timer();
        return List.copyOf(check.findings);
    }

    /** Small files that RocketMQ writes, and without which a broker does not start. */
    static Map<Path, SmallFile> neededFiles(StoreFiles store) {
        Map<Path, SmallFile> needed = new LinkedHashMap<>();
        needed.put(store.epochs(), SmallFile.EPOCHS);
        NEEDED_TABLES.forEach(name -> needed.put(store.config().resolve(name), SmallFile.TABLE));
        return needed;
    }

    /** DLedger mode keeps its messages in a log of its own, which RocketMQ does not read in controller mode. */
    private void dledgerLog() {
        Optional<Path> dledger = store.dledgerLog();
        if (dledger.isEmpty()) {
            return;
        }
        boolean hasLog = store.commitLogs().stream()
                .anyMatch(folder -> filesIn(folder).stream().anyMatch(file -> length(file) > 0));
        String cause = "is a log of RocketMQ's DLedger mode, which cannot be read in controller mode; ";
        if (!hasLog) {
            refuse(
                    dledger.get(),
                    cause + "keep this group running in DLedger mode, start a new group with empty stores, and move the"
                            + " applications with mqctl group add and mqctl group retire");
        } else if (!Files.exists(store.identity())) {
            // Either of the two logs may be the newer one; once in controller mode it is clear.
            refuse(dledger.get(), cause + "move it away if its messages are no longer needed");
        }
    }

    private void commitLog() {
        boolean alike = store.commitLogFileBytesInUse().isPresent();
        for (Path folder : store.commitLogs()) {
            wrongLength(folder, store.commitLogFileBytes())
                    .ifPresent(file -> refuse(file, alike && length(file) > 0 ? otherKey(file) : noWholeFile(file)));
        }
    }

    private String otherKey(Path file) {
        return "is " + length(file) + " bytes long, like all files of this commit log, but mappedFileSizeCommitLog is "
                + store.commitLogFileBytes() + "; set mappedFileSizeCommitLog=" + length(file)
                + " in the broker's configuration";
    }

    private String noWholeFile(Path file) {
        return "is " + length(file) + " bytes long, but each commit log file must have "
                + store.commitLogFileBytes()
                + " (mappedFileSizeCommitLog); move it away if it does not belong there; otherwise"
                + " restore it from a backup, or, if another replica is master, rebuild this one (runbook"
                + " rebuild-replica)";
    }

    private void consumeQueues() {
        long expected = store.consumeQueueFileBytes();
        for (Path topic : StoreFiles.list(store.consumeQueues(), StoreFiles::isData)) {
            for (Path queue : StoreFiles.list(topic, Files::isDirectory)) {
                Optional<Path> wrong = wrongLength(queue, expected);
                if (wrong.isPresent()) {
                    refuse(
                            wrong.get(),
                            "is " + length(wrong.get()) + " bytes long, and mappedFileSizeConsumeQueue is " + expected
                                    + "; set that key to the length of the files in the broker's configuration");
                    return;
                }
            }
        }
    }

    private void identity() {
        Path identity = store.identity();
        if (Files.exists(identity)) {
            small(
                    identity,
                    SmallFile.IDENTITY,
                    true,
                    "write cluster#brokerName#brokerId into it (mqctl group describe shows the id of this broker's address),"
                            + " or move it away to get a new id");
        } else {
            small(
                    identity.resolveSibling(identity.getFileName() + "-temp"),
                    SmallFile.IDENTITY_APPLIED_FOR,
                    true,
                    "move it away to apply for an id again");
        }
    }

    private void epochs() {
        small(
                store.epochs(),
                SmallFile.EPOCHS,
                hasMessages(),
                "if another replica is master, rebuild this one (runbook rebuild-replica); otherwise move the file away");
    }

    private void table(String name, boolean needed) {
        Path file = store.config().resolve(name);
        small(
                file,
                SmallFile.TABLE,
                needed && !wasNeverWhole(file),
                "replace it with the file of another replica, or move it away if the broker returns as a slave, which"
                        + " gets its master's");
    }

    /**
     * Whether the broker was killed while it wrote the file for the first time: RocketMQ backs a file up before it writes it again,
     * and the agent copies it within a second. The kernel ends a write between two pages.
     */
    private static boolean wasNeverWhole(Path file) {
        return length(file) % PAGE_BYTES == 0
                && !Files.exists(StoreRepair.backupOf(file))
                && !Files.exists(SyncedCopies.copyOf(file));
    }

    private boolean hasMessages() {
        try {
            return Segments.in(store.commitLogs()).hasMessages();
        } catch (IOException e) {
            throw new UncheckedIOException("the commit log cannot be read: " + e, e);
        }
    }

    private void timer() {
        checkpoint(
                store.config().resolve("timercheck"), "timed messages that the log still holds may be delivered again");
        String rebuilt = "has the wrong length, and is rebuilt from the commit log";
        Path wheel = store.root().resolve("timerwheel");
        if (length(wheel) != 0 && length(wheel) != TIMER_WHEEL_BYTES) {
            add(wheel, Remedy.BEGIN_ANEW, rebuilt);
        }
        Path log = store.root().resolve("timerlog");
        wrongLength(log, store.timerLogFileBytes())
                .ifPresent(file -> add(log, Remedy.BEGIN_ANEW, "holds a file that " + rebuilt));
    }

    private void checkpoint(Path file, String consequence) {
        if (Files.isRegularFile(file) && !SmallFile.CHECKPOINT.isWhole(read(file))) {
            add(file, Remedy.BEGIN_ANEW, "is corrupt and is reset: " + consequence);
        }
    }

    /**
     * RocketMQ keeps the last but one content of such a file beside it, with the suffix {@code .bak}.
     *
     * @param needed whether a broker without the file is not to start
     * @param wayOut what an operator can do then
     */
    private void small(Path file, SmallFile kind, boolean needed, String wayOut) {
        Path backup = StoreRepair.backupOf(file);
        boolean there = Files.isRegularFile(file);
        boolean backedUp = Files.isRegularFile(backup);
        if (there ? kind.isWhole(read(file)) : !backedUp) {
            return;
        }
        if (there && SyncedCopies.hasNewest(file, kind)) {
            add(
                    file,
                    Remedy.TAKE_COPY,
                    "is corrupt; " + SyncedCopies.copyOf(file).getFileName() + " takes its place");
            return;
        }
        if (backedUp && kind.isWhole(read(backup))) {
            if (there) {
                add(file, Remedy.TAKE_BACKUP, "is corrupt; " + backup.getFileName() + " takes its place");
            }
            return;
        }
        Remedy remedy = needed ? Remedy.REFUSE : Remedy.BEGIN_ANEW;
        String then = needed ? wayOut : "RocketMQ creates a new one";
        if (there) {
            add(file, remedy, (backedUp ? "and its backup are corrupt; " : "is corrupt and has no backup; ") + then);
        } else if (backup.toFile().length() > 0) {
            add(backup, remedy, "is a corrupt backup, and the original file is missing; " + then);
        }
    }

    private void refuse(Path file, String text) {
        add(file, Remedy.REFUSE, text);
    }

    private void add(Path file, Remedy remedy, String text) {
        findings.add(new Finding(file, remedy, file + " " + text));
    }

    /**
     * The first file with another length. RocketMQ itself removes an empty last one: it was being made when the power
     * went.
     */
    private static Optional<Path> wrongLength(Path folder, long expected) {
        List<Path> files = filesIn(folder);
        return files.stream()
                .filter(file -> length(file) != expected)
                .filter(file -> length(file) > 0 || !file.equals(files.get(files.size() - 1)))
                .findFirst();
    }

    private static List<Path> filesIn(Path folder) {
        return StoreFiles.list(folder, Files::isRegularFile);
    }

    private static long length(Path file) {
        return file.toFile().length();
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static UncheckedIOException unreadable(Path path, IOException cause) {
        return new UncheckedIOException(path + " cannot be read: " + cause, cause);
    }
}
