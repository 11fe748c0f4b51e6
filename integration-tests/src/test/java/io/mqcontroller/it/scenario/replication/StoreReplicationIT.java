package io.mqcontroller.it.scenario.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mqcontroller.it.fault.Report;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.ManagedProcess;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The agent's tests of RocketMQ's stores, with the stores of each release: they need Apache's own libraries, which the agent's module
 * does not have. {@code -Dit.upgrades=200} tries more random upgrades, {@code -Dit.failovers=200} more random failovers, and
 * {@code -Dit.lifecycles=2000} more lifecycles. {@code -Dseed=N} replays a seed, and {@code -Dit.storeTest=CLASS} runs one class.
 */
@Tag("exclusive")
class StoreReplicationIT {
    private static final int UPGRADES = Integer.getInteger("it.upgrades", 5);
    private static final int FAILOVERS = Integer.getInteger("it.failovers", 2);
    private static final int LIFECYCLES = Integer.getInteger("it.lifecycles", 4);
    private static final int POWER_CUTS = Integer.getInteger("it.powerCuts", 2);
    private static final int WITHIN_S = 300 + 15 * (UPGRADES + FAILOVERS + LIFECYCLES + POWER_CUTS);

    /** A store takes seconds to close, and does nothing meanwhile. */
    private static final List<String> SIDE_BY_SIDE = List.of(
            "--config=junit.jupiter.execution.parallel.enabled=true",
            "--config=junit.jupiter.execution.parallel.mode.default=concurrent",
            "--config=junit.jupiter.execution.parallel.config.strategy=fixed",
            "--config=junit.jupiter.execution.parallel.config.fixed.parallelism=8");

    @Test
    @Tag("extended")
    void storesOfTheNewestRelease(@TempDir Path folder) {
        run(Checkout.NEWEST_RELEASE, folder);
    }

    @Test
    void storesOfAnOlderRelease(@TempDir Path folder) {
        run("5.3.3", folder);
    }

    private static void run(String version, Path folder) {
        try (ManagedProcess tests = start(version, folder)) {
            assertEquals(0, tests.awaitExit(WITHIN_S), () -> version + "\n" + tests.tail(200));
            tests.lines().stream()
                    .filter(line -> line.contains("tests successful"))
                    .forEach(line -> Report.line("stores of " + version + ": " + line));
        }
    }

    private static ManagedProcess start(String version, Path folder) {
        List<String> command = new ArrayList<>(List.of(
                Checkout.java(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Drmq.logback.configurationFile=companion.logback.xml",
                "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED",
                "-Duser.home=" + folder,
                "-Djava.io.tmpdir=" + folder,
                "-Dupgrades=" + UPGRADES,
                "-Dfailovers=" + FAILOVERS,
                "-Dlifecycles=" + LIFECYCLES,
                "-DpowerCuts=" + POWER_CUTS,
                "-Dseed=" + System.getProperty("seed", ""),
                "-cp",
                classPath(version),
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--include-classname=.*" + System.getProperty("it.storeTest", ""),
                "--select-package=io.mqcontroller.agent",
                "--include-tag=stores",
                "--fail-if-no-tests",
                "--details=tree",
                "--disable-banner"));
        command.addAll(SIDE_BY_SIDE);
        // The coverage agent, if this JVM has it.
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-javaagent:"))
                .forEach(option -> command.add(1, option));
        return ManagedProcess.start("stores", folder, command, Map.of());
    }

    private static String classPath(String version) {
        Path agent = Checkout.root().resolve("broker-agent/target");
        // Surefire gives its JVM one jar that names the others.
        String own = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        // Protobuf comes before RocketMQ's older one: only the agent's jar has it under another name.
        String testing = Arrays.stream(own.split(":"))
                .filter(
                        jar -> jar.matches(
                                ".*/(junit|opentest4j|apiguardian|jspecify|awaitility|hamcrest|commons-text|protobuf-java)[^/]*\\.jar"))
                .collect(Collectors.joining(":"));
        return String.join(
                ":",
                agent.resolve("test-classes").toString(),
                agent.resolve("classes").toString(),
                Checkout.root().resolve("proto/target/classes").toString(),
                Checkout.root()
                        .resolve("integration-tests/aged-store/target/classes")
                        .toString(),
                testing,
                Checkout.rocketMq(version));
    }
}
