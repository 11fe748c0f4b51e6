package io.mqcontroller.shared.broker;

import io.mqcontroller.shared.files.OpenFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * Makes this process the only owner of a broker store, by the lock that RocketMQ and earlier agents test. The kernel releases that lock
 * when the process closes any descriptor of its file, so nothing else in the process may open the file and close it again.
 */
@NullMarked
public final class BrokerStoreLock implements Closeable {
    /** A rival that has failed to get the lock closes the file within this time. */
    private static final int RIVAL_CHECKS = 20;

    private static final long RIVAL_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final List<Closeable> descriptors = new ArrayList<>();

    /** Names the process that has the store open, if it is visible. */
    public static final class InUseException extends Exception {
        private static final long serialVersionUID = 1;

        InUseException(Path root, OptionalLong owner) {
            super((owner.isPresent() ? "process " + owner.getAsLong() : "another process") + " has the store " + root
                    + " open");
        }
    }

    private BrokerStoreLock(FileChannel channel) {
        descriptors.add(channel);
    }

    /** False for a new store, and for a mount point without its volume. {@link #acquire} would write to those. */
    public static boolean existsIn(StoreFiles store) {
        return Files.exists(fileOf(store));
    }

    public static BrokerStoreLock acquire(StoreFiles store) throws IOException, InUseException {
        Path file = fileOf(store);
        boolean existed = existsIn(store);
        if (!Files.isDirectory(store.root())) {
            Files.createDirectories(store.root());
        }
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock(0, 1, false) == null) {
                throw new InUseException(store.root(), OpenFiles.otherWriter(file));
            }
            requireNoLoadingBroker(store);
            if (!existed && Files.getAttribute(file, "unix:uid").equals(0)) {
                // A file that root has created for a command would keep the broker's user from starting.
                Files.setOwner(file, Files.getOwner(store.root()));
            }
            return new BrokerStoreLock(channel);
        } catch (IOException | InUseException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** RocketMQ and earlier agents open the file before they recover the store, but lock it only afterwards. */
    private static void requireNoLoadingBroker(StoreFiles store) throws InUseException {
        for (int check = 1; ; check++) {
            OptionalLong other = OpenFiles.otherWriter(fileOf(store));
            if (other.isEmpty()) {
                return;
            } else if (check == RIVAL_CHECKS) {
                throw new InUseException(store.root(), other);
            }
            LockSupport.parkNanos(RIVAL_CHECK_NANOS);
        }
    }

    private static Path fileOf(StoreFiles store) {
        return store.root().resolve("lock");
    }

    /** Keeps another descriptor of the lock's file open until {@link #close}. */
    public synchronized void adopt(Closeable descriptor) {
        descriptors.add(descriptor);
    }

    @Override
    public synchronized void close() throws IOException {
        // The first close releases the lock. The next owner tolerates the others for a moment.
        for (Closeable descriptor : descriptors) {
            descriptor.close();
        }
    }
}
