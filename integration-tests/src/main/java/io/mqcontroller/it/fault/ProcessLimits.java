package io.mqcontroller.it.fault;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Takes a resource from a running process until the result is closed. Needs root. */
@NullMarked
public final class ProcessLimits {
    private static final int FREE_DESCRIPTORS = 300;
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");

    private ProcessLimits() {}

    /** Lowers the limit of descriptors, and opens more connections than it allows, as a client that leaks them does. */
    public static AutoCloseable leakConnections(long pid, InetSocketAddress port) throws IOException {
        String id = Long.toString(pid);
        String before = NetworkCommand.run("prlimit", "--pid", id, "--nofile", "--output=SOFT", "--noheadings")
                .strip();
        try (Stream<Path> open = Files.list(Path.of("/proc", id, "fd"))) {
            NetworkCommand.run("prlimit", "--pid", id, "--nofile=" + (open.count() + FREE_DESCRIPTORS) + ":");
        }
        List<SocketChannel> leaked = new ArrayList<>();
        while (leaked.size() < FREE_DESCRIPTORS + 100) {
            SocketChannel connection = SocketChannel.open();
            leaked.add(connection);
            connection.configureBlocking(false);
            connection.connect(port);
        }
        return () -> {
            for (SocketChannel connection : leaked) {
                connection.close();
            }
            NetworkCommand.run("prlimit", "--pid", id, "--nofile=" + before + ":");
        };
    }

    /** Lets the process start no thread. RLIMIT_NPROC does not bind root, so it gets a control group of its own. */
    public static AutoCloseable forbidThreads(long pid) throws IOException {
        Path root = Files.isDirectory(CGROUPS.resolve("pids")) ? CGROUPS.resolve("pids") : CGROUPS;
        String own = Files.readAllLines(Path.of("/proc", Long.toString(pid), "cgroup")).stream()
                .filter(line -> root.equals(CGROUPS) ? line.startsWith("0::") : line.contains(":pids:"))
                .map(line -> line.substring(line.indexOf('/') + 1))
                .findFirst()
                .orElseThrow();
        Path limited = Files.createDirectory(root.resolve("mqcontroller-test-" + pid));
        Files.writeString(limited.resolve("pids.max"), "0");
        Files.writeString(limited.resolve("cgroup.procs"), Long.toString(pid));
        return () -> {
            for (String member : Files.readAllLines(limited.resolve("cgroup.procs"))) {
                Files.writeString(root.resolve(own).resolve("cgroup.procs"), member);
            }
            Files.delete(limited);
        };
    }
}
