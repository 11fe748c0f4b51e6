package io.mqcontroller.agent.replication;

import io.mqcontroller.agent.compat.StoreInternals;
import io.mqcontroller.agent.core.replica.StoreCondition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.rocketmq.store.MessageStore;
import org.apache.rocketmq.store.RunningFlags;

/**
 * Checks whether a store would take a master's writes: the disk must take a byte, and RocketMQ must not have stopped
 * taking messages of its own accord, as it does long before the last byte is used. A slave with a problem copies on,
 * up to the {@link StoreReserve}, and stays in the SyncStateSet.
 */
public final class StoreHealth implements AutoCloseable {
    private final Path folder;
    private final Supplier<RunningFlags> flags;
    private final BooleanSupplier nearlyFull;
    private final BooleanSupplier closeToLimit;
    private final BooleanSupplier lacksNextLogFile;

    /** Stays open, so that a lack of file descriptors is not taken for a failed disk. */
    private volatile Optional<FileChannel> probe = Optional.empty();

    private volatile boolean closed;
    private volatile Optional<String> failedProbe = Optional.empty();
    private volatile StoreCondition condition = StoreCondition.HEALTHY;

    StoreHealth(
            Path folder,
            Supplier<RunningFlags> flags,
            BooleanSupplier nearlyFull,
            BooleanSupplier closeToLimit,
            BooleanSupplier lacksNextLogFile) {
        this.closeToLimit = closeToLimit;
        this.lacksNextLogFile = lacksNextLogFile;
        this.folder = folder;
        this.flags = flags;
        this.nearlyFull = nearlyFull;
    }

    public static StoreHealth of(MessageStore store) {
        return of(store, () -> false);
    }

    /** @param lowOnSpace whether the disk counts as nearly full for another reason than the limit of sends */
    public static StoreHealth of(MessageStore store, BooleanSupplier lowOnSpace) {
        StoreReserve reserve = new StoreReserve(store);
        return new StoreHealth(
                Path.of(store.getMessageStoreConfig().getStorePathRootDir()),
                store::getRunningFlags,
                reserve::isReached,
                () -> reserve.isCloseToLimit() || lowOnSpace.getAsBoolean(),
                () -> StoreInternals.failsToCreateLogFile(StoreInternals.innermost(store)));
    }

    /**
     * Whether a message may be appended now. Writes nothing to find out. A master stays when no other replica is fit, and RocketMQ would
     * go on acknowledging what it writes into the memory of a disk that has failed.
     */
    public boolean takesWrites() {
        return !flags.get().isFenced() && rejection().isEmpty();
    }

    /** The same for a copy of an accepted message, which may use the space up to the {@link StoreReserve}. */
    public boolean takesCopies() {
        return takesWrites() || (isOnlyFull(flags.get()) && failedProbe.isEmpty() && !nearlyFull.getAsBoolean());
    }

    /** Whether RocketMQ rejects messages for no other reason than {@code diskSpaceWarningLevelRatio}. */
    public static boolean isOnlyFull(RunningFlags flags) {
        RunningFlags full = new RunningFlags();
        full.getAndMakeDiskFull();
        return flags.getFlagBits() == full.getFlagBits();
    }

    /** The reason why the store would not take writes, if there is one. Blocks as long as the disk does. */
    public Optional<String> problem() {
        failedProbe = failedWrite();
        Optional<String> rejection = rejection();
        condition = new StoreCondition(rejection, closeToLimit.getAsBoolean());
        // The present file may still have room, so this only makes way for a replica that has no such problem.
        return rejection.or(() -> Optional.of("it cannot create the next file of its commit log; see store.log")
                .filter(any -> lacksNextLogFile.getAsBoolean()));
    }

    /** What {@link #problem} has last found. */
    public StoreCondition condition() {
        return condition;
    }

    private Optional<String> rejection() {
        Optional<String> failed = failedProbe;
        return failed.isPresent() ? failed : refusal();
    }

    private Optional<String> failedWrite() {
        if (closed) {
            return failedProbe;
        } else if (!Files.isWritable(folder)) {
            return Optional.of("its store cannot be written: " + folder + " is read-only or missing");
        }
        try {
            if (probe.filter(FileChannel::isOpen).isEmpty()) {
                probe = Optional.of(FileChannel.open(
                        folder.resolve("agent-probe"), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
            }
            FileChannel channel = probe.orElseThrow();
            channel.write(ByteBuffer.wrap(new byte[] {1}), 0);
            channel.force(false);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("its store cannot be written: " + e);
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        if (probe.isPresent()) {
            probe.get().close();
        }
    }

    private Optional<String> refusal() {
        RunningFlags now = flags.get();
        // Until its first role every broker is fenced, whatever the state of its store.
        if (now.isWriteable() || now.isFenced()) {
            return nearlyFull.getAsBoolean()
                    ? Optional.of("its store cannot be written: the disk is almost full")
                    : Optional.empty();
        }
        return Optional.of("RocketMQ is rejecting messages: " + cause(now));
    }

    /** The last two causes can't be told apart; failed flushes are noted by 5.5 only. */
    private static String cause(RunningFlags flags) {
        if (flags.isLogicsQueueError()) {
            return "a consume queue could not be written";
        }
        if (flags.isIndexFileError()) {
            return "the message index could not be written";
        }
        return "its disk is fuller than diskSpaceWarningLevelRatio, or could not be flushed";
    }
}
