package io.mqcontroller.agent.compat;

import io.mqcontroller.agent.compat.CompatibilityTable.Hidden;
import io.mqcontroller.shared.broker.BrokerStoreLock;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;

/**
 * Gives RocketMQ a nameless file to lock in place of the store's. RocketMQ locks only after its recovery, and unlocks before the broker has
 * written its last files. It would also fail on the lock that this process already holds.
 */
@NullMarked
public final class StoreLockStandIn {
    private StoreLockStandIn() {}

    /** To be called before the store is started. */
    public static void addTo(DefaultMessageStore store, BrokerStoreLock lock) {
        lock.adopt((RandomAccessFile) HiddenAccess.get(Hidden.LOCK_FILE, store));
        HiddenAccess.set(
                Hidden.LOCK_FILE,
                store,
                open(Path.of(store.getMessageStoreConfig().getStorePathRootDir())));
    }

    private static RandomAccessFile open(Path root) {
        try {
            return openIn(root);
        } catch (IOException diskFull) {
            try {
                return openIn(Path.of(System.getProperty("java.io.tmpdir")));
            } catch (IOException e) {
                throw new UncheckedIOException(diskFull);
            }
        }
    }

    /** Takes the block that RocketMQ will write to. */
    private static RandomAccessFile openIn(Path directory) throws IOException {
        Path file = Files.createTempFile(directory, "lock-", "");
        try {
            return new RandomAccessFile(Files.write(file, new byte[1]).toFile(), "rw");
        } finally {
            Files.delete(file);
        }
    }
}
