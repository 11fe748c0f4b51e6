package io.mqcontroller.it.scenario.launchers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.it.cluster.TestCluster;
import io.mqcontroller.it.operator.OperatorCommand;
import io.mqcontroller.it.process.Checkout;
import io.mqcontroller.it.process.Folders;
import io.mqcontroller.it.process.ManagedProcess;
import io.mqcontroller.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what {@code bin/mqbroker} checks and prints before it opens a store. */
class ReleaseCheckIT {
    private static final int FAILED = 1;
    private static final int REJECTED = 2;

    @TempDir
    Path folder;

    private int processes;

    static List<String> laidOutReleases() throws IOException {
        try (Stream<Path> modules = Files.list(Checkout.root().resolve("integration-tests/rocketmq"))) {
            return modules.filter(module -> Files.isDirectory(module.resolve("target/lib")))
                    .map(module -> module.getFileName().toString())
                    .filter(name -> !name.endsWith("-driver"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("laidOutReleases")
    void eachReleaseIsAcceptedOrNamedAsTooOld(String module) {
        String release = module.replace("-proxy", "");
        Path home = Checkout.rocketMqJars(module).getParent();
        if (release.matches("4\\..*|5\\.[012]\\..*")) {
            assertContains(run(home, FAILED, "--check"), "supports RocketMQ 5.3.0 to ", "found RocketMQ " + release);
        } else {
            assertEquals(
                    "mqbroker: RocketMQ " + release + " has everything that the agent needs", run(home, 0, "--check"));
        }
    }

    @Test
    void aReleaseThatLacksSomethingIsRejectedWithAllOfItBeforeTheStoreIsOpened() throws IOException {
        Path home = DoctoredInstallation.at(folder.resolve("rocketmq"))
                .callingItself("5.9.0")
                .rename("store/ha/autoswitch/AutoSwitchHAService", "epochCache", "renamedSet")
                .rename("broker/processor/AbstractSendMessageProcessor", "doResponse", "doRenaming")
                .rename("store/timer/TimerMessageStore", "syncLastReadTimeMs", "syncRenamedTimeMs_")
                .home();
        String file = configuration(Map.of());

        String output = run(home, REJECTED, "-c", file);

        assertContains(
                output,
                "cannot run in this installation of RocketMQ 5.9.0",
                "AutoSwitchHAService.epochCache is missing",
                "so its override in PermittedSendProcessor would never be called",
                "TimerMessageStore.syncLastReadTimeMs() is missing");
        assertEquals(output, run(home, REJECTED, "-c", file, "--check"));
        assertFalse(Files.exists(store()));
    }

    @Test
    void liteTopicsAloneNeedTheirField() throws IOException {
        String type = "common/lite/LiteSubscription";
        DoctoredInstallation release = DoctoredInstallation.at(folder.resolve("rocketmq"))
                .callingItself("5.5.2")
                .rename(type, "liteTopicSet", "lmqSet");
        String lite = configuration(Map.of("enableLmq", "true"));
        assertContains(run(release.home(), 0, "-c", lite, "--check"), "has everything that the agent needs\n");

        release.rename(type, "lmqSet", "unknown").rename("store/CommitLog", "handleHA", "replicate");
        assertContains(
                run(release.home(), REJECTED, "-c", lite, "--check"),
                "LiteSubscription.liteTopicSet is missing",
                "starts with enableLmq=false",
                "changed since " + Checkout.NEWEST_RELEASE + ": CommitLog.handleDiskFlushAndHA(");
        assertContains(run(release.home(), 0, "-c", configuration(Map.of()), "--check"), "found nothing");
    }

    @Test
    void aNewerReleaseStartsWithAWarningThatMqctlRepeats() throws IOException {
        String warning = "RocketMQ 5.9.0 is newer than " + Checkout.NEWEST_RELEASE;
        Path home = DoctoredInstallation.at(folder.resolve("rocketmq"))
                .callingItself("5.9.0")
                .rename("store/timer/TimerWheel", "mappedByteBuffer", "renamed")
                .rename("store/ha/io/HAWriter", "writeHookList", "renamed")
                .rename("broker/processor/PopLiteMessageProcessor", "popLiteLongPollingService", "renamed")
                .home();
        try (TestCluster cluster =
                TestCluster.of("newer").controllers(1).brokers(0).start()) {
            String file = configuration(Map.of(
                    "controllerAddr",
                    cluster.controllers().addresses(),
                    "namesrvAddr",
                    cluster.nameServer().address(),
                    "timerWheelEnable",
                    "true",
                    "listenPort",
                    Integer.toString(Ports.freeRow(4) + 2)));
            OperatorCommand mqctl = new OperatorCommand(
                    folder, cluster.controllers().awaitLeader().address());
            try (ManagedProcess broker = start(home, "-c", file)) {
                cluster.await(
                        "mqctl knows the release",
                        90,
                        () -> mqctl.run("features").output().contains(warning));

                assertContains(mqctl.run("doctor").output(), warning, "broker-a");
                assertContains(
                        String.join("\n", broker.lines()),
                        "warning: " + warning,
                        "without its faster flush of the timer wheel",
                        "without Lite topics");
                assertContains(run(home, 0, "-c", file, "--check"), warning, "found nothing");
            }
        }
    }

    @Test
    void aCheckReportsTheStoreAndChangesNothing() throws IOException {
        Path home = Checkout.rocketMqJars(Checkout.NEWEST_RELEASE).getParent();
        String file = configuration(Map.of());
        Path checkpoint = Files.writeString(Files.createDirectories(store()).resolve("checkpoint"), "x");

        assertContains(run(home, 0, "--check", "-c", file), "at the next start: " + checkpoint, "found nothing");
        try (Stream<Path> files = Files.list(store())) {
            assertEquals(List.of(checkpoint), files.toList());
        }
        assertFalse(Files.exists(folder.resolve("logs")));

        Files.createDirectory(store().resolve("dledger-n0"));
        assertContains(run(home, REJECTED, "--check", "-c", file), "dledger-n0");
    }

    /** An operator's shell, and the playbook before the first start, lack the JVM options that name the certificates. */
    @Test
    void onlyAStartNeedsTheCertificatesOfEnforcedTls() {
        Path home = Checkout.rocketMqJars(Checkout.NEWEST_RELEASE).getParent();
        String file = configuration(Map.of("replicationTls", "enforcing", "useTLS", "true"));

        assertContains(run(home, 0, "-c", file, "--check"), "certificates were not checked", "found nothing");
        assertContains(run(home, REJECTED, "-c", file), "needs tls.server.certPath");
        assertContains(run(home, 0, "-c", file, "--pad-queues"), "the store is ready");
        assertContains(run(home, REJECTED, "-c", file, "--reset-store"), "lacks no part");
        String plaintext = configuration(Map.of("replicationTls", "enforcing"));
        assertContains(run(home, REJECTED, "-c", plaintext, "--check"), "needs useTLS=true");
    }

    @Test
    void printedValuesAreEffectiveAndMeanTheSameAsAFile() throws IOException {
        Path home = Checkout.rocketMqJars(Checkout.NEWEST_RELEASE).getParent();
        String file = configuration(Map.of("masterLeaseMode", "strict", "enableBuildConsumeQueueConcurrently", "true"));

        List<String> printed = values(run(home, 0, "-c", file, "-p"));

        for (String line : List.of(
                "masterLeaseMode=strict",
                "masterLeaseMillis=2000",
                "brokerHeartbeatInterval=500",
                "controllerHeartBeatTimeoutMills=2000",
                "enableBuildConsumeQueueConcurrently=false")) {
            assertTrue(printed.contains(line), line);
        }
        Path again = Files.write(folder.resolve("printed.conf"), printed);
        assertEquals(printed, values(run(home, 0, "-c", again.toString(), "-p")));
    }

    private static List<String> values(String output) {
        return output.lines().filter(line -> !line.startsWith("#")).toList();
    }

    private Path store() {
        return folder.resolve("store");
    }

    private String configuration(Map<String, String> more) {
        Map<String, String> keys = new HashMap<>(Map.of(
                "enableControllerMode", "true",
                "controllerAddr", "127.0.0.1:" + Ports.free(),
                "brokerName", "broker-a",
                "brokerIP1", "127.0.0.1",
                "brokerIP2", "127.0.0.1",
                "brokerCompanion", "false",
                "timerWheelEnable", "false",
                "mappedFileSizeCommitLog", "16777216",
                "storePathRootDir", store().toString()));
        keys.putAll(more);
        return Folders.writeProperties(folder.resolve("broker.conf"), keys).toString();
    }

    private String run(Path home, int exitCode, String... arguments) {
        try (ManagedProcess process = start(home, arguments)) {
            assertEquals(exitCode, process.awaitExit(60), () -> process.tail(40));
            return String.join("\n", process.lines());
        }
    }

    private ManagedProcess start(Path home, String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(Checkout.root().resolve("bin/mqbroker").toString()));
        command.addAll(List.of(arguments));
        return ManagedProcess.start(
                "mqbroker-" + ++processes,
                folder,
                command,
                Map.of(
                        "ROCKETMQ_HOME", home.toString(),
                        "JAVA_HOME", System.getProperty("java.home"),
                        "JAVA_OPTS",
                                "-Xms64m -Xmx300m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Duser.home=" + folder));
    }

    private static void assertContains(String output, String... parts) {
        for (String part : parts) {
            assertTrue(output.contains(part), () -> part + " is not in:\n" + output);
        }
    }
}
