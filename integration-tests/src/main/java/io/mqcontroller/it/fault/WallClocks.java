package io.mqcontroller.it.fault;

import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.Placement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/**
 * Gives hosts wall clocks that can be set while their processes run, by libfaketime. Monotonic clocks and the times of files stay
 * true. Only in a JVM with mounts of its own, as {@link Network} is.
 */
public final class WallClocks implements AutoCloseable {
    /** The loader fills in {@code $LIB}. */
    private static final String LIBRARY = "/usr/$LIB/faketime/libfaketimeMT.so.1";

    /** The library leaves files here for each process that is killed. */
    private static final String SHARED_MEMORY = "/dev/shm";

    /** The library reads its file again when the second after the last reading is over. */
    private static final Duration SEEN_WITHIN = Duration.ofSeconds(2);

    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    private final Path folder;

    public WallClocks() {
        Network.requireOwn();
        NetworkCommand.run("mount", "-t", "tmpfs", "clocks", SHARED_MEMORY);
        folder = Folders.temporary("clocks");
    }

    /** The same hosts, each with a clock of its own, which is right until it is set. */
    public Placement on(Placement hosts) {
        return process -> withClock(hosts.hostOf(process));
    }

    private Host withClock(Host plain) {
        Host host = new Host(
                plain.name(),
                plain.address(),
                plain.command(List.of(
                        "env",
                        "LD_PRELOAD=" + LIBRARY,
                        "FAKETIME_TIMESTAMP_FILE=" + fileOf(plain),
                        "FAKETIME_CACHE_DURATION=1",
                        "FAKETIME_DONT_FAKE_MONOTONIC=1",
                        // Else each timed wait of a JVM ends at once.
                        "FAKETIME_FORCE_MONOTONIC_FIX=0",
                        "NO_FAKE_STAT=1")));
        write(host, Duration.ZERO);
        return host;
    }

    /** Sets the clock of a host so far from true time; returns when the processes that run there see that. */
    public void set(Host host, Duration offset) {
        write(host, offset);
        LockSupport.parkNanos(SEEN_WITHIN.toNanos());
    }

    private void write(Host host, Duration offset) {
        try {
            Path next = Files.createTempFile(folder, "next", "");
            Files.writeString(next, String.format(Locale.ROOT, "%+d%n", offset.toSeconds()));
            Files.move(next, fileOf(host), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        requireShows(host, offset);
    }

    /** Without the library programs run all the same, and a test would prove nothing. */
    private static void requireShows(Host host, Duration offset) {
        long earliest = Instant.now().plus(offset).minus(TOLERANCE).getEpochSecond();
        String shown = NetworkCommand.runWithInput("", host.command(List.of("date", "+%s")))
                .strip();
        long latest = Instant.now().plus(offset).plus(TOLERANCE).getEpochSecond();
        if (!shown.matches("\\d+") || Long.parseLong(shown) < earliest || Long.parseLong(shown) > latest) {
            throw new AssertionError(
                    "the clock of " + host.name() + " can't be set (Debian: apt-get install faketime): " + shown);
        }
    }

    private Path fileOf(Host host) {
        return folder.resolve(host.name());
    }

    @Override
    public void close() {
        NetworkCommand.run("umount", "--lazy", SHARED_MEMORY);
        Folders.delete(folder);
    }
}
