package io.mqcontroller.it.manual;

import static io.mqcontroller.it.manual.Site.WORKSTATION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.fault.Network;
import io.mqcontroller.it.process.ApacheCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.Host;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Patience;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/**
 * Provides the manual's machines as namespaces, in a network without a way out. A machine boots at its first use.
 * {@code src/test/machine} holds its stand-ins for systemd, ssh and Apache's scripts.
 */
public final class NamespaceSite implements Site, AutoCloseable {
    private static final String SMALL_JVM =
            "-Xms64m -Xmx400m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+PerfDisableSharedMem"
                    + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Djava.io.tmpdir=/var/tmp";
    private static final int COMMAND_TIMEOUT_S = 300;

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
        Result copy = execute(
                List.of("cp", "-a", Checkout.root() + "/integration-tests/src/test/machine/.", directory.toString()));
        assertEquals(0, copy.exitCode(), copy::output);
        Folders.writeProperties(
                directory.resolve("environment"),
                Map.of(
                        "PATH",
                        directory + "/bin:/run/java/bin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                        "SITE",
                        directory.toString(),
                        "SMALL_JVM",
                        SMALL_JVM,
                        "ROCKETMQ_CLASS_ARCHIVE",
                        ApacheCommand.classArchiveOption(Checkout.NEWEST_RELEASE)
                                .orElse(""),
                        "MQCTL_CACHE",
                        directory + "/cache",
                        "MQCONTROLLER_CACHE",
                        "none"));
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
                .pollInterval(Duration.ofSeconds(3))
                .until(() -> executeOn(machine, script), result -> result.shows(expected))
                .output();
    }

    /** Where a process gets the network of a machine. */
    Host host(String machine) {
        return network.host(machine);
    }

    Path home(String machine) {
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
        return execute(List.of(directory + "/bin/ssh", machine, script));
    }

    private Result execute(List<String> command) {
        try (ManagedProcess process = ManagedProcess.start("command-" + commands++, directory, command, Map.of())) {
            return new Result(process.awaitExit(COMMAND_TIMEOUT_S), process.tail(Integer.MAX_VALUE));
        }
    }

    private void boot(String machine) {
        List<String> command = new ArrayList<>(List.of("unshare", "--mount"));
        // The kernel ends a server's processes with the first one. The workstation must see them, for its ssh.
        if (!machine.equals(WORKSTATION)) {
            command.addAll(List.of("--pid", "--kill-child"));
        }
        command.addAll(List.of(
                directory + "/boot",
                directory.toString(),
                machine,
                System.getProperty("java.home"),
                ApacheCommand.jars(Checkout.NEWEST_RELEASE).toString()));
        ManagedProcess init =
                ManagedProcess.start("boot-" + machine, directory, host(machine).command(command), Map.of());
        machines.put(machine, init);
        Awaitility.await(machine + " has booted")
                .atMost(Patience.of(20))
                .until(() -> !init.isRunning() || init.lines().contains("booted"));
        assertTrue(init.isRunning(), () -> init.tail(20));
    }

    @Override
    public void close() {
        try (network) {
            machines.values().forEach(init -> init.endInput(30));
        }
        Folders.delete(directory);
    }
}
