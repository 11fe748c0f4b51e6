package io.mqcontroller.benchmark.compare;

import com.sun.jna.Library;
import com.sun.jna.Native;
import io.mqcontroller.it.broker.Broker;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Evicts a broker's store from Linux's page cache, as weeks of newer data would. Evicting mapped pages needs root. */
final class PageCache {

    private static final long PIDFD_OPEN = 434;
    private static final long PROCESS_MADVISE = 440;
    private static final long MADV_PAGEOUT = 21;
    private static final int POSIX_FADV_DONTNEED = 4;
    private static final int O_RDONLY = 0;
    private static final int EPERM = 1;

    private static final Libc LIBC = Native.load("c", Libc.class);

    /** Declares the functions of the C library. */
    interface Libc extends Library {

        long syscall(long number, Object... arguments);

        int open(String path, int flags);

        int syncfs(int file);

        int posix_fadvise(int file, long offset, long length, int advice);

        int close(int file);
    }

    private PageCache() {}

    /** Spares the commit log file that a running broker appends to, whose end is always cached. */
    static void evict(Broker broker) throws IOException {
        List<Path> files = new ArrayList<>(List.of(broker.store().resolve("timerwheel")));
        for (String directory : List.of("consumequeue", "timerlog", "commitlog")) {
            try (Stream<Path> paths = Files.walk(broker.store().resolve(directory))) {
                paths.filter(Files::isRegularFile).sorted().forEach(files::add);
            }
        }
        // Dirty pages would stay.
        sync(broker);
        if (broker.isRunning()) {
            // RocketMQ creates the next file in advance.
            Path current = files.remove(files.size() - 1);
            while (isUnwritten(current)) {
                current = files.remove(files.size() - 1);
            }
            evictMappings(
                    broker.process().pid(), files.stream().map(Path::toString).collect(Collectors.toSet()));
        }
        files.forEach(PageCache::evictFile);
    }

    /** Writes the dirty pages of the store's file system back. */
    static void sync(Broker broker) {
        int store = LIBC.open(broker.store().toString(), O_RDONLY);
        LIBC.syncfs(store);
        LIBC.close(store);
    }

    private static boolean isUnwritten(Path logFile) throws IOException {
        try (DataInputStream log = new DataInputStream(Files.newInputStream(logFile))) {
            return log.readInt() == 0;
        }
    }

    private static void evictFile(Path path) {
        int file = LIBC.open(path.toString(), O_RDONLY);
        if (file >= 0) {
            LIBC.posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED);
            LIBC.close(file);
        }
    }

    private static void evictMappings(long pid, Set<String> files) throws IOException {
        long process = LIBC.syscall(PIDFD_OPEN, pid, 0L);
        try (Stream<String> maps = Files.lines(Path.of("/proc/" + pid + "/maps"))) {
            for (Iterator<String> lines = maps.filter(
                                    line -> files.contains(line.substring(Math.max(0, line.indexOf('/')))))
                            .iterator();
                    lines.hasNext(); ) {
                String[] range = lines.next().split("[- ]", 3);
                long begin = Long.parseUnsignedLong(range[0], 16);
                long[] vector = {begin, Long.parseUnsignedLong(range[1], 16) - begin};
                if (LIBC.syscall(PROCESS_MADVISE, process, vector, 1L, MADV_PAGEOUT, 0L) < 0
                        && (process < 0 || Native.getLastError() == EPERM)) {
                    throw new IOException(
                            "the pages of process " + pid + " cannot be evicted; run as root, on Linux 5.10 or later");
                }
            }
        } finally {
            LIBC.close((int) process);
        }
    }
}
