package io.mqcontroller.agent.boot;

import io.mqcontroller.agent.companion.HandoverFile;
import io.mqcontroller.agent.store.Finding;
import io.mqcontroller.agent.store.QuietQueues;
import io.mqcontroller.agent.store.StoreCheck;
import io.mqcontroller.agent.store.StoreParts;
import io.mqcontroller.agent.store.StoreRepair;
import io.mqcontroller.shared.broker.BrokerStoreLock;
import io.mqcontroller.shared.broker.StoreFiles;
import io.mqcontroller.shared.broker.StoreSetAside;
import io.mqcontroller.shared.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Locks, checks and repairs a store that RocketMQ has not opened yet. A file that needs a decision causes an {@link
 * IllegalArgumentException}, with a line for each reason.
 *
 * @param group {@code cluster#brokerName}
 * @param say tells the operator
 */
@NullMarked
record StorePreparation(StoreFiles store, String group, Consumer<String> say) {
    /** As long as the shipped systemd unit lets a stop take. */
    private static final long STORE_WITHIN_MS = 120_000;

    /** Only reads, so a broker may have the store open. */
    void check() throws IOException, StartFailure {
        requireAllParts();
        repairableFaults().forEach(fault -> say.accept("at the next start: " + fault.text()));
        if (!QuietQueues.in(store).isEmpty()) {
            say.accept(
                    "some quiet queues have no file; run mqbroker -c FILE --pad-queues before a broker without the agent uses this store");
        }
    }

    BrokerStoreLock lock() throws IOException, InterruptedException, StartFailure {
        if (!BrokerStoreLock.existsIn(store)) {
            // The root may be a mount point without its volume, which must stay empty.
            requireAllParts();
        }
        return awaitLock();
    }

    /** Returns the directory to which it has moved the rest of the store. */
    @SuppressWarnings("try") // The lock only has to be held.
    Path reset() throws IOException, InterruptedException, StartFailure {
        if (!BrokerStoreLock.existsIn(store)) {
            StoreParts.requireResettable(store, group);
        }
        try (BrokerStoreLock lock = awaitLock()) {
            return StoreParts.reset(store, group, Instant.now());
        }
    }

    /** Returns how many queues have got a file. */
    @SuppressWarnings("try") // The lock only has to be held.
    int padQueues() throws IOException, InterruptedException, StartFailure {
        try (BrokerStoreLock lock = lock()) {
            requireAllParts();
            repairableFaults();
            return QuietQueues.padAll(store);
        }
    }

    private BrokerStoreLock awaitLock() throws IOException, InterruptedException, StartFailure {
        HandoverFile.awaitStore(
                store.root(), STORE_WITHIN_MS, () -> say.accept("waiting for the stopping broker to close the store"));
        try {
            return BrokerStoreLock.acquire(store);
        } catch (BrokerStoreLock.InUseException e) {
            throw new StartFailure(e.getMessage()
                    + "; nothing was changed. Stop that process, or give this broker its own storePathRootDir");
        }
    }

    /** Needs the lock. Returns where a rebuild has put the old store. */
    Optional<Path> prepare() throws IOException, StartFailure {
        requireAllParts();
        store.closeWith(new PrivateFiles(say));
        StoreSetAside rebuild = new StoreSetAside(store);
        rebuild.pending()
                .ifPresent(directory -> say.accept("rebuilding this replica; "
                        + (rebuild.discards(directory)
                                ? "deleting its old store"
                                : "its old store is in " + directory)));
        Optional<Path> setAside = rebuild.complete();
        // RocketMQ names what keeps it from loading a store only in a log.
        List<Finding> faults = repairableFaults();
        StoreRepair.repair(faults);
        faults.forEach(fault -> say.accept(fault.text()));
        label();
        return setAside;
    }

    /** Fails with the exit code that a supervisor retries, because a volume may be mounted late. */
    private void requireAllParts() throws IOException, StartFailure {
        List<String> faults = StoreParts.check(store, group).stream()
                .map(StoreParts.Fault::text)
                .toList();
        if (!faults.isEmpty()) {
            throw new StartFailure(String.join("\n", faults)
                    + "\nnothing was changed; mount this broker's own volumes or correct its configuration, and start it again."
                    + " If a volume is permanently lost, run mqbroker -c FILE --reset-store (runbook wrong-volume)");
        }
    }

    /** A full disk must not prevent the start. */
    private void label() {
        String consequence = "; a missing or wrong volume is recognised only by its content (runbook wrong-volume)";
        try {
            StoreParts.label(store).forEach(path -> say.accept(path + " accepts no extended attributes" + consequence));
        } catch (IOException e) {
            say.accept("cannot label the store's directories: " + e + consequence);
        }
    }

    /** Changes nothing. */
    private List<Finding> repairableFaults() {
        List<Finding> faults = StoreCheck.findings(store);
        List<String> rejected = faults.stream()
                .filter(fault -> fault.remedy() == Finding.Remedy.REFUSE)
                .map(Finding::text)
                .toList();
        if (!rejected.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", rejected));
        }
        return faults;
    }
}
