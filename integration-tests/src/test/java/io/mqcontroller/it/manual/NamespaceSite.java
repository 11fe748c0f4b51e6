package io.mqcontroller.it.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/**
 * Provides the manual's machines as namespaces, in a network without a way out. Each runs Debian with systemd and sshd, and has disks
 * mounted at {@code /var/lib/rocketmq} and {@code /data}. A machine boots at its first use. {@code src/test/machine} holds the scripts
 * for that, and stand-ins for Apache's scripts.
 */
public final class NamespaceSite implements Site, AutoCloseable {
    private static final String SMALL_JVM =
            "-Xms64m -Xmx400m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+PerfDisableSharedMem"
                    + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Djava.io.tmpdir=/var/tmp";
    private static final int COMMAND_TIMEOUT_S = 900;

    private final Network network = Network.open();
    private final Path directory = Folders.temporary("manual");
    private final Map<String, ManagedProcess> machines = new LinkedHashMap<>();
    private int commands;

    private record Result(int exitCode, String output) {
        boolean shows(String expected) {
            return exitCode == 0
                    && Pattern.compile(expected, Pattern.MULTILINE)
                            .matcher(output)
                            .find();
        }
    }

    public NamespaceSite() {
        Path debian = Checkout.root().resolve("target/debian-root");
        assertTrue(Files.isDirectory(debian), () -> debian + " is missing; .ci/nightly builds it");
        String archive =
                ApacheCommand.classArchiveOption(Checkout.NEWEST_RELEASE).orElse("");
        prepare(List.of("cp", "-a", Checkout.root() + "/integration-tests/src/test/machine/.", directory.toString()));
        prepare(List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", directory + "/etc/ssh/site-key"));
        write(
                "paths",
                "DEBIAN_ROOT='%s' CHECKOUT='%s' JDK='%s' ROCKETMQ_JARS='%s'\n"
                        .formatted(
                                debian,
                                Checkout.root(),
                                System.getProperty("java.home"),
                                ApacheCommand.jars(Checkout.NEWEST_RELEASE)));
        write(
                "etc/systemd/system.conf.d/site.conf",
                "[Manager]\nDefaultEnvironment=\"JAVA_OPT=%1$s\" \"SMALL_JVM=%1$s\" \"ROCKETMQ_CLASS_ARCHIVE=%2$s\"\n"
                        .formatted(SMALL_JVM, archive));
        Folders.writeProperties(
                directory.resolve("environment"),
                Map.of(
                        "PATH",
                        directory + "/bin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                        "LANG",
                        "C.UTF-8",
                        "SITE",
                        directory.toString(),
                        "SMALL_JVM",
                        SMALL_JVM,
                        "ROCKETMQ_CLASS_ARCHIVE",
                        archive,
                        "MQCTL_CACHE",
                        directory + "/cache",
                        "MQCONTROLLER_CACHE",
                        "none"));
    }

    /** For machines that have not booted yet. The units of 0.4.0 do not start with a disk at their state directory. */
    public void omitBrokerDisks() {
        write("no-broker-disk", "");
    }

    private void prepare(List<String> command) {
        Result result = execute(command);
        assertEquals(0, result.exitCode(), result::output);
    }

    private void write(String name, String text) {
        try {
            Files.createDirectories(directory.resolve(name).getParent());
            Files.writeString(directory.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void powerOff(String machine) {
        Objects.requireNonNull(machines.remove(machine)).endInput(60);
    }

    @Override
    public void unplug(String machine) {
        prepare(host(machine).command(List.of("ip", "addr", "flush", "dev", "eth0")));
    }

    @Override
    public void shutDown(String machine, String script) {
        // The shutdown may kill the script, so its exit code says nothing.
        Result result = executeOn(machine, script);
        ManagedProcess init = Objects.requireNonNull(machines.get(machine));
        Awaitility.await(machine + " has shut down after " + result)
                .atMost(Patience.of(60))
                .until(() -> init.lines().contains("halted"));
        unplug(machine);
        powerOff(machine);
    }

    @Override
    public String run(String machine, String script, String expected) {
        Result result = executeOn(machine, script);
        assertTrue(
                result.shows(expected),
                () -> machine + ": " + script + "\nexpected /" + expected + "/, but got " + result);
        return result.output();
    }

    @Override
    public String await(String machine, String script, String expected) {
        return Awaitility.await(machine + ": " + script + " shows /" + expected + "/")
                .atMost(Patience.of(60))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> executeOn(machine, script), result -> result.shows(expected))
                .output();
    }

    /** Where a process gets the network of a machine. */
    public Host host(String machine) {
        return network.host(machine);
    }

    public Path home(String machine) {
        return directory.resolve(machine).resolve("home");
    }

    private Result executeOn(String machine, String script) {
        if (!machines.containsKey(machine)) {
            boot(machine);
        }
        System.out.printf(
                "%tT [%d] %s# %s%n",
                System.currentTimeMillis(),
                commands,
                machine,
                script.lines().findFirst().orElseThrow());
        return execute(List.of(directory + "/enter", machine, script));
    }

    private Result execute(List<String> command) {
        try (ManagedProcess process = ManagedProcess.start("command-" + commands++, directory, command, Map.of())) {
            return new Result(process.awaitExit(COMMAND_TIMEOUT_S), process.tail(Integer.MAX_VALUE));
        }
    }

    private void boot(String machine) {
        ManagedProcess init = ManagedProcess.start(
                "boot-" + commands++,
                directory,
                host(machine).command(List.of(directory + "/boot", directory.toString(), machine)),
                Map.of());
        machines.put(machine, init);
        Awaitility.await(machine + " has booted")
                .atMost(Patience.of(20))
                .until(() -> !init.isRunning() || init.lines().contains("booted"));
        assertTrue(init.isRunning(), () -> init.tail(20));
        await(machine, "systemctl is-active ssh", "^active");
    }

    @Override
    public void close() {
        try (network) {
            machines.values().forEach(init -> init.endInput(30));
        }
        Folders.delete(directory);
    }
}
