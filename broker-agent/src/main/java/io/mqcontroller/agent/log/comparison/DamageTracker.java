package io.mqcontroller.agent.log.comparison;

import io.mqcontroller.agent.core.replica.SlaveRole;
import io.mqcontroller.agent.jobs.Wait;
import io.mqcontroller.agent.log.comparison.LogComparer.Host;
import io.mqcontroller.agent.log.comparison.decide.ByteRange;
import io.mqcontroller.agent.log.comparison.decide.LogCondition;
import io.mqcontroller.agent.log.comparison.decide.RepairDecision;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Tracks in which files this broker's log may be damaged, and repairs them while it is a slave: first its master takes
 * it out of the SyncStateSet, then damaged parts are copied again. For the thread that compares.
 */
final class DamageTracker {
    private static final long RETRY_MS = 10_000;
    /** A slave that was master learns anew how far its log is confirmed. */
    private static final long CONFIRMED_WITHIN_MS = 500;
    /** Without controllers the set stays as it is, and a repair is better than none. */
    private static final long LEAVES_SET_WITHIN_MS = 10_000;

    private static final long LOOK_MS = 100;

    private final Host host;
    private final LogCopy own;
    private final LogFiles files;
    private final LogCondition condition;
    private final BooleanSupplier joining;
    private final Runnable changed;
    private final KnownChecksums known;
    private final LogRepair repair;
    /** First bytes of the files, and up to where in them something may be wrong. */
    private final SortedMap<Long, Long> suspects = new TreeMap<>();
    /** Ranges that are right here and damaged in the master's log. */
    private final List<ByteRange> damageOfMaster = new ArrayList<>();

    private long dueMs = Long.MIN_VALUE;
    private long repairedBytes;
    private String told = "";

    /**
     * @param joining there may soon be more to repair: the slave stays out of the set until then
     * @param changed called when the controllers should learn the state of the log at once
     */
    DamageTracker(
            Host host, LogCopy own, LogFiles files, LogCondition condition, BooleanSupplier joining, Runnable changed) {
        this.joining = joining;
        this.host = host;
        this.own = own;
        this.files = files;
        this.condition = condition;
        this.changed = changed;
        known = new KnownChecksums(
                Path.of(host.store().getMessageStoreConfig().getStorePathRootDir(), "logChecksums"), files.fileSize());
        repair = new LogRepair(own, files, known, this::save);
    }

    private void save(ByteRange range) throws IOException {
        Path directory = host.saved().get().saveRange(range.from(), range.to(), Instant.now());
        host.listener().info("event=log_range_saved the bytes that a repair overwrites are kept in " + directory);
    }

    /** Begins anew with another master, which may have what the last one lacked. */
    void onNewMaster() {
        damageOfMaster.clear();
        dueMs = Long.MIN_VALUE;
    }

    /** The differences from the master's log that are this log's fault, as far as is known. */
    List<ByteRange> differences(ByteRange range, LogCopy master) throws IOException, InterruptedException {
        List<ByteRange> found = new LogDiff(own, master, files.fileSize(), known).in(range);
        if (found.isEmpty()) {
            return found;
        }
        // Either broker may have deleted its oldest files meanwhile.
        ByteRange both = files.confirmedFrom(Math.max(own.begin(), master.begin()));
        return found.stream()
                .map(both::and)
                .filter(part -> !part.isEmpty())
                .filter(part -> damageOfMaster.stream()
                        .allMatch(known -> known.and(part).isEmpty()))
                .toList();
    }

    /** Forgets the checksums of files that are deleted. */
    void forgetOld() throws IOException, InterruptedException {
        known.forgetBefore(own.begin());
    }

    boolean isSuspect(ByteRange range) {
        return suspects.containsKey(fileOf(range.from()));
    }

    /** Marks the range's file as suspect: what differs there is repaired at the next occasion. */
    void suspect(ByteRange range) {
        if (suspects.merge(fileOf(range.from()), range.to(), Math::max) == range.to()) {
            dueMs = Long.MIN_VALUE;
        }
    }

    /**
     * A slave has reported that this log is damaged there. It is believed, unless the log is known to be unchanged
     * there.
     */
    void onFoundByOther(ByteRange range) throws IOException, InterruptedException {
        if (!isSuspect(range) && !repair.isUnchanged(range)) {
            suspect(range);
            onDamaged(1, describe(List.of(range)) + ", as a slave has found");
        }
    }

    /** The master's turn: its log stays damaged until it is a slave, or has deleted the file. */
    void advanceAsMaster() throws IOException, InterruptedException {
        long begin = own.begin();
        if (suspects.keySet().removeIf(file -> file < begin) && suspects.isEmpty() && condition.isDamaged()) {
            condition.onRepaired(0, "deleted with its file: " + condition.damage());
        }
    }

    /** The slave's turn: repairs the suspect files. */
    void advance(SlaveRole role, LogCopy master) throws IOException, InterruptedException {
        files.missing().stream().filter(file -> !isSuspect(file)).forEach(this::suspect);
        if (!suspects.isEmpty() && nowMs() >= dueMs) {
            boolean confirmed = suspects.values().stream().allMatch(files::isConfirmed);
            dueMs = nowMs() + (confirmed ? RETRY_MS : CONFIRMED_WITHIN_MS);
            if (confirmed) {
                mend(role, master);
            }
        }
        if (condition.isDamaged()) {
            if (suspects.isEmpty() && !joining.getAsBoolean()) {
                onWhole(role);
            } else {
                host.damageReports().tell(host.peers(), role, true);
            }
        }
    }

    private void mend(SlaveRole role, LogCopy master) throws IOException, InterruptedException {
        List<ByteRange> damaged = new ArrayList<>();
        List<ByteRange> parted = new ArrayList<>();
        for (long file : suspects.keySet()) {
            ByteRange whole = files.confirmedFrom(0).and(new ByteRange(file, file + files.fileSize()));
            for (ByteRange range : differences(whole, master)) {
                RepairDecision decision = repair.judge(range, master);
                if (decision == RepairDecision.MASTER_IS_DAMAGED) {
                    tellOfMaster(range, role);
                } else {
                    (decision == RepairDecision.OTHER_MESSAGES ? parted : damaged).add(range);
                }
            }
        }
        if (damaged.isEmpty() && parted.isEmpty()) {
            suspects.clear();
            return;
        }
        onDamaged(
                damaged.size() + parted.size(),
                parted.isEmpty()
                        ? describe(damaged)
                        : describe(parted) + ": the messages differ from those of the master " + role.masterId()
                                + "; rebuild this replica and keep its old store, see the runbook rebuild-replica");
        leaveSet(role);
        long repaired = copyAgain(damaged, role, master);
        repairedBytes += repaired;
        if (parted.isEmpty() && repaired == bytesOf(damaged)) {
            suspects.clear();
        }
    }

    private void tellOfMaster(ByteRange range, SlaveRole role) throws IOException, InterruptedException {
        damageOfMaster.add(range);
        host.damageReports().tellOfMaster(host.peers(), role, range);
        host.listener()
                .warn("the log of the master " + role.masterId() + " is damaged: " + describe(List.of(range)), null);
    }

    private void onDamaged(int places, String what) {
        if (condition.isDamaged() && what.equals(told)) {
            condition.onUnrepaired(what);
        } else {
            told = what;
            condition.onDamaged(places, what, nowMs());
            host.listener().warn("this log is damaged: " + what, null);
        }
        changed.run();
    }

    private void leaveSet(SlaveRole role) throws IOException, InterruptedException {
        long untilMs = nowMs() + LEAVES_SET_WITHIN_MS;
        while (host.damageReports().tell(host.peers(), role, true) && nowMs() < untilMs) {
            Wait.pause(LOOK_MS);
        }
    }

    /** Copies the damaged ranges again; returns how many bytes are repaired. */
    private long copyAgain(List<ByteRange> damaged, SlaveRole role, LogCopy master)
            throws IOException, InterruptedException {
        List<LogCopy> sources = new ArrayList<>(List.of(master));
        host.others().get().stream()
                .filter(address -> !address.equals(role.masterAddress()))
                .forEach(address -> sources.add(host.logOf(address)));
        long bytes = 0;
        for (ByteRange range : damaged) {
            if (!role.equals(host.following().get())) {
                return bytes;
            }
            if (repair.copyAgain(range, sources)) {
                bytes += range.length();
            } else {
                condition.onUnrepaired(describe(List.of(range)) + ": damaged in every log that can be read");
            }
        }
        return bytes;
    }

    private void onWhole(SlaveRole role) throws IOException, InterruptedException {
        String what = "repaired: " + condition.damage();
        condition.onRepaired(repairedBytes, what);
        repairedBytes = 0;
        changed.run();
        host.damageReports().tell(host.peers(), role, false);
        host.listener().info("this log is " + what);
    }

    private static long bytesOf(List<ByteRange> ranges) {
        return ranges.stream().mapToLong(ByteRange::length).sum();
    }

    private static String describe(List<ByteRange> ranges) {
        return bytesOf(ranges) + " bytes from offset " + ranges.get(0).from() + " on"
                + (ranges.size() == 1 ? "" : ", at " + ranges.size() + " places");
    }

    private long fileOf(long offset) {
        return offset / files.fileSize() * files.fileSize();
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
