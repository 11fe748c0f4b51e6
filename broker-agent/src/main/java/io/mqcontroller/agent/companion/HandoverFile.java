package io.mqcontroller.agent.companion;

import io.mqcontroller.agent.jobs.Wait;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.NullMarked;

/**
 * Coordinates a stopping broker with the next process on its store. The stopping broker locks this file until the store is closed. A
 * former master then notes in it until when clients may still use its address. The next process deletes it to ask for the ports.
 */
@NullMarked
public final class HandoverFile {
    private static final String NAME = "lock.handover";

    private final Path file;
    private final FileChannel channel;

    private HandoverFile(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Makes the next process wait for the store. */
    public static HandoverFile lock(Path store) throws IOException {
        Path file = store.resolve(NAME);
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            channel.lock();
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        return new HandoverFile(file, channel);
    }

    /** Releases the store, but keeps the ports until {@link #arePortsWanted}. */
    public void releaseStore(long forwardsUntilWallMs) throws IOException {
        try (channel) {
            channel.write(ByteBuffer.allocate(Long.BYTES).putLong(0, forwardsUntilWallMs));
        }
    }

    /** Releases the store of a broker that keeps no port. */
    public void releaseAll() throws IOException {
        try (channel) {
            Files.deleteIfExists(file);
        }
    }

    public boolean arePortsWanted() {
        return Files.notExists(file);
    }

    public static boolean existsIn(Path store) {
        return Files.exists(store.resolve(NAME));
    }

    /** Returns when no stopping broker has the store open, or after the timeout. */
    public static void awaitStore(Path store, long timeoutMs, Runnable beforeWaiting) throws IOException {
        if (isLocked(store)) {
            beforeWaiting.run();
            Wait.until(() -> !isLocked(store), timeoutMs);
        }
    }

    private static boolean isLocked(Path store) throws IOException {
        if (!existsIn(store)) {
            return false;
        }
        try (FileChannel other = FileChannel.open(store.resolve(NAME));
                FileLock lock = other.tryLock(0, 1, true)) {
            return lock == null;
        } catch (NoSuchFileException released) {
            return false;
        }
    }

    /** Asks for the ports, and returns until when the previous process would have forwarded; 0 if that is unknown. */
    public static long requestPorts(Path store) throws IOException {
        if (!existsIn(store)) {
            return 0;
        }
        byte[] content = Files.readAllBytes(store.resolve(NAME));
        Files.delete(store.resolve(NAME));
        return content.length == Long.BYTES ? ByteBuffer.wrap(content).getLong() : 0;
    }
}
